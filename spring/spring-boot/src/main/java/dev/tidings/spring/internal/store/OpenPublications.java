package dev.tidings.spring.internal.store;

import dev.tidings.Subscription;
import dev.tidings.internal.text.LogText;
import dev.tidings.spring.internal.messaging.SubscribeMethods;
import dev.tidings.spring.internal.properties.ClassPath;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;

/** Warns of what a move from Spring Modulith's event publication registry would lose, while its table exists. */
final class OpenPublications {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final String READABLE = "select coalesce(has_table_privilege(to_regclass(?), 'select'), false)";

    /** A listener's id is its class, its method and its parameters. */
    private static final String LISTENERS = """
            select distinct split_part(listener_id, '(', 1) as listener
              from (select listener_id from {table} where completion_date is null limit 10000) open""";

    private OpenPublications() {}

    static void warnOf(DataSource database, BeanFactory beans) {
        var methods = beans.getBeanProvider(SubscribeMethods.class).getIfAvailable();
        var schema = beans.getBean(Environment.class).getProperty("spring.modulith.events.jdbc.schema", "");
        if (methods == null || methods.all().isEmpty() || !schema.matches("\\w*")) return;
        var table = (schema.isEmpty() ? "" : schema + ".") + "event_publication";
        var jdbc = new JdbcTemplate(database);
        try {
            if (Boolean.TRUE.equals(jdbc.queryForObject(READABLE, Boolean.class, table)))
                warnOf(jdbc.queryForList(LISTENERS.replace("{table}", table)), methods);
        } catch (BadSqlGrammarException e) {
            log.debug("the table {} is not that of Spring Modulith", table);
        }
    }

    private static void warnOf(List<Map<String, @Nullable Object>> open, SubscribeMethods methods) {
        boolean hasLeftRegistry = ClassPath.has("org.springframework.modulith.ApplicationModule")
                && !ClassPath.has("org.springframework.modulith.events.core.EventPublicationRegistry");
        var handlers = methods.all().stream().map(String::valueOf).toList();
        for (var row : open) {
            var listener = String.valueOf(row.get("listener"));
            if (hasLeftRegistry || handlers.contains(listener))
                log.warn(
                        "{} has open publications of Spring Modulith, which Tidings does not deliver. When all former"
                                + " instances have stopped, set the status of these rows of event_publication to FAILED. Then start one"
                                + " former instance with --spring.modulith.events.republish-outstanding-events-on-restart=true",
                        LogText.of(listener));
        }
        if (hasLeftRegistry)
            for (var listener : methods.listenersAfterCommit())
                log.warn(
                        "{} is a @TransactionalEventListener, and without Spring Modulith's registry a failure loses its event."
                                + " Use @Subscribe instead. Dropping the table event_publication ends this warning",
                        listener);
    }
}
