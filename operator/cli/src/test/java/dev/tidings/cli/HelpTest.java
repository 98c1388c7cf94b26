package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tool explains itself without the script of a checkout. */
class HelpTest {

    @ParameterizedTest
    @CsvSource({
        "help, tidings",
        "help help, tidings",
        "help --help, tidings",
        "help dlq, tidings dlq",
        "dlq help, tidings dlq",
        "doctor help, tidings doctor",
        "explain help, tidings explain",
        "help dlq discard, tidings dlq discard",
        "dlq help discard --all --because test, tidings dlq discard"
    })
    void help_names_usage_exit_codes_and_environment(String call, String command) {
        var outcome = run(call);

        assertThat(outcome.err()).isEmpty();
        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out())
                .startsWith("Usage: " + command + " [")
                .contains("Exit codes:", "TIDINGS_DATABASE_URL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"subscriptions resume help", "explain -- help"})
    void the_word_help_can_be_a_value(String call) {
        assertThat(run(call).err()).contains("This needs a database");
    }

    @Test
    void a_call_for_help_never_runs_the_verb() {
        assertThat(run("help subscriptions resume --").out()).startsWith("Usage: tidings subscriptions resume");
    }

    @ParameterizedTest
    @ValueSource(strings = {"help docter", "docter --help"})
    void help_for_a_mistyped_verb_suggests_the_right_one(String call) {
        var outcome = run(call);

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains("Did you mean doctor?");
    }

    @Test
    void the_verbs_of_a_checkout_are_listed_and_suggested_only_there() {
        var tool = Launcher.commandLine(Map.of());
        Help.addCheckoutVerbs(tool, "demo  Starts the shop.\ntest  Runs the tests.\n");
        var err = new StringWriter();

        assertThat(tool.setErr(new PrintWriter(err)).execute("tset")).isEqualTo(2);
        assertThat(err.toString()).contains("Did you mean test?");
        assertThat(tool.getUsageMessage()).containsPattern("demo +Starts the shop.");
        assertThat(run("help").out()).doesNotContain("demo");
    }

    @Test
    void completion_offers_verbs_and_options() {
        assertThat(run("completion").out()).contains("complete -F _complete_tidings", "replay", "--stop-above");
    }

    private static Operator.Outcome run(String call) {
        return Operator.withoutEnvironment().run(call.split(" "));
    }
}
