package dev.tidings.spring.internal.store;

import dev.tidings.Subscription;
import dev.tidings.spring.internal.messaging.SubscribeMethods;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;

/** Warns of events that Spring Modulith still owes to a method that now has {@code @Subscribe}. Nothing else delivers them. */
final class OpenPublications {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final String READABLE = "select coalesce(has_table_privilege(to_regclass(?), 'select'), false)";

    /** A listener's id is its class, its method and its parameters. */
    private static final String LISTENERS = """
            select distinct split_part(listener_id, '(', 1)
              from (select listener_id from {table} where completion_date is null limit 10000) open""";

    private OpenPublications() {}

    static void warnOf(DataSource database, BeanFactory beans) {
        var handlers = beans.getBeanProvider(SubscribeMethods.class).stream()
                .flatMap(methods -> methods.all().stream())
                .map(String::valueOf)
                .toList();
        var schema = beans.getBean(Environment.class).getProperty("spring.modulith.events.jdbc.schema", "");
        if (handlers.isEmpty() || !schema.matches("\\w*")) return;
        var table = (schema.isEmpty() ? "" : schema + ".") + "event_publication";
        var jdbc = new JdbcTemplate(database);
        try {
            if (!Boolean.TRUE.equals(jdbc.queryForObject(READABLE, Boolean.class, table))) return;
            for (var listener : jdbc.queryForList(LISTENERS.replace("{table}", table), String.class))
                if (handlers.contains(listener))
                    log.warn(
                            "{} has open publications of Spring Modulith in {}, which Tidings does not deliver. When all former"
                                    + " instances have stopped, start one of them again with"
                                    + " --spring.modulith.events.republish-outstanding-events-on-restart=true",
                            listener,
                            table);
        } catch (BadSqlGrammarException e) {
            log.debug("the table {} is not that of Spring Modulith", table);
        }
    }
}
