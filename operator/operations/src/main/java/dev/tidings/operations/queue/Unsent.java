package dev.tidings.operations.queue;

import dev.tidings.internal.store.Route;
import dev.tidings.operations.Service;
import dev.tidings.operations.services.Answers;
import dev.tidings.operations.services.Services;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages for a leftover that their publishers have not sent yet: scheduled ones, and rows of an outbox.
 *
 * @param whyUnknown null if each database has answered
 * @param unseenTypes those that no service in these databases publishes
 */
public record Unsent(long count, @Nullable String whyUnknown, List<String> unseenTypes) {

    private static final String PUBLISHES = """
        select from {schema}.service_publication where type = ? and is_observed""";

    private static final String MAY_READ = """
        select from pg_class c join pg_namespace n on n.oid = c.relnamespace
         where n.nspname = ? and c.relname in ('scheduled', 'outbox')
           and has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select')""";

    private static final String MAY_READ_TYPES = MAY_READ.replace("'scheduled', 'outbox'", "'service_publication'");

    private static final String BY_ADDRESS = """
        select type, exchange, routing_key, count(*)
          from (select type, exchange, routing_key from {schema}.scheduled
                union all
                select type, exchange, routing_key from {schema}.outbox) m
         where exchange = any(?) or (exchange = '' and routing_key = ?)
         group by 1, 2, 3""";

    /** The services whose messages count. */
    public interface Publishers {

        Answers<Long> ask(Services.Question<Long> question) throws SQLException;

        /** Returns all services that share a database with this one. */
        static Publishers beside(Service service) {
            return question -> {
                var answers = new ArrayList<Answers.Answer<Long>>();
                for (var schema : StoreInspection.schemas(service.database())) {
                    var each = new Service(schema, service.database(), schema);
                    answers.add(new Answers.Answer<>(each, question.to(each)));
                }
                return new Answers<>(answers, List.of());
            };
        }
    }

    /**
     * The ways into a queue that a removal ends.
     *
     * @param staying the queue's other routes
     */
    record Ending(String queue, boolean isWholeQueue, List<Route> routes, List<Route> staying) {

        private boolean ends(String type, String exchange, String key) {
            if (isWholeQueue) return exchange.isEmpty() || routes.stream().anyMatch(each -> each.takes(exchange, key));
            return routes.stream().anyMatch(each -> handles(each, type, exchange, key))
                    && staying.stream().noneMatch(each -> handles(each, type, exchange, key));
        }

        private static boolean handles(Route route, String type, String exchange, String key) {
            return (route.type().isEmpty() || route.type().equals(type))
                    && (exchange.isEmpty() ? route.exchange().isEmpty() : route.takes(exchange, key));
        }
    }

    static Unsent of(Publishers publishers, Ending ending) throws SQLException {
        var answers = publishers.ask(service -> countIn(service, ending));
        var outage = answers.outages().stream().findFirst();
        return new Unsent(
                answers.values().stream().mapToLong(Long::longValue).sum(),
                outage.map(each -> each.about() + ": " + each.reason() + ". " + each.remedy())
                        .orElse(null),
                unseenTypes(publishers, ending));
    }

    private static List<String> unseenTypes(Publishers publishers, Ending ending) throws SQLException {
        var unseen = new ArrayList<String>();
        for (var type : ending.routes().stream()
                .map(Route::type)
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList()) {
            var answers = publishers.ask(service ->
                    !service.query(MAY_READ_TYPES, row -> true, service.store().schema())
                                    .isEmpty()
                            ? (long) service.query(PUBLISHES, row -> true, type).size()
                            : 0);
            if (answers.values().stream().allMatch(count -> count == 0)) unseen.add(type);
        }
        return unseen;
    }

    /** Returns a sentence that begins with a space; nothing if each type has a publisher here. */
    public String hint() {
        return unseenTypes.isEmpty()
                ? ""
                : " No service here has published " + String.join(", ", unseenTypes)
                        + ". To count its scheduled messages, name the publisher's database in TIDINGS_DATABASE_URL_2.";
    }

    private static long countIn(Service service, Ending ending) throws SQLException {
        if (service.query(MAY_READ, row -> true, service.store().schema()).size() < 2) return 0;
        var exchanges = ending.routes().stream()
                .map(Route::exchange)
                .filter(each -> !each.isEmpty())
                .toArray(String[]::new);
        return service
                .query(
                        BY_ADDRESS,
                        row -> ending.ends(row.getString(1), row.getString(2), row.getString(3)) ? row.getLong(4) : 0L,
                        exchanges,
                        ending.queue())
                .stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    boolean mayExist() {
        return count > 0 || whyUnknown != null;
    }

    /** Returns sentences that begin with a space; nothing if there are no such messages. */
    String sentences() {
        return (count == 0 ? "" : " Scheduled or in an outbox: " + count + ".")
                + (whyUnknown == null ? "" : " An unknown number may be scheduled elsewhere. " + whyUnknown);
    }
}
