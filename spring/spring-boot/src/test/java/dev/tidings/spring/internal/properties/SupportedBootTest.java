package dev.tidings.spring.internal.properties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code DependenciesTest} starts an application on the real versions. */
class SupportedBootTest {

    @ParameterizedTest
    @ValueSource(strings = {"2.7.18", "3.3.13", "3.4.0"})
    void an_older_boot_stops_the_start_unless_tidings_is_off(String version) {
        assertThatThrownBy(() -> SupportedBoot.admits(version, "true"))
                .hasMessageContainingAll("Tidings needs Spring Boot 3.5", version);
        assertThat(SupportedBoot.admits(version, "false")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.0", "3.10.0", "4.0.0-M1", "10.0.0"})
    void a_newer_boot_starts(String version) {
        assertThat(SupportedBoot.admits(version, "true")).isTrue();
    }
}
