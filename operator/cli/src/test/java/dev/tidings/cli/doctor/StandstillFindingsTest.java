package dev.tidings.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.cli.Parts;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Work that waits for a person, or that no service processes. */
@ExtendWith(Parts.Extension.class)
@Tag("release-large")
class StandstillFindingsTest {

    @Test
    void a_stuck_saga_is_an_error_with_a_remedy(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        saga(parts, schema, "order", "STUCK", "null");
        saga(parts, schema, "order", "STUCK", "null");
        saga(parts, schema, "trip", "RUNNING", "null");

        var outcome = parts.atDatabase().doctor("--schema", schema);

        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.findings("sagas-stuck"))
                .singleElement()
                .asString()
                .startsWith("error sagas-stuck saga order: stuck: 2; the latest: ")
                .contains("(the bank keeps the money)");
        assertThat(outcome.remedies())
                .anyMatch(remedy -> remedy.contains("tidings saga resume ID --because TEXT --schema " + schema));
    }

    @Test
    void a_schema_without_overdue_work_has_a_note(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        saga(parts, schema, "order", "RUNNING", "now() - interval '10 seconds'");

        assertThat(parts.atDatabase().doctor("--schema", schema).notes())
                .contains(
                        "sagas-stuck sagas of " + schema + ": none is stuck",
                        "nothing-overdue work of " + schema + ": no saga or message is overdue, no subject blocked");
    }

    @Test
    void an_overdue_saga_is_an_error(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        saga(parts, schema, "order", "RUNNING", "now() - interval '5 minutes 1 second'");

        assertThat(parts.atDatabase().doctor("--schema", schema).findings("sagas-overdue"))
                .singleElement()
                .asString()
                .startsWith("error sagas-overdue sagas of " + schema
                        + ": due for more than a minute, but not processed: 1, the oldest for 5 min ");
    }

    @Test
    void only_a_wait_beyond_its_time_is_an_error_and_no_saga_counts_twice(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        for (var name : "order long endless recent ended gone failing lifted".split(" ", -1))
            saga(parts, schema, name, "RUNNING", "now() + interval '10 minutes'");
        saga(parts, schema, "unattended", "RUNNING", "now() - interval '1 hour'");
        parts.execute("""
            update {schema}.saga set begun_at = now() - interval '90 days', changed_at = now() - interval '90 days',
                   progress = '{"steps": [{"name": "a", "wake_at": "2026-01-01T00:00:00Z"},
                                          {"name": "b", "wake_at": "2026-01-01T00:00:00Z"}]}';
            insert into {schema}.saga_wait (saga, step, name, types, since, until, is_open)
            select id, step, name, '{}', begun_at,
                   now() + (case name when 'long' then '90 days' when 'endless' then null
                                      when 'recent' then '-1 minute' else '-1 hour' end)::interval, name <> 'ended'
              from {schema}.saga, unnest(array['a', 'b']) step;
            update {schema}.saga set progress = '{"steps": [{"name": "a"}, {"name": "b"}]}' where name = 'lifted';
            update {schema}.saga set failures = 3, failed_at = now(), failure = 'no table' where name = 'failing';
            delete from {schema}.saga where name = 'gone'""".replace("{schema}", schema));

        var outcome = parts.atDatabase().doctor("--schema", schema);

        assertThat(outcome.findings("waits-overdue"))
                .singleElement()
                .asString()
                .startsWith(
                        "error waits-overdue saga order: still waiting although the time is up: 1, the oldest for 1 h")
                .contains("; for example ");
        assertThat(outcome.findings("sagas-overdue")).singleElement().asString().contains("not processed: 1,");
        assertThat(outcome.remedies()).anyMatch(remedy -> remedy.contains("saga.order.events"));
    }

    @Test
    void a_failing_saga_is_reported_with_its_reason(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        saga(parts, schema, "order", "RUNNING", "now() + interval '5 minutes'");
        saga(parts, schema, "trip", "RUNNING", "now() + interval '5 minutes'");
        parts.execute(
                "update %s.saga set failures = 3, failed_at = now(), failure = 'the scale is broken' where name = 'order'"
                        .formatted(schema));

        assertThat(parts.atDatabase().doctor("--schema", schema).findings("sagas-failing"))
                .singleElement()
                .asString()
                .startsWith("error sagas-failing saga order: cannot continue in spite of retries: 1; the latest: ")
                .endsWith("(the scale is broken)");
    }

    @Test
    void an_overdue_scheduled_message_is_an_error(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        parts.execute("""
            insert into %s.scheduled (source, message_id, due_at, lane, must_route, exchange, routing_key, type, time,
                                      media_type, correlation_id, body)
            values ('urn:test', 'm-1', now() - interval '2 hours 1 minute', 3, false, 'order.events', 'order.late',
                    'order.late', now(), 'application/json', 'c', '')""".formatted(schema));

        assertThat(parts.atDatabase().doctor("--schema", schema).findings("schedule-overdue"))
                .containsExactly("error schedule-overdue schedule of " + schema
                        + ": due for more than a minute, but not processed: 1, the oldest for 2 h 1 min");
    }

    @Test
    void blocked_subjects_are_counted_with_their_messages(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        unhandled(parts, schema, "ada", "DEAD");
        unhandled(parts, schema, "ada", "BEHIND");
        unhandled(parts, schema, "ada", "BEHIND");
        unhandled(parts, schema, "bob", "DEAD");
        unhandled(parts, schema, "bob", "BEHIND");
        unhandled(parts, schema, "eve", "RETRY");
        unhandled(parts, schema, "eve", "BEHIND");

        var outcome = parts.atDatabase().doctor("--schema", schema);

        assertThat(outcome.findings("subjects-blocked"))
                .containsExactly("error subjects-blocked queue mails.queue: subjects blocked by a dead letter:"
                        + " 2; messages that wait for it: 3");
        assertThat(outcome.remedies()).anyMatch(remedy -> remedy.startsWith("Replay or discard these dead letters"));
    }

    @Test
    void expired_days_that_still_exist_are_named(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        parts.execute("select %1$s.inbox_add_day('2026-01-05'), %1$s.inbox_add_day('2026-01-08')".formatted(schema));
        parts.execute("update %s.inbox_horizon set forgotten_before = '2026-01-09T06:00Z'".formatted(schema));

        assertThat(parts.atDatabase().doctor("--schema", schema).findings("inbox-days-left"))
                .containsExactly("warning inbox-days-left inbox of " + schema
                        + ": has expired days that are not deleted: 2026-01-05");
    }

    @Test
    void schemas_that_share_a_queue_are_named(Parts parts) throws SQLException {
        var one = parts.freshSchema();
        var other = parts.freshSchema();
        for (var schema : new String[] {one, other})
            parts.execute("insert into %s.inbox_consumer values ('shared.%s.queue', now()), ('%s.queue', now())"
                    .formatted(schema, one, schema));

        assertThat(parts.atDatabase().doctor("--schema", one, "--schema", other).findings("queue-shared"))
                .containsExactly("error queue-shared queue shared." + one
                        + ".queue: is consumed by more than one application: schemas " + one + ", " + other);
    }

    @Test
    void each_refusal_of_the_broker_has_its_remedy(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        held(parts, schema, "ACCESS_REFUSED - access to exchange ''order.events'' refused for user ''shop''");
        held(parts, schema, "PRECONDITION_FAILED - message size 9000000 is larger than configured max size 1000000");
        held(parts, schema, "no queue is bound to exchange order.events for routing key order.placed");

        var outcome = parts.atDatabase().doctor("--schema", schema);

        assertThat(outcome.findings("rows-held"))
                .anyMatch(
                        found -> found.contains("ACCESS_REFUSED - access to exchange 'order.events' refused for user"));
        assertThat(outcome.remedies())
                .anyMatch(remedy -> remedy.startsWith("Let the services' user write to that exchange"))
                .anyMatch(remedy -> remedy.startsWith("See the broker's limits, such as max_message_size"))
                .anyMatch(remedy -> remedy.startsWith("Start the service that subscribes"));
    }

    private static void saga(Parts parts, String schema, String name, String status, String due) throws SQLException {
        parts.execute("""
            insert into %s.saga (id, name, version, key, status, reason, state, progress, correlation_id, due_at)
            values (gen_random_uuid(), '%s', 1, gen_random_uuid()::text, '%s', 'the bank keeps the money', '{}',
                    '{"stuck_reason": "the bank keeps the money"}', 'c-1', %s)""".formatted(schema, name, status, due));
    }

    private static void unhandled(Parts parts, String schema, String subject, String state) throws SQLException {
        parts.execute(
                """
            insert into %s.unhandled (queue, state, source, message_id, subject, blocks, due_at, attempts, ended,
                                      first_failure, last_failure, reason, exchange, routing_key, properties, body)
            values ('mails.queue', '%s', 'urn:test', gen_random_uuid()::text, '%s', true, %s, 1, 1, now(), now(),
                    'handler-failed', '', 'mails.queue', '{}', '')""".formatted(schema, state, subject, state.equals("RETRY") ? "now() + interval '1 hour'" : "null"));
    }

    private static void held(Parts parts, String schema, String reason) throws SQLException {
        parts.execute("""
            insert into %1$s.outbox (lane, id, must_route, exchange, routing_key, message_id, source, type, time,
                                     media_type, correlation_id, body, held_until, reason)
            values (3, nextval('%1$s.outbox_id_3'), true, 'order.events', 'order.placed', gen_random_uuid()::text,
                    'urn:test', 'order.placed', now(), 'application/json', 'c', '', now() + interval '1 minute', '%2$s')""".formatted(schema, reason));
    }
}
