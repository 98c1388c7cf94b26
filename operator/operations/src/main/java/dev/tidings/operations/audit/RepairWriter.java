package dev.tidings.operations.audit;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.MessageProperties;
import dev.tidings.internal.run.FirstRun;
import dev.tidings.internal.text.OrderKey;
import dev.tidings.operations.Action;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.postgres.internal.jdbc.StoredProperties;
import dev.tidings.postgres.internal.outbox.PostgresArchive;
import dev.tidings.spi.OutgoingMessage;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Copies messages from archives to a subscriber's {@code unhandled}, where they wait like retries. Not thread-safe. */
final class RepairWriter {

    private static final int MOST_MESSAGES = 200;
    private static final int MOST_BYTES = 4 << 20;

    private static final String BODIES = """
        select a.* from unnest(?::timestamptz[], ?::smallint[], ?::bigint[]) k (created_at, lane, id)
         cross join lateral (select * from {schema}.archive a
                              where (a.created_at, a.lane, a.id) = (k.created_at, k.lane, k.id) and a.body is not null offset 0) a""";

    /** Repairs of a queue take turns, because each locks many subjects. One that freezes loses its turn. */
    private static final String TAKE_TURN = """
        select set_config('idle_in_transaction_session_timeout', '30s', true),
               pg_advisory_xact_lock(hashtext('tidings repair {schema}'), hashtext(?))""";

    private static final String LOCK_SUBJECTS =
            "select {schema}.lock_subject(?, s) from unnest(?::text[]) s order by s";

    /** As any stored message: at most one row for a queue, and none if a copy has taken effect. */
    private static final String STORE = """
        insert into {schema}.unhandled
            (queue, source, message_id, subject, state, blocks, due_at, attempts, ended, claim, first_failure, last_failure,
             reason, detail, time, type, correlation_id, exchange, routing_key, properties, body)
        select queue, source, id, subject, state, subject is not null and not is_overtaken,
               case when state = 'RETRY' then clock_timestamp() end, 0, 0, (random() * 2 ^ 52)::bigint, now(), now(),
               case when is_overtaken then 'overtaken' else 'repaired' end,
               case when is_overtaken then 'it was lost, and a later message of its subject arrived before its repair'
                    else 'a repair has brought it from the archive; this is not an attempt' end,
               ?, ?, ?, ?, ?, ?::jsonb, ?
          from (select ?::text, ?::text, ?::text, ?::text, ?::boolean) m (queue, source, id, subject, is_overtaken),
               lateral (select case when is_overtaken then 'DEAD'
                                    when {schema}.unhandled_is_blocked(queue, subject) then 'BEHIND'
                                    else 'RETRY' end offset 0) s (state)
         where not {schema}.inbox_knows(queue, source, id)
            on conflict (queue, source, message_id) do nothing""";

    private static final String HOLD_TIMERS =
            "update {schema}.archive_queue set holds_saga = ?, holds_saga_until = 'infinity' where queue = ?";

    /** From now on, a message of these times that the inbox has forgotten no longer looks new. */
    private static final String EXPECT = """
        update {schema}.service_binding set expected = expected + multirange(tstzrange(?, ?)) where queue = ?""";

    /** Stable ids depend on the queue's first name, which the next start might otherwise forget. */
    private static final String KEEP_LINKS = "update {schema}.service_link set moved_at = now()";

    private static final String ADD_TO_TRAIL = """
        insert into {schema}.operator_audit (who, what, about, why, count) values (?, ?, ?, ?, ?) returning at, id""";

    private static final String RAISE_IN_TRAIL =
            "update {schema}.operator_audit set count = count + ? where at = ? and id = ?";

    private final Subscriber subscriber;
    private final @Nullable Instant since;
    private final Action action;
    private final LongConsumer progress;
    private final FirstRuns firstRuns;

    /** With whether each is overtaken. */
    private final SequencedMap<Archived, Boolean> waiting = new LinkedHashMap<>();

    private long bytes;
    private long stored;
    private @Nullable TrailRow trail;

    private record TrailRow(Instant at, long id) {}

    private record Copy(
            Archived archived,
            OutgoingMessage message,
            @Nullable String line,
            boolean isOvertaken) {}

    RepairWriter(
            Subscriber subscriber, @Nullable Instant since, Action action, LongConsumer progress, FirstRuns firstRuns) {
        this.firstRuns = firstRuns;
        this.subscriber = subscriber;
        this.since = since;
        this.action = action;
        this.progress = progress;
    }

    /** A running consumer could handle a later message just before the repair stores an earlier one. */
    static void requireStandstill(Subscriber subscriber) throws SQLException {
        if (subscriber.state().isOrdered() && subscriber.isRunningNow())
            throw new RepairRefusal(subscriber.queue()
                    + " is ordered, so it must stand still during a repair. Pause it, repair it, and resume it. With its database in TIDINGS_DATABASE_URL, run: "
                    + Tool.COMMAND + " subscriptions pause " + subscriber.queue() + " --schema "
                    + subscriber.service().store().schema() + " --because repair");
    }

