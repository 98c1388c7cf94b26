package dev.tidings.cli;

import dev.tidings.fixtures.Surface;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

/** Scripts that follow the manual of a release keep working. */
@ExtendWith(Parts.Extension.class)
@Tag("faults")
class ReleasedCommandsTest {

    private static final Set<String> CODES = Set.of("outcome", "state");

    /** Calls on one schema. Their text names them in the frozen list. */
    private static final List<String> CALLS = List.of(
            "doctor --queue absent.queue --json",
            "dlq list --limit 1 --json",
            "dlq list --queue absent.queue",
            "dlq show 99",
            "dlq replay");

    @Test
    void released_verbs_and_flags_remain() throws IOException {
        var surface = new Surface("commands");

        verbs("tidings", Launcher.commandLine(Map.of())).forEach(verb -> {
            var spec = verb.command().getCommandSpec();
            for (var option : spec.options()) surface.add(verb.name(), option.names());
        });

        surface.assertKeepsReleases();
    }

    /** It has its own servers, because one call reads all schemas, and other tests damage theirs. */
    @Test
    void released_exit_codes_and_json_fields_remain(@TempDir Path directory) throws IOException, SQLException {
        try (var parts = new Parts(directory)) {
            assertKeepsOutput(parts);
        }
    }

    private static void assertKeepsOutput(Parts parts) throws IOException, SQLException {
        var surface = new Surface("command-output");
        var schema = failedWork(parts);
        failedWork(parts); // a second schema
        var operator = parts.operator();
        var stranger = parts.atDatabase().with("TIDINGS_DATABASE_PASSWORD", "wrong");

        for (var call : CALLS) add(surface, call, run(operator, call, schema));
        add(surface, "doctor --json (wrong password)", run(stranger, "doctor --json", schema));
        add(surface, "dlq list --limit 1 --json (all schemas)", operator.run("dlq", "list", "--limit", "1", "--json"));
        add(
                surface,
                "doctor --json (no problem)",
                operator.with("TIDINGS_DATABASE_URL", "").doctor());

        surface.assertKeepsReleases();
    }

    private record Verb(String name, CommandLine command) {}

    private static Stream<Verb> verbs(String name, CommandLine command) {
        return Stream.concat(
                Stream.of(new Verb(name, command)),
                command.getSubcommands().entrySet().stream()
                        .flatMap(each -> verbs(name + " " + each.getKey(), each.getValue())));
    }

    private static Operator.Outcome run(Operator operator, String call, String schema) {
        return operator.run((call + " --schema " + schema).split(" "));
    }

    private static void add(Surface surface, String call, Operator.Outcome outcome) {
        surface.add(call, "exit=" + outcome.exitCode());

        if (!outcome.out().startsWith("{")) return;
        surface.addJson(call, JsonMapper.shared().readValue(outcome.out(), Map.class), CODES);
    }

    private static String failedWork(Parts parts) throws SQLException {
        return UnhandledRows.fresh(parts)
                .dead("m1", "bell.rung", "java.io.IOException", "{}")
                .dead("m2", "bell.cast", "java.io.IOException", "{}")
                .schema();
    }
}
