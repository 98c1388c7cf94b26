package dev.tidings.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class LauncherTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void help_names_the_commands_and_their_settings() {
        assertThat(execute("--help")).isZero();
        assertThat(execute("demo", "--help")).isZero();
        assertThat(execute("run", "--help")).isZero();

        assertThat(out.toString())
                .contains("demo", "run", "--once", "--fresh", "TIDINGS_BROKER_URI", "TIDINGS_DATABASE_PASSWORD");
    }

    @Test
    void every_command_prints_its_version() {
        for (var command : new String[] {"demo", "run"})
            assertThat(execute(command, "--version")).isZero();

        assertThat(out.toString()).contains("tidings");
    }

    @Test
    void an_unknown_service_gets_a_list_of_services() {
        assertThat(execute("run", "mystery")).isEqualTo(2);

        assertThat(err.toString()).contains("mystery", "user-service", "email-service");
    }

    @Test
    void a_missing_service_is_a_wrong_call() {
        assertThat(execute("run")).isEqualTo(2);

        assertThat(err.toString()).contains("<service>", "user-service");
    }

    @Test
    void an_unknown_command_ends_with_exit_code_two() {
        assertThat(execute("dance")).isEqualTo(2);
    }

    @Test
    void an_unknown_transport_gets_a_list_of_transports() {
        assertThat(execute("demo", "--transport", "pigeon")).isEqualTo(2);

        assertThat(err.toString().lines()).first().asString().contains("pigeon", "rabbitmq", "postgres");
    }

    private int execute(String... arguments) {
        return Launcher.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }
}