    long stored() {
        return stored;
    }

    void add(Archived message, boolean isOvertaken) throws SQLException {
        waiting.put(message, isOvertaken);
        bytes += message.bytes();
        if (waiting.size() == MOST_MESSAGES || bytes >= MOST_BYTES) flush();
    }

    void flush() throws SQLException {
        if (waiting.isEmpty()) return;
        var copies = copies();
        requireStandstill(subscriber);
        if (stored == 0) {
            subscriber.service().query("select {schema}.store_raise_sequences()", row -> true);
            subscriber.service().update(KEEP_LINKS);
        }
        stored += subscriber.service().inTransaction(bound -> store(bound, copies));
        waiting.clear();
        bytes = 0;
        progress.accept(stored);
    }

    private List<Copy> copies() throws SQLException {
        var found = new HashMap<List<Object>, OutgoingMessage>();
        for (var own : waiting.keySet().stream()
                .collect(Collectors.groupingBy(Archived::archive))
                .values()) {
            var archive = own.getFirst().archive();
            Service.Row<Boolean> read = row -> found.put(
                            List.of(archive, new Archived.Key(Archive.timeIn(row, 1), row.getInt(2), row.getLong(3))),
                            PostgresArchive.messageIn(row))
                    == null;
            ByIndex.read(
                    archive.service(),
                    bound -> bound.query(
                            BODIES,
                            read,
                            Subscriber.texts(own, Archived::createdAt),
                            Subscriber.texts(own, each -> each.key().lane()),
                            Subscriber.texts(own, each -> each.key().id())));
        }
        var copies = new ArrayList<Copy>();
        waiting.forEach((archived, isOvertaken) -> {
            var message = found.get(List.of(archived.archive(), archived.key()));
            if (message == null)
                throw new RepairRefusal(
                        "The archive has just deleted the body of " + archived.id() + ". Repair again.");
            copies.add(new Copy(archived, message, lineOf(archived, message), isOvertaken));
        });
        return copies;
    }

    /**
     * Returns the key whose messages take turns. This also applies to a queue without order, because the messages were
     * apart in time at first. The commands and replies of a saga have its correlation id.
     */
    private @Nullable String lineOf(Archived archived, OutgoingMessage message) {
        if (subscriber.state().isOrdered())
            return requireNonNullElse(archived.storedSubject(), OrderKey.asSubject(archived.id()));
        var correlation = message.properties().correlationId();
        return archived.address().isCommand() && correlation != null
                ? OrderKey.asSubject(correlation)
                : archived.subject();
    }

    private long store(Service bound, List<Copy> copies) throws SQLException {
        var queue = subscriber.queue();
        bound.query(TAKE_TURN, row -> true, queue);
        bound.query(
                LOCK_SUBJECTS,
                row -> true,
                queue,
                copies.stream()
                        .map(Copy::line)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toArray(String[]::new));
        long count;
        try (var connection = bound.database().getConnection();
                var statement = connection.prepareStatement(
                        STORE.replace("{schema}", bound.store().schema()))) {
            for (var each : copies) bind(statement, each);
            count = Arrays.stream(statement.executeBatch()).sum();
        }
        if (count == 0) return 0;
        bound.query("select pg_advisory_xact_lock(hashtext('tidings service'), hashtext('{schema}'))", row -> true);
        if (subscriber.state().saga() != null)
            bound.update(HOLD_TIMERS, subscriber.state().saga(), queue);
        if (since != null)
            bound.update(EXPECT, since, copies.getLast().archived().createdAt().plus(1, ChronoUnit.MICROS), queue);
        if (trail != null) bound.update(RAISE_IN_TRAIL, count, trail.at(), trail.id());
        else
            trail = bound.query(
                            ADD_TO_TRAIL,
                            row -> new TrailRow(Archive.timeIn(row, 1), row.getLong(2)),
                            action.who(),
                            action.what(),
                            action.about(),
                            action.why(),
                            count)
                    .getFirst();
        return count;
    }

    private MessageProperties withFirstRun(Copy copy) {
        var properties = copy.message().properties();
        var first = firstRuns.of(copy.archived().id());
        if (first == null) return properties;
        var headers = new HashMap<>(properties.headers());
        headers.put(FirstRun.HEADER, first.text());
        return properties.headers(headers);
    }

    private void bind(PreparedStatement statement, Copy copy) throws SQLException {
        var message = copy.message();
        int i = 0;
        SqlTimes.setTime(statement, ++i, copy.archived().time());
        statement.setString(++i, message.properties().type());
        statement.setString(++i, message.properties().correlationId());
        statement.setString(++i, message.exchange());
        statement.setString(++i, message.routingKey());
        statement.setString(++i, StoredProperties.write(withFirstRun(copy)));
        statement.setBytes(++i, message.body());
        statement.setString(++i, subscriber.queue());
        statement.setString(++i, copy.archived().source());
        statement.setString(++i, copy.archived().id());
        statement.setString(++i, copy.line());
        statement.setBoolean(++i, copy.isOvertaken());
        statement.addBatch();
    }
}
