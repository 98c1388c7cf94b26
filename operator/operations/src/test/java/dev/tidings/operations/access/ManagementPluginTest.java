package dev.tidings.operations.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManagementPluginTest {

    /** The rules of RabbitMQ's topic exchange. */
    @ParameterizedTest
    @CsvSource({
        "user.created, user.created, true",
        "user.created, user.created.v2, false",
        "user.*, user.created, true",
        "user.*, user.created.v2, false",
        "user.#, user.created.v2, true",
        "user.#, user, true",
        "'#', user.created, true",
        "'#.created', user.created, true",
        "*, user.created, false"
    })
    void a_binding_takes_the_keys_of_its_pattern(String pattern, String key, boolean takes) {
        assertThat(ManagementPlugin.matches(pattern, key)).isEqualTo(takes);
    }
}
