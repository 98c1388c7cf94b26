package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
class RetriesCommandTest {

    @Test
    void list_shows_when_messages_are_due(Parts parts) throws SQLException {
        var listed = two(parts).run("retries", "list");

        assertThat(listed.exitCode()).isZero();
        assertThat(listed.out())
                .contains("in 59 min", "handler-failed IOException: no room")
                .contains("Waiting: 2, under way: 0, behind others: 0, stuck: 0.");
    }

    @Test
    void a_message_behind_nothing_counts_as_stuck(Parts parts) throws SQLException {
        var rows = two(parts);
        parts.execute("update %s.unhandled set state = 'BEHIND', blocks = true, due_at = null where message_id = 'a'"
                .formatted(rows.schema()));

        assertThat(rows.run("retries", "list").out()).contains("Waiting: 1, under way: 0, behind others: 1, stuck: 1.");
    }

    @Test
    void now_makes_the_chosen_messages_due(Parts parts) throws SQLException {
        var rows = two(parts);

        var due = rows.run("retries", "now", "--type", "order.placed");

        assertThat(due.out()).isEqualTo("Due now: 1." + System.lineSeparator());
        assertThat(rows.run("retries", "list", "--json")
                        .json()
                        .path("retries")
                        .valueStream()
                        .filter(each -> each.path("dueAt").asString().compareTo(inHalfAnHour()) > 0)
                        .map(each -> each.path("id").asString()))
                .containsExactly("a");
    }

    @Test
    void cancel_makes_dead_letters_and_loses_nothing(Parts parts) throws SQLException {
        var rows = two(parts);

        var cancelled = rows.run("retries", "cancel", "--all", "--because", "the mails are sent by hand");

        assertThat(cancelled.out()).isEqualTo("Dead letters now: 2." + System.lineSeparator());
        assertThat(rows.run("dlq", "list").out())
                .contains("the mails are sent by hand (after handler-failed: no room)");
        assertThat(rows.run("retries", "list", "--json").json().path("waiting").asInt())
                .isZero();
    }

    @Test
    void now_and_cancel_write_the_audit_trail(Parts parts) throws SQLException {
        var rows = two(parts);

        rows.run("retries", "now", "--type", "order.placed");
        rows.run("retries", "now", "--type", "no.such.type");
        rows.run("retries", "cancel", "--all", "--because", "sent by hand");

        var audit = "select count(*) from " + rows.schema() + ".operator_audit where who like '% (command line)'";
        assertThat(parts.count(audit)).isEqualTo(2);
        assertThat(
                        parts.count(
                                audit
                                        + " and (what, about, why, count) in (('retries now', 'type order.placed', '', 1), ('retries cancel', 'all', 'sent by hand', 2))"))
                .isEqualTo(2);
    }

    @Test
    void changing_all_messages_needs_an_explicit_option(Parts parts) throws SQLException {
        var rows = two(parts);

        assertThat(rows.run("retries", "now").exitCode()).isEqualTo(2);
        assertThat(rows.run("retries", "cancel", "--all").err()).contains("--because");
        assertThat(rows.run("retries", "now", "4711").exitCode()).isEqualTo(3);
    }

    private static UnhandledRows two(Parts parts) throws SQLException {
        return UnhandledRows.fresh(parts).retry("a", "user.created").retry("b", "order.placed");
    }

    private static String inHalfAnHour() {
        return Instant.now().plusSeconds(1800).toString();
    }
}
