package dev.tidings.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.cli.Operator;
import dev.tidings.cli.Parts;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(Parts.Extension.class)
@Tag("faults")
class DoctorCommandTest {

    private static final String NOWHERE = "amqp://guest:geheim@127.0.0.1:9";

    @Test
    void without_any_address_it_is_a_wrong_call() {
        var outcome = Operator.withoutEnvironment().run("doctor");

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains("set TIDINGS_BROKER_URI, TIDINGS_DATABASE_URL or both");
    }

    @Test
    void options_without_their_address_are_refused(Parts parts) {
        var database = parts.atDatabase().run("doctor", "--queue", "some.queue");
        var broker = Operator.withoutEnvironment()
                .with("TIDINGS_BROKER_URI", NOWHERE)
                .run("doctor", "--schema", "tidings");

        assertThat(database.exitCode()).isEqualTo(2);
        assertThat(database.err()).contains("--queue needs a broker");
        assertThat(broker.exitCode()).isEqualTo(2);
        assertThat(broker.err()).contains("--schema needs a database");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--max-age=5 minutes", "--schema=No", "--queue=", "--verbose"})
    void invalid_options_of_the_doctor_are_refused(String option, Parts parts) {
        var outcome = parts.operator().run("doctor", option);

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains("See --help.");
        assertThat(outcome.out()).isEmpty();
    }

    @Test
    void a_part_without_an_address_is_skipped(Parts parts) {
        var outcome = Operator.withoutEnvironment()
                .with("TIDINGS_BROKER_URI", parts.broker().uri().toString())
                .doctor();

        assertThat(outcome.exitCode()).isZero();
        var database = outcome.json().path("database");
        assertThat(database.path("state").asString()).isEqualTo("not-looked-at");
        assertThat(database.path("reason").asString()).isEqualTo("TIDINGS_DATABASE_URL is not set");
    }

    @Test
    void an_unreachable_broker_does_not_hide_other_findings(Parts parts) {
        var outcome = parts.atDatabase().with("TIDINGS_BROKER_URI", NOWHERE).doctor("--schema", "none_such");

        assertThat(outcome.exitCode()).isEqualTo(1);
        var json = outcome.json();
        assertThat(json.path("outcome").asString()).isEqualTo("incomplete");
        assertThat(json.path("broker").path("address").asString()).isEqualTo("127.0.0.1:9");
        assertThat(json.path("broker").path("reason").asString()).isEqualTo("nothing answers");
        assertThat(json.path("broker").path("remedy").asString()).startsWith("Start the broker");
        assertThat(outcome.findings("tables-missing")).hasSize(1);
    }

    @Test
    void an_unreachable_database_has_a_remedy() {
        var outcome = Operator.withoutEnvironment()
                .with("TIDINGS_DATABASE_URL", "jdbc:postgresql://127.0.0.1:9/shop?password=geheim")
                .doctor();

        assertThat(outcome.exitCode()).isEqualTo(1);
        var database = outcome.json().path("database");
        assertThat(database.path("address").asString()).isEqualTo("127.0.0.1:9/shop");
        assertThat(database.path("reason").asString()).startsWith("Connection to 127.0.0.1:9 refused");
        assertThat(database.path("remedy").asString()).startsWith("Start the database");
    }

    @Test
    void refused_login_and_missing_database_have_different_remedies(Parts parts) {
        var stranger =
                parts.atDatabase().with("TIDINGS_DATABASE_PASSWORD", "geheim").doctor();
        var elsewhere = parts.atDatabase()
                .with("TIDINGS_DATABASE_URL", parts.database().jdbcUrl() + "_elsewhere")
                .doctor();

        assertThat(stranger.json().path("database").path("remedy").asString())
                .startsWith("Correct TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD");
        assertThat(elsewhere.json().path("database").path("remedy").asString())
                .startsWith("Correct the database's name");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://127.0.0.1:9/shop?password=geheim",
                "jdbc:postgresql://tidings:geheim@127.0.0.1:9/shop",
                "jdbc:postgresql://127.0.0.1:port/shop?password=geheim",
                "jdbc:mysql://127.0.0.1/shop?password=geheim",
                "postgresql://tidings:geheim@127.0.0.1/shop"
            })
    void no_password_of_a_database_is_printed(String url) {
        var outcome = Operator.withoutEnvironment()
                .with("TIDINGS_DATABASE_URL", url)
                .with("TIDINGS_DATABASE_PASSWORD", "geheim")
                .run("doctor");

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.out() + outcome.err()).contains("FAILED").doesNotContain("geheim");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                NOWHERE,
                "amqp://guest:geheim@",
                "amqp://guest:ge heim:geheim@127.0.0.1",
                "http://guest:geheim@127.0.0.1",
                "amqp://guest:p@geheim#w@127.0.0.1",
                "amqp://guest:geheim#w@127.0.0.1",
                "amqp://guest:w?geheim@127.0.0.1",
                "guest:geheim@127.0.0.1",
                "amqps://guest:geheim@127.0.0.1:9/a/b"
            })
    void no_password_of_a_broker_is_printed(String uri) {
        var outcome =
                Operator.withoutEnvironment().with("TIDINGS_BROKER_URI", uri).run("doctor");

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.out() + outcome.err()).contains("FAILED").doesNotContain("geheim");
    }

    @Test
    void the_table_has_no_colours_without_a_terminal(Parts parts) {
        var outcome = parts.atDatabase().run("doctor", "--schema", "none_such");

        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.out())
                .doesNotContain("\u001b")
                .containsPattern(Pattern.compile("^-  .*TIDINGS_BROKER_URI is not set$", Pattern.MULTILINE))
                .containsPattern(Pattern.compile("^ok .*PostgreSQL 18", Pattern.MULTILINE))
                .containsPattern(Pattern.compile(
                        "^ERROR .*schema none_such .*none of Tidings' tables \\[tables-missing]$", Pattern.MULTILINE))
                .contains("→ Create them: tidings schema --schema none_such")
                .contains("Found errors: 1, warnings: 0.");
    }
}
