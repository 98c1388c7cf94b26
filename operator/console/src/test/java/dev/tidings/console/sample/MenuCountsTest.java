package dev.tidings.console.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.TestConsole;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
class MenuCountsTest {
    @Test
    void the_menu_counts_what_needs_a_person_and_never_takes_an_outage_for_none(TestConsole console) {
        Rows.of(console, TestConsole.ORDERS).deadLetters("mails", "Boom", 120);

        await().untilAsserted(() -> assertThat(console.viewer().json("menu").findValuesAsString("label"))
                .containsExactly("Findings: 1", "Dead letters: 120"));

        console.database().stop();
        console.pass(Duration.ofMinutes(2));

        await().untilAsserted(() -> assertThat(console.viewer().json("menu").findValuesAsString("label"))
                .contains("Dead letters: unknown", "Stuck sagas: unknown"));
    }
}
