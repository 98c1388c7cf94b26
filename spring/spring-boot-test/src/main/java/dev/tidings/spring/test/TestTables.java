package dev.tidings.spring.test;

import dev.tidings.StoreException;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.spi.Transactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** The questions and changes of a test in the tables of its context. Thread-safe. */
final class TestTables {

    /** These hold the work of a test. The other tables hold the leases and positions of the running context. */
    static final List<String> CLEARED = List.of(
            "outbox",
            "outbox_link",
            "outbox_subject",
            "queue_passed",
            "archive",
            "archive_reader",
            "archive_erasure",
            "queue_cursor",
            "scheduled",
            "inbox",
            "unhandled",
            "subscription_pause",
            "message_history",
            "saga",
            "saga_transition",
            "saga_participation",
            "saga_wait",
            "saga_event",
            "event",
            "event_stream",
            "event_appended",
            "event_tag",
            "event_state",
            "event_parked",
            "operator_job_letters",
            "operator_job",
            "operator_audit",
            "personal_key");

    /** One statement has one snapshot, so it cannot miss work that moves between tables. Failures have a key. */
    private static final String FINDINGS = """
        with stored as (
            select *, concat(coalesce(type, 'a message'), ' id=', message_id, ' in ', queue) as name,
                   concat(reason, ': ', detail, case when strpos(detail, exception) = 0 then ' (' || exception || ')' end) as why,
                   state = 'RETRY' and (due_at <= clock_timestamp() or attempts > ended or reason = 'postponed') as is_due
              from {schema}.unhandled where state <> 'DISCARDED'),
        message as (
            select *, is_due or (state = 'BEHIND' and (queue, subject) not in (
                       select queue, subject from stored where blocks and state <> 'BEHIND' and is_due is not true)) as is_busy
              from stored order by id)
        select concat(type, ' id=', message_id, ' is in the outbox', ': ' || reason) as text, '' as queue, '' as loop,
               case when given_up_at is not null then concat('outbox ', lane, ' ', id) end as key
          from {schema}.outbox
        union all
        select type || ' is scheduled and due', '', '{schedule}', null from {schema}.scheduled where due_at <= clock_timestamp()
        union all
        select name || ' is not handled yet', case when attempts > ended then '' else queue end,
               queue || '{returns}', null
          from message where is_busy
        union all
        select name || case state when 'DEAD' then ' is a dead letter: ' || why
                                  when 'BEHIND' then ' waits behind a failed message of its subject'
                                  else ' failed, and waits for makeDue(): ' || why end,
               '', '', concat_ws(' ', 'message', id, claim, state)
          from message where not is_busy
        union all
        select concat('saga ', name, ' ', key, ' is due'), '', '{sagas}', null from {schema}.saga where due_at <= clock_timestamp()
        union all
        select concat('saga ', name, ' ', key, case when failures > 0 then ' cannot continue: ' || failure else ' is stuck: ' || reason end),
               '', '', concat_ws(' ', 'saga', id, failures, reason, (select max(revision) from {schema}.saga_transition t where t.saga = s.id))
          from {schema}.saga s where failures > 0 or status = 'STUCK'
        union all
        select 'projection ' || wanted || ' has not reached the last event', '', '{projection}' || wanted, null
          from unnest(?::text[]) wanted left join {schema}.event_projection p on p.name = wanted
         where p.name is null or p.position < (select max(position) from {schema}.event)
            or exists (select from {schema}.event_parked k where k.projection = wanted and k.is_wanted)
        union all
        select concat('projection ', projection, ' has parked ', stream_type, ' ', stream_id, ' at version ', version, ': ', why),
               '', '', concat_ws(' ', 'parked', projection, stream_type, stream_id, version)
          from {schema}.event_parked""".replace("{schedule}", Loops.SCHEDULE)
            .replace("{returns}", Loops.RETURNS)
            .replace("{sagas}", Loops.SAGAS)
            .replace("{projection}", Loops.PROJECTION);

    private static final String PAUSED = "select queue from {schema}.subscription_pause";

    private static final String IN_OUTBOX = "select message_id from {schema}.outbox";

