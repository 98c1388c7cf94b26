package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.operations.access.EnvironmentVariables;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stars in the place of a word that the reader can guess would tell the password. */
@ExtendWith(Parts.Extension.class)
class MaskingTest {

    @ParameterizedTest
    @ValueSource(strings = {"shop", "clerk", "127.0.0.1", "a", "failed"})
    void an_error_is_the_same_for_each_password(String password, Parts parts) {
        var clerk = parts.atDatabase()
                .with("TIDINGS_DATABASE_URL", parts.database().jdbcUrl().replaceFirst("[^/]+$", "shop"))
                .with("TIDINGS_DATABASE_USER", "clerk");

        var told = clerk.with("TIDINGS_DATABASE_PASSWORD", password).run("dlq", "list");

        assertThat(told.err()).contains("127.0.0.1", "/shop: ", "password authentication failed for user \"clerk\"");
    }

    @Test
    void a_password_in_the_databases_name_is_not_shown(Parts parts) {
        var mistyped =
                parts.atDatabase().with("TIDINGS_DATABASE_URL", parts.database().jdbcUrl() + "&password=geheim");

        assertThat(mistyped.run("dlq", "list").err())
                .contains("has a password before its ?")
                .doesNotContain("geheim");
        assertThat(mistyped.doctor().out())
                .contains("has a password before its ?")
                .doesNotContain("geheim");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        no way to amqp://u:hush/h@sh@sea/fleet now    | no way to amqp://******@sea/fleet now
        no way to amqp://u:two words@sea              | no way to amqp://******@sea
        jdbc:postgresql://db/shop?password=x&ssl=true | jdbc:postgresql://db/shop?password=******&ssl=true
        jdbc:postgresql://db/shop?sslPassword=x fails | jdbc:postgresql://db/shop?sslPassword=****** fails
        "db/shop?password=open sesame" is wrong       | "db/shop?password=******" is wrong
        two words, open sesame                        | two words, open sesame
        """)
    void credentials_are_hidden_by_their_place(String text, String shown) {
        var environment = new EnvironmentVariables(Map.of(
                "TIDINGS_BROKER_URI", "amqp://u:two words@sea",
                "TIDINGS_DATABASE_URL", "jdbc:postgresql://db/shop?password=open sesame"));

        assertThat(environment.withoutSecrets(text)).isEqualTo(shown);
    }
}
