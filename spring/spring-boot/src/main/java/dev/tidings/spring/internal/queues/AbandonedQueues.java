package dev.tidings.spring.internal.queues;

import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.core.JdbcTemplate;

/** Refuses a start on other queues while the service's former queues in PostgreSQL have messages or consumers. */
public final class AbandonedQueues {

    private static final String READABLE = """
        select n.nspname from pg_class c join pg_namespace n on n.oid = c.relnamespace
         where n.nspname = ? and c.relname = 'mark' and has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select')""";

    /** Other applications may use the same database, so only the queues of this service's messages count. */
    private static final String IN_USE = """
        select q.name, q.id from {queues}.queue q
         where (q.name in (select queue from {store}.service_binding)
                or q.id in (select b.queue from {queues}.binding b join {store}.service_publication p using (exchange)))
           and (exists (select from {queues}.message m where m.queue = q.id) or exists (select from {queues}.consumer c where c.queue = q.id))
         order by 1 limit 5""";

    private AbandonedQueues() {}

    /** Leaves an application with its own broker alone, because its queues may be anywhere. */
    public static void refuse(DataSource database, TidingsProperties properties, BeanFactory beans) {
        var settings = properties.broker();
        boolean isShared = settings.postgres().url() != null;
        if (!beans.containsBean("tidingsBroker")
                || (settings.type() == TidingsProperties.BrokerType.POSTGRES && !isShared)) return;
        var schema = settings.postgres().schema();
        var jdbc = new JdbcTemplate(database);
        if (jdbc.queryForList(READABLE, schema).isEmpty()) return;
        var queues = jdbc.queryForList(IN_USE.replace("{queues}", schema)
                .replace("{store}", properties.store().schema()));
        if (queues.isEmpty()) return;
        var left = ", but the queues "
                + queues.stream().map(each -> each.get("name")).toList() + " in schema " + schema
                + " of this service's database still have messages or consumers";
        if (!isShared)
            throw new InvalidPropertyException(
                    "tidings.broker.type",
                    "is not postgres" + left,
                    "Set it to postgres. Or stop all services, and run tidings move-queues.");
        if (!has(
                beans.getBean(QueueDatabase.class).pool(),
                schema,
                queues.getFirst().get("id")))
            throw new InvalidPropertyException(
                    "tidings.broker.postgres.url",
                    "names another database" + left,
                    "Share this database instead. Or let these queues drain, and stop their consumers: see docs/guide/deploying.md.");
    }

    /** The id of a queue is random, so it shows whether two addresses lead to the same database. */
    private static boolean has(DataSource database, String schema, @Nullable Object queue) {
        var jdbc = new JdbcTemplate(database);
        return !jdbc.queryForList(READABLE, schema).isEmpty()
                && !jdbc.queryForList("select name from " + schema + ".queue where id = ?", queue)
                        .isEmpty();
    }
}
