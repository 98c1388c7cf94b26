package dev.tidings.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.cli.Parts;
import dev.tidings.cli.UnhandledRows;
import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.internal.retention.ForgottenException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
class UnhandledFindingsTest {

    @Test
    void dead_letters_are_grouped_by_type_and_reason(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts)
                .dead("a", "user.created", "java.io.IOException", "{}")
                .dead("b", "user.created", "java.io.IOException", "{}");

        var outcome = rows.run("doctor", "--json");

        assertThat(outcome.findings("dead-letters"))
                .containsExactly("warning dead-letters queue mails.queue: dead letters of user.created: 2, because:"
                        + " handler-failed java.io.IOException");
        assertThat(outcome.remedies()).anyMatch(remedy -> remedy.contains("tidings dlq replay"));
    }

    @Test
    void no_replay_is_advised_for_a_message_from_before_the_retention(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts).dead("a", "order.placed", ForgottenException.class.getName(), "{}");

        assertThat(rows.run("doctor", "--json").remedies())
                .anyMatch(remedy -> remedy.contains("A replay does not help") && remedy.contains("dlq discard"))
                .noneMatch(remedy -> remedy.contains("dlq replay"));
    }

    @Test
    void the_doctor_says_that_the_tables_do_not_show_stuck_handlers(Parts parts) throws SQLException {
        assertThat(UnhandledRows.fresh(parts).run("doctor", "--json").notes())
                .anyMatch(note -> note.matches("services-unchecked .*stuck handlers.*--health URL"));
    }

    @Test
    void a_retry_that_waits_is_not_a_problem(Parts parts) throws SQLException {
        var outcome = UnhandledRows.fresh(parts).retry("a", "user.created").run("doctor", "--json");

        assertThat(outcome.notes())
                .anyMatch(note -> note.matches(
                        "retries-waiting messages of fresh_\\d+: waiting for a retry: 1, the first arrived .* ago"));
    }

    @Test
    void a_paused_queue_is_a_warning(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts);
        parts.execute("insert into %s.subscription_pause (queue, why) values ('mails.queue', 'the server moves')"
                .formatted(rows.schema()));

        var outcome = rows.run("doctor", "--json");

        assertThat(outcome.findings("queue-paused"))
                .containsExactly(
                        "warning queue-paused queue mails.queue: is paused, so its messages wait: the server moves");
        assertThat(outcome.remedies()).anyMatch(remedy -> remedy.contains("subscriptions resume mails.queue"));
    }

    @Test
    void a_queue_that_has_paused_itself_after_a_restore_needs_a_repair(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts);
        parts.execute("insert into %s.subscription_pause (queue, why) values ('mails.queue', '%s')"
                .formatted(rows.schema(), QueueCursors.REPEATS));

        assertThat(rows.run("doctor", "--json").remedies())
                .anyMatch(remedy -> remedy.contains("repair mails.queue"))
                .noneMatch(remedy -> remedy.contains("resume"));
    }

    @Test
    void an_overdue_retry_is_an_error(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts).retry("a", "user.created");
        parts.execute("update %s.unhandled set due_at = now() - interval '2 minutes'".formatted(rows.schema()));

        var outcome = rows.run("doctor", "--json");

        assertThat(outcome.findings("retries-stuck"))
                .containsExactly("error retries-stuck messages of " + rows.schema()
                        + ": due for more than a minute, but not handled: 1");
    }
}
