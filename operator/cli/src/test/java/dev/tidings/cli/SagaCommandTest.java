package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
@Tag("faults")
class SagaCommandTest {

    private static final UUID ID = new UUID(1, 2);

    @Test
    void list_shows_the_status_of_each_saga(Parts parts) throws SQLException {
        var rows = stuck(parts);

        var listed = rows.run("saga", "list");

        assertThat(listed.exitCode()).isZero();
        assertThat(listed.out())
                .contains(ID.toString(), "order v1", "o-7", "STUCK", "the bank keeps the money")
                .contains("goods DONE, money COMPENSATING");
        assertThat(rows.run("saga", "list", "--status", "RUNNING").out()).contains("No sagas found.");
        assertThat(rows.run("saga", "list", "--name", "order", "--json")
                        .json()
                        .path("sagas")
                        .path(0)
                        .path("state")
                        .path("quantity")
                        .asInt())
                .isEqualTo(3);
    }

    @Test
    void show_draws_the_history_of_a_saga(Parts parts) throws SQLException {
        var rows = stuck(parts);

        var shown = rows.run("saga", "show", "--name", "order", "--key", "o-7");

        assertThat(shown.exitCode()).isZero();
        assertThat(shown.out())
                .containsSubsequence("order v1", "STUCK", "+0.000 s", "order.placed", "goods: RUNNING")
                .containsSubsequence("money.refund-refused", "COMPENSATING → STUCK", "\"quantity\": 3");
        assertThat(rows.run("saga", "show", ID.toString(), "--json")
                        .json()
                        .path("log")
                        .size())
                .isEqualTo(2);
    }

    @Test
    void show_says_what_a_saga_waits_for_and_explains_a_late_event(Parts parts) throws SQLException {
        var rows = stuck(parts);
        parts.execute("""
            update %1$s.saga set status = 'RUNNING', progress = '{"steps": [
                {"name": "review", "phase": "RUNNING", "commands": 0, "waiting_for": "EVENT"},
                {"name": "rest", "phase": "RUNNING", "commands": 0, "waiting_for": "TIME", "wake_at": "2020-01-03T00:10:00Z"}]}';
            insert into %1$s.saga_wait (saga, step, name, key, types, since, until)
            values ('%2$s', 'review', 'order', 'r-7', '{approved, refused}', '2020-01-01Z', null),
                   ('%2$s', 'rest', 'order', null, '{}', '2020-01-01Z', '2020-01-03Z');
            update %1$s.saga_transition set steps = 'bank: no longer waiting' where revision = 5""".formatted(rows.schema(), ID));

        assertThat(rows.run("saga", "show", ID.toString()).out())
                .containsSubsequence(
                        "review waits for approved or refused with key r-7",
                        "since 2020-01-01T00:00:00Z, no limit",
                        "rest waits for a time",
                        "until 2020-01-03T00:00:00Z (overdue)",
                        "bank: no longer waiting, so this step ignored the event");
        assertThat(rows.run("saga", "show", ID.toString(), "--json")
                        .json()
                        .path("waits")
                        .toString())
                .isEqualToIgnoringWhitespace("""
                    [{"step": "review", "types": ["approved", "refused"], "key": "r-7", "since": "2020-01-01T00:00:00Z"},
                     {"step": "rest", "types": [], "since": "2020-01-01T00:00:00Z", "until": "2020-01-03T00:00:00Z"}]""");
    }

    @Test
    void show_says_that_the_retention_has_emptied_a_saga(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts);
        parts.execute("""
            insert into %s.saga (id, name, version, key, status, state, progress, correlation_id)
            values ('%s', 'order', 0, 'o-7', 'COMPLETED', '{}', '{"steps": []}', 'c-1')""".formatted(rows.schema(), ID));