    private static final String DEPARTING =
            "select distinct saga from {schema}.saga_step where waiting_for = '" + SagaTimes.DEPARTURE + "'";

    private static final String TIMED = "select id from {schema}.saga where due_at is not null";

    /** A wait ends with its timer. An end in the past stays, because the timer then only repeats the timeout. */
    private static final String MOVE_WAITS = """
        update {schema}.saga_wait w set until = least(w.until, greatest(s.wake_at, statement_timestamp()))
          from {schema}.saga_step s
         where s.saga = w.saga and s.name = w.step and w.is_open and s.wake_at is not null""";

    /** Scheduled messages keep their order. */
    private static final String MAKE_DUE = """
        update {schema}.unhandled set due_at = clock_timestamp() where state = 'RETRY' and attempts <= ended;
        update {schema}.scheduled s set due_at = statement_timestamp() - turn.from_last * interval '1 microsecond'
          from (select seq, row_number() over (order by due_at desc, seq desc) as from_last from {schema}.scheduled) turn
         where turn.seq = s.seq""";

    /** A new epoch makes a projection read its parked streams again, which it keeps in memory. */
    private static final String CLEAR =
            """
        set local synchronous_commit = off;
        update {schema}.event_projection set epoch = epoch + 1 where exists (select from {schema}.event_parked);
        """ + CLEARED.stream().map(table -> "delete from {schema}." + table).collect(Collectors.joining(";"));

    private final TestSchema schema;
    private final List<String> projections;
    private final Transactions transactions;

    TestTables(TestSchema schema, List<String> projections, Transactions transactions) {
        this.schema = schema;
        this.projections = projections;
        this.transactions = transactions;
    }

    List<Finding> findings() {
        return schema.inTransaction(connection -> {
            try (var statement = connection.prepareStatement(schema.in(FINDINGS))) {
                statement.setArray(1, connection.createArrayOf("text", projections.toArray()));
                var findings = new ArrayList<Finding>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) {
                        var text = rows.getString("text");
                        var key = rows.getString("key");
                        findings.add(
                                key == null
                                        ? new Finding.Busy(text, rows.getString("queue"), rows.getString("loop"))
                                        : new Finding.Failed(text, key));
                    }
                }
                return findings;
            }
        });
    }

    List<String> pausedQueues() {
        return schema.inTransaction(connection -> texts(connection, PAUSED));
    }

    /** Returns the ids in the outbox, as the transaction of this thread sees it. */
    List<String> inOutboxOfTransaction() {
        try {
            return transactions.call(joined -> texts(joined.get(), IN_OUTBOX));
        } catch (Exception e) {
            throw new StoreException("cannot read the messages of the test's transaction", e);
        }
    }

    /** Begins the timeouts of all commands that sagas have sent. */
    void startTimeouts() {
        schema.inTransaction(connection -> changeSagas(connection, DEPARTING, SagaTimes::departed));
    }

    /** Uses one transaction, so that work which follows from this call is not made due as well. */
    void makeDue() {
        schema.inTransaction(connection -> {
            changeSagas(connection, TIMED, SagaTimes::atNextTimer);
            schema.execute(connection, MOVE_WAITS);
            return schema.execute(connection, MAKE_DUE);
        });
    }

    private int changeSagas(Connection connection, String which, BiFunction<KeptSaga, Instant, KeptSaga> change)
            throws SQLException {
        var sagas = schema.store().parts().sagaStore();
        var ids = texts(connection, which);
        for (var id : ids) {
            var locked = sagas.lock(connection, UUID.fromString(id));
            var now = schema.store().parts().outbox().schedule().now(connection);
            if (locked != null) sagas.change(connection, change.apply(locked.saga(), now), null);
        }
        return ids.size();
    }

    void clear() {
        schema.inTransaction(connection -> schema.execute(connection, CLEAR));
    }

    private List<String> texts(Connection connection, String sql) throws SQLException {
        var texts = new ArrayList<String>();
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(schema.in(sql))) {
            while (rows.next()) texts.add(rows.getString(1));
        }
        return texts;
    }
}
