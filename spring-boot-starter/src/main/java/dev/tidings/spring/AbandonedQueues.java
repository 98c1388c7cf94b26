package dev.tidings.spring;

import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** Refuses a start on RabbitMQ while the service's former queues in PostgreSQL have messages or consumers. */
final class AbandonedQueues {

    private static final String READABLE = """
        select n.nspname from pg_class c join pg_namespace n on n.oid = c.relnamespace
         where n.nspname = ? and c.relname = 'mark' and has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select')""";

    /** Other applications may use the same database, so only the queues of this service's messages count. */
    private static final String IN_USE = """
        select q.name from "{queues}".queue q
         where (q.name in (select queue from {store}.service_binding)
                or q.id in (select b.queue from "{queues}".binding b join {store}.service_publication p using (exchange)))
           and (exists (select from "{queues}".message m where m.queue = q.id) or exists (select from "{queues}".consumer c where c.queue = q.id))
         order by 1 limit 5""";

    private AbandonedQueues() {}

    static void refuse(DataSource database, TidingsProperties properties) {
        if (properties.broker().type() != TidingsProperties.BrokerType.RABBITMQ) return;
        var jdbc = new JdbcTemplate(database);
        for (var schema : jdbc.queryForList(
                READABLE, String.class, properties.broker().postgres().schema())) {
            var queues = jdbc.queryForList(
                    IN_USE.replace("{queues}", schema)
                            .replace("{store}", properties.store().schema()),
                    String.class);
            if (!queues.isEmpty())
                throw new InvalidPropertyException(
                        "tidings.broker.type",
                        "is not postgres, but the queues " + queues + " in schema " + schema
                                + " still have messages or consumers",
                        "Set it to postgres. Or stop all services, and run ./tidings move-queues.");
        }
    }
}