        assertThat(rows.run("saga", "show", ID.toString()).out())
                .contains("COMPLETED", "The retention has deleted its state, steps and log")
                .doesNotContain("{}");
    }

    @Test
    void the_json_of_a_state_keeps_the_digits_of_its_numbers(Parts parts) throws SQLException {
        var rows = stuck(parts);
        parts.execute("update %s.saga set state = '{\"sum\": 12345678901234567.10}'".formatted(rows.schema()));

        assertThat(rows.run("saga", "show", ID.toString(), "--json").out()).contains("12345678901234567.10");
    }

    @Test
    void a_stuck_saga_can_be_resumed(Parts parts) throws SQLException {
        var rows = stuck(parts);

        assertThat(rows.run("saga", "resume", ID.toString(), "--because", "the bank was called")
                        .out())
                .contains("Requested.", "saga show " + ID + " --schema " + rows.schema());

        assertThat(parts.count("select count(*) from %s.saga where request = 'RESUME' and due_at <= now()"
                        .formatted(rows.schema())))
                .isEqualTo(1);
        assertThat(parts.count("""
            select count(*) from %s.operator_audit
             where what = 'saga resume' and about = 'saga %s' and why = 'the bank was called'""".formatted(rows.schema(), ID))).isEqualTo(1);
    }

    @Test
    void an_impossible_request_is_refused_with_a_reason(Parts parts) throws SQLException {
        var rows = stuck(parts);

        var cancelled = rows.run("saga", "cancel", ID.toString(), "--because", "late");

        assertThat(cancelled.exitCode()).isEqualTo(3);
        assertThat(cancelled.out()).contains("The saga is STUCK, but cancel needs one that is RUNNING.");
        assertThat(parts.count("select count(*) from %s.operator_audit".formatted(rows.schema())))
                .isZero();
        assertThat(rows.run("saga", "retry", new UUID(0, 0).toString(), "--because", "x")
                        .err())
                .contains("There is no such saga.");
        assertThat(rows.run("saga", "skip", ID.toString()).err()).contains("--because");
        assertThat(rows.run("saga", "show").err()).contains("Choose one saga, by its ID or with --name and --key.");
        assertThat(rows.run("saga", "list", "--limit", "0").exitCode()).isEqualTo(2);
    }

    @Test
    void show_takes_a_key_and_asks_for_the_name_if_several_sagas_have_it(Parts parts) throws SQLException {
        var rows = stuck(parts);
        var key = "c8264b47-cc78-4e28-ad24-505c23211ce0";
        assertThat(rows.run("saga", "show", "o-7").out()).contains("order v1");
        parts.execute("""
            insert into %s.saga (id, name, version, key, status, state, progress, correlation_id)
            select gen_random_uuid(), 'refund', 1, key, 'RUNNING', '{}', '{"steps": []}', 'c'
              from unnest(array['o-7', '%s']) key""".formatted(rows.schema(), key));

        assertThat(rows.run("saga", "show", key.toUpperCase(Locale.ROOT)).out()).contains("refund v1");
        assertThat(rows.run("saga", "show", "o-7").err()).contains("--name order or --name refund");
        assertThat(rows.run("saga", "show", "o-7", "--name", "refund").out()).contains("refund v1");
        assertThat(rows.run("saga", "show", "o-8").exitCode()).isEqualTo(3);
    }

    @Test
    void stuck_sagas_are_listed_and_resumed_by_their_age(Parts parts) throws SQLException {
        var rows = stuck(parts);

        assertThat(rows.run("saga", "list", "--younger-than", "1h").out()).contains("o-7");
        assertThat(rows.run("saga", "list", "--older-than", "1h").out()).contains("No sagas");
        assertThat(rows.run("saga", "resume", "o-7", "--all", "--because", "x").exitCode())
                .isEqualTo(2);
        assertThat(rows.run("saga", "resume", "o-7", "--dry-run", "--because", "x")
                        .exitCode())
                .isEqualTo(2);
        assertThat(rows.run("saga", "resume", "--all", "--older-than", "1h", "--because", "x")
                        .out())
                .contains("No stuck saga");
        assertThat(rows.run("saga", "resume", "--all", "--dry-run", "--because", "x")
                        .out())
                .contains("Would resume 1 saga.");
        assertThat(rows.run("saga", "resume", "--all", "--name", "order", "--because", "x")
                        .out())
                .contains("Requested for 1 of 1");
        assertThat(parts.count("select count(*) from %s.operator_audit".formatted(rows.schema())))
                .isOne();
    }

    private static UnhandledRows stuck(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts);
        parts.execute("""
            insert into %1$s.saga (id, name, version, key, status, reason, state, progress, correlation_id, begun_at)
            values ('%2$s', 'order', 1, 'o-7', 'STUCK', 'declined; the bank keeps the money', '{"quantity": 3}',
                    '{"reason": "declined", "stuck_reason": "the bank keeps the money", "steps": [{"name": "goods", "phase": "DONE", "commands": 1}, {"name": "money", "phase": "COMPENSATING", "commands": 2}]}',
                    'c-1', '2026-11-01Z')""".formatted(rows.schema(), ID));
        parts.execute("""
            insert into %1$s.saga_transition (saga, revision, at, cause, cause_id, from_status, to_status, steps, changed)
            values ('%2$s', 0, '2026-11-01Z', 'order.placed', 'm-1', null, 'RUNNING', 'goods: RUNNING', null),
                   ('%2$s', 5, '2026-11-02Z', 'money.refund-refused', 'm-9', 'COMPENSATING', 'STUCK', '', '{"quantity": 3}')""".formatted(rows.schema(), ID));
        return rows;
    }
}
