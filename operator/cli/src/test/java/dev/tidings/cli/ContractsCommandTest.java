package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventType;
import dev.tidings.contracts.ContractFolder;
import dev.tidings.json.CloudEventsJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContractsCommandTest {

    @TempDir
    Path directory;

    @EventType("bell.rung")
    record BellRung(String tower, int strokes) {}

    @EventType(value = "bell.rung", version = "1.1.0")
    record LouderBellRung(String tower, long strokes) {}

    @BeforeEach
    void accept() {
        for (var version : new Class<?>[] {BellRung.class, LouderBellRung.class})
            ContractFolder.at(directory).acknowledge(CloudEventsJson.format(), version);
    }

    private Operator.Outcome run(String... arguments) {
        return Operator.withoutEnvironment().run(arguments);
    }

    @Test
    void a_breaking_change_ends_with_exit_code_three() {
        var told = run("contracts", "diff", directory.toString(), "bell.rung", "1.0.0", "1.1.0");

        assertThat(told.exitCode()).isEqualTo(3);
        assertThat(told.out()).contains("$.strokes: a number may not fit", "major version");
    }

    @Test
    void a_damaged_file_is_reported_with_its_line() throws IOException {
        Files.writeString(directory.resolve("bell.rung/1.1.0.json"), "{\n<<<<<<< HEAD\n");

        var told = run("contracts", "diff", directory.toString(), "bell.rung", "1.0.0", "1.1.0");

        assertThat(told.exitCode()).isEqualTo(1);
        assertThat(told.err())
                .contains("1.1.0.json has a merge marker in line 2")
                .doesNotContain("Internal error");
    }

    @Test
    void an_unknown_version_is_a_wrong_call() {
        var told = run("contracts", "diff", directory.toString(), "bell.rung", "1.0.0", "3.0.0");

        assertThat(told.exitCode()).isEqualTo(2);
        assertThat(told.err()).contains("no contract of bell.rung");
    }

    @Test
    void the_messages_are_described_for_people_and_tools() {
        var told = run(
                "contracts",
                "docs",
                directory.toString(),
                "--to",
                directory.resolve("docs").toString());

        assertThat(told.exitCode()).isZero();
        assertThat(directory.resolve("docs/index.html")).content().contains("bell.rung", "whole number, int64");
        assertThat(directory.resolve("docs/asyncapi.json")).content().contains("\"asyncapi\" : \"3.0.0\"");
    }
}
