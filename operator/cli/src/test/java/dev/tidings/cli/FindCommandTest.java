package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
class FindCommandTest {

    @Test
    void an_address_leads_to_its_dead_letter(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts).dead("m1", "user.created", "MailRefused", "Ada@example.org\u001b[2J");

        var found = rows.run("find", "ada@example.org");

        assertThat(found.exitCode()).isZero();
        assertThat(found.out())
                .contains("dead letter", "no room", "found in the body: Ada@", "dlq show 1 --schema " + rows.schema())
                .doesNotContain("\u001b");
        assertThat(rows.run("find", "ada@", "--younger-than", "15m").exitCode()).isEqualTo(3);
    }

    @Test
    void a_search_without_a_hit_says_where_it_looked(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts);

        assertThat(rows.run("find", "ada").out())
                .containsSubsequence("Nothing found", "Searched:", rows.schema(), "Not searched:", "Encrypted");
        assertThat(rows.run("find", " ").exitCode()).isEqualTo(2);
        assertThat(rows.run("find", "ada", "--after", "7").exitCode()).isEqualTo(2);
    }

    @Test
    void a_search_continues_where_it_stopped(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts).dead(25, "user.created");

        var next = rows.run("find", "room", "--json").json().path("next").asString();

        assertThat(rows.run("find", "room").out()).contains("stopped early", "--after " + next);
        assertThat(rows.run("find", "room", "--after", next, "--json").json().path("hits"))
                .hasSize(5);
    }

    @Test
    void a_suggested_command_quotes_the_id_of_a_message(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts).retry("a;b", "user.created");

        assertThat(rows.run("find", "room").out()).contains("explain 'a;b'");
    }
}
