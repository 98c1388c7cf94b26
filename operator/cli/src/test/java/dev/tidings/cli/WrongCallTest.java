package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A wrong call suggests the right word and changes nothing. */
class WrongCallTest {

    @ParameterizedTest
    @CsvSource({
        "docter, doctor",
        "dql list, dlq",
        "retry list, retries",
        "sage list, saga",
        "dlq lsit, list",
        "dlq replya, replay",
        "saga resum 1, resume",
        "retries nwo, now",
        "doctor --jsno, --json",
        "dlq list --qeueu=x, --queue",
        "saga list --statsu STUCK, --status"
    })
    void a_mistyped_word_gets_a_suggestion(String call, String meant) {
        var outcome = nowhere(call);

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains("Did you mean " + meant + "?", "See --help.");
        assertThat(outcome.out()).isEmpty();
    }

    @Test
    void an_unknown_verb_lists_the_existing_ones() {
        assertThat(nowhere("dlq xyzzy").err())
                .contains("Unknown verb 'xyzzy'. Use one of: discard, export, list, replay, show.");
        assertThat(nowhere("saga").err())
                .contains("A verb is missing. Use one of: cancel, list, resume, retry, show, skip.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "dlq show abc | 'abc' is not the number of a message, as list prints it",
                "dlq show 0 | '0' is not the number of a message",
                "dlq replay 12 x3 | 'x3' is not the number of a message",
                "retries now 99999999999999999999 | is not the number of a message",
                "dlq list --older-than yesterday | 'yesterday' is not a duration such as",
                "dlq list --older-than 999999999d | '999999999d' is longer than 36500d",
                "doctor --max-age 5 | '5' is not a duration such as",
                "dlq list --limit many | --limit",
                "dlq list --limit 0 | --limit must be 1 to 10000.",
                "dlq list --after x | --after",
                "saga list --status STACK | STUCK",
                "dlq replay --all --rate fast | --rate",
                "dlq replay --all --body none.json | --body",
                "dlq replay | Choose messages",
                "dlq discard --all | --because",
                "schema extra | Unexpected argument 'extra'",
                "schema --schema Bad-Name | --schema"
            })
    void an_invalid_value_is_refused_with_a_hint(String call, String told) {
        var outcome = nowhere(call);

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains(told).doesNotContain("Exception", "\tat ");
        assertThat(outcome.out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"dlq list", "retries list", "saga list", "saga show 0190a0a0-0000-7000-8000-000000000000"})
    void without_a_database_verbs_name_the_variable(String call) {
        var outcome = Operator.withoutEnvironment().run(call.split(" "));

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains("set TIDINGS_DATABASE_URL");
    }

    @Test
    void every_verb_lists_the_same_exit_codes() {
        var lists = distinct(
                exitCodes("doctor"),
                exitCodes("dlq"),
                exitCodes("dlq list"),
                exitCodes("saga show"),
                exitCodes("schema"));

        assertThat(lists).hasSize(1);
        assertThat(lists.iterator().next()).contains(" 0 ", " 1 ", " 2 ", " 3 ", " 141 ");
    }

    private static Set<String> distinct(String... all) {
        return new HashSet<>(List.of(all));
    }

    private static String exitCodes(String call) {
        var help =
                Operator.withoutEnvironment().run((call + " --help").split(" ")).out();
        var begin = help.indexOf("Exit codes:");
        assertThat(begin).as(call).isPositive();
        var end = help.indexOf(System.lineSeparator() + System.lineSeparator(), begin);
        return end < 0
                ? help.substring(begin).strip()
                : help.substring(begin, end).strip();
    }

    /** Runs a call with an unreachable database: a wrong call is reported before a connection is tried. */
    private static Operator.Outcome nowhere(String call) {
        return Operator.withoutEnvironment()
                .with("TIDINGS_DATABASE_URL", "jdbc:postgresql://127.0.0.1:9/shop")
                .run(call.split(" "));
    }
}
