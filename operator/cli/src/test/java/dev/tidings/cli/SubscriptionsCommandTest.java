package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
class SubscriptionsCommandTest {

    /** A schema whose inbox knows two queues. */
    private static UnhandledRows two(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts);
        parts.execute(
                "insert into %s.inbox_consumer (consumer, progress) values ('mails.queue', now()), ('bills.queue', now())"
                        .formatted(rows.schema()));
        return rows;
    }

    @Test
    void list_shows_who_paused_what_and_why(Parts parts) throws SQLException {
        var rows = two(parts);

        var paused = rows.run("subscriptions", "pause", "mails.queue", "--because", "the mail server moves");

        assertThat(paused.exitCode()).isZero();
        assertThat(rows.run("subscriptions", "list").out())
                .containsSubsequence("bills.queue", "active", "mails.queue", "paused", "the mail server moves");
    }

    @Test
    void a_pause_keeps_a_reason_that_is_too_long_for_the_audit_trail(Parts parts) throws SQLException {
        var rows = two(parts);
        var because = "x".repeat(3_000);

        var paused = rows.run("subscriptions", "pause", "mails.queue", "--because", because);

        assertThat(paused.exitCode()).isZero();
        assertThat(rows.run("subscriptions", "list", "--json").out()).contains(because);
    }

    @Test
    void resume_ends_a_pause_once(Parts parts) throws SQLException {
        var rows = two(parts);
        rows.run("subscriptions", "pause", "mails.queue", "--because", "the mail server moves");

        assertThat(rows.run("subscriptions", "resume", "mails.queue").exitCode())
                .isZero();

        var again = rows.run("subscriptions", "resume", "mails.queue");
        assertThat(again.exitCode()).isEqualTo(3);
        assertThat(again.err()).contains("mails.queue is not paused");
    }

    @Test
    void each_change_leaves_one_audit_row(Parts parts) throws SQLException {
        var rows = two(parts);
        parts.execute(
                "insert into %s.service_queue values ('urn:shop', 'mails.queue', null, true)".formatted(rows.schema()));

        for (int i = 0; i < 2; i++) rows.run("subscriptions", "pause", "mails.queue", "--because", "a move");
        for (int i = 0; i < 2; i++) rows.run("subscriptions", "resume", "mails.queue");
        for (int i = 0; i < 2; i++) rows.run("contracts", "retire", "mails.queue");

        var audit = "select count(*) from " + rows.schema() + ".operator_audit where about = 'queue mails.queue'";
        assertThat(parts.count(audit)).isEqualTo(3);
        assertThat(
                        parts.count(
                                audit
                                        + " and (what, why) in (('subscriptions pause', 'a move'), ('subscriptions resume', ''), ('contracts retire', ''))"))
                .isEqualTo(3);
    }

    @Test
    void pausing_an_unknown_queue_prints_a_warning(Parts parts) throws SQLException {
        var paused = two(parts).run("subscriptions", "pause", "mail.queue", "--because", "a slip");

        assertThat(paused.err()).contains("No service has consumed it yet", "Is the name right?");
    }
}
