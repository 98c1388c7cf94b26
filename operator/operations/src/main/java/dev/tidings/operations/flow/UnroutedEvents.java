package dev.tidings.operations.flow;

import static java.util.Objects.requireNonNull;

import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.text.Sentences;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Lists the types of one service whose events have reached no queue, and decides about the kept ones. */
public record UnroutedEvents(Service service) {

    /** The warning before a person sends kept events. */
    public static final String ORDER = "They arrive after the newer events of their subjects, also on an ordered queue."
            + " If a handler keeps the last value, it can end with an old one.";

    private static final Duration KEPT_FOR = Duration.ofDays(7);

    private static final String MAY_READ =
            "select where has_table_privilege(to_regclass('{schema}.outbox_route'), 'select')";

    private static final String LIST = """
        select type, (array_agg(exchange || ' ' || routing_key order by missed_at desc))[:3] as routes,
               every(is_reached) as is_reached, bool_or(is_dismissed) as is_dismissed,
               sum(missed) as missed, max(missed_at) as missed_at, max(reached_at) as reached_at,
               sum(kept) as kept, sum(lost) as lost,
               (select min(u.kept_at) + interval '168 hours' from {schema}.outbox_unrouted u where u.type = r.type) as expires_at
          from {schema}.outbox_route r
         where missed > 0 group by type order by sum(kept + lost) = 0, every(is_reached), type""";

    private static final String NOW = "select clock_timestamp() as now";
    private static final String TAKE = "select {schema}.outbox_unrouted_take(?, ?, ?)";

    private static final String LOCK = "select pg_advisory_xact_lock(hashtext('tidings routes'), hashtext('{schema}'))";
    private static final String FORGET_LOST = "update {schema}.outbox_route set lost = 0 where type = ?";
    private static final String DISMISS = """
        update {schema}.outbox_route r
           set is_dismissed = ?,
               stays_dismissed = (select max(reached_at) filter (where is_reached) >= coalesce(max(missed_at), '-infinity')
                                    from {schema}.outbox_route where type = r.type) is true
         where type = ?""";

    /**
     * @param routes the last few that reached no queue, each as its exchange and its key
     * @param isReached whether the last events have reached a queue
     * @param missed all events that have reached none
     * @param reachedAt null if no queue has ever taken an event of these routes
     * @param lost the events that had to be kept, but found no room or have expired
     * @param expiresAt when the oldest kept event expires; null if none is kept
     */
    public record Type(
            String name,
            List<String> routes,
            boolean isReached,
            boolean isDismissed,
            long missed,
            Instant missedAt,
            @Nullable Instant reachedAt,
            long kept,
            long lost,
            @Nullable Instant expiresAt) {

        public boolean needsPerson() {
            return kept + lost > 0;
        }

        /** Returns whether a queue has got events that are newer than the oldest kept one. */
        public boolean isOvertaken() {
            return reachedAt != null && expiresAt != null && reachedAt.isAfter(expiresAt.minus(KEPT_FOR));
        }

        public String state() {
            if (isReached) return "reaches a queue now";
            if (isDismissed) return "needs no subscriber";
            return reachedAt == null ? "reaches nobody" : "reaches nobody any more";
        }

        /** Returns a sentence that begins with a space; nothing if none is lost. */
        public String aboutLost() {
            return lost == 0 ? "" : " " + Sentences.count(lost, "event") + " had expired or found no room.";
        }

        public ObjectNode json() {
            var json = JsonNodeFactory.instance.objectNode().put("type", name);
            routes.forEach(json.putArray("routes")::add);
            return json.put("reached", isReached)
                    .put("dismissed", isDismissed)
                    .put("missed", missed)
                    .put("missedAt", missedAt.toString())
                    .put("reachedAt", reachedAt == null ? null : reachedAt.toString())
                    .put("kept", kept)
                    .put("lost", lost)
                    .put("expiresAt", expiresAt == null ? null : expiresAt.toString());
        }
    }

    /** Returns those first that wait for a person. */
    public List<Type> list() throws SQLException {
        return service.query(MAY_READ, row -> true).isEmpty() ? List.of() : service.query(LIST, UnroutedEvents::type);
    }

    public Optional<Type> named(String type) throws SQLException {
        return list().stream().filter(each -> each.name().equals(type)).findAny();
    }

    private static Type type(ResultSet row) throws SQLException {
        return new Type(
                row.getString("type"),
                List.of((String[]) row.getArray("routes").getArray()),
                row.getBoolean("is_reached"),
                row.getBoolean("is_dismissed"),
                row.getLong("missed"),
                requireNonNull(SqlTimes.instant(row, "missed_at")),
                SqlTimes.instant(row, "reached_at"),
                row.getLong("kept"),
                row.getLong("lost"),
                SqlTimes.instant(row, "expires_at"));
    }

    /** Puts the kept events into the outbox, the oldest first, and returns their number. Without a queue, they come back. */
    public long send(String type, String who, String why) throws SQLException {
        return take(type, "SENT", new Action(who, "unrouted send", type, why));
    }

    /**
     * Deletes the kept events, keeps no later ones, and returns the number of the deleted.
     *
     * @throws IllegalArgumentException if the reason is blank
     */
    public long dismiss(String type, String who, String why) throws SQLException {
        if (why.isBlank()) throw new IllegalArgumentException("Dismissing a type needs a reason.");
        change(new Action(who, "unrouted dismiss", type, why), true);
        return take(type, "DISMISSED", new Action(who, "unrouted delete", type, why));
    }

    /** Undoes a dismissal. */
    public void watch(String type, String who, String why) throws SQLException {
        change(new Action(who, "unrouted watch", type, why), false);
    }

    private void change(Action action, boolean isDismissed) throws SQLException {
        service.act(action, bound -> {
            bound.query(LOCK, row -> true);
            return Math.min(1, bound.update(DISMISS, isDismissed, action.about()));
        });
    }

    /** Each step commits, so the publisher never waits long. One row of the audit trail records the request. */
    private long take(String type, String fate, Action action) throws SQLException {
        var until = service.query(NOW, row -> requireNonNull(SqlTimes.instant(row, "now")))
                .getFirst();
        service.act(action, bound -> {
            bound.query(LOCK, row -> true);
            var waiting = new UnroutedEvents(bound).named(type);
            bound.update(FORGET_LOST, type);
            return waiting.map(each -> each.kept() + each.lost()).orElse(0L);
        });
        long all = 0;
        for (int taken = 1; taken > 0; all += taken)
            taken = service.query(TAKE, row -> row.getInt(1), type, until, fate).getFirst();
        return all;
    }
}
