package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Parts.Extension.class)
class ExactRemediesTest {

    @Test
    void each_command_of_the_doctor_replays_the_letters_that_its_finding_counts(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts).dead(42, "user.created");
        parts.execute("update %s.unhandled set type = null, exception = null where id = 7".formatted(rows.schema()));
        parts.execute("update %s.unhandled set detail = 'no user ' || id where id < 3".formatted(rows.schema()));

        var commands = rows.run("doctor", "--json").remedies().stream()
                .filter(remedy -> remedy.contains("dlq replay"))
                .map(remedy -> remedy.substring(remedy.indexOf("dlq replay"), remedy.indexOf(" to replay")))
                .toList();

        assertThat(commands.reversed())
                .map(command -> parts.atDatabase().run(command.split(" ")).out().strip())
                .containsExactly("Replayed: 1.", "Replayed: 2.", "Replayed: 39.");
    }

    @Test
    void a_rare_cause_is_counted_listed_exported_and_discarded_across_pages(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts).dead(10_010, "user.created");
        parts.execute("update %s.unhandled set detail = 'no user ' || id where id in (1, 5001, 10010)"
                .formatted(rows.schema()));

        var groups = rows.run("dlq", "list", "--group", "--json").json().path("groups");
        assertThat(groups.findValuesAsString("count")).containsExactly("10007", "3");
        var cause = "--cause=" + groups.path(1).path("cause").asString();

        assertThat(rows.run("dlq", "list", cause, "--json").json().findValuesAsString("number"))
                .containsExactly("1", "5001", "10010");
        assertThat(rows.run("dlq", "export", cause).out()).hasLineCount(3);
        assertThat(rows.run("dlq", "discard", "--cause=", "--because=gone").err())
                .contains("A cause has a code");
        assertThat(rows.run("dlq", "discard", cause, "--because=gone").out()).contains("Discarded: 3.");
        assertThat(rows.count("state = 'DEAD' and detail = 'no room'")).isEqualTo(10_007);
    }

    @Test
    void a_body_with_another_id_is_refused_at_once(Parts parts, @TempDir Path directory) throws Exception {
        var body = "{\"specversion\":\"1.0\",\"id\":\"m1\",\"source\":\"/users\"}";
        var rows = UnhandledRows.fresh(parts).dead("m1", "user.created", "java.io.IOException", body);
        var file = Files.writeString(directory.resolve("body.json"), body.replace("m1", "m2"));

        assertThat(rows.run("dlq", "replay", "1", "--body", file.toString()).err())
                .contains("cannot change the id");
        assertThat(rows.count("state = 'DEAD'")).isOne();
    }
}
