package dev.tidings.testkit.contract.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Pauses;
import dev.tidings.Pauses.Pause;
import org.junit.jupiter.api.Test;

/** Rules for paused subscriptions. */
interface PausesContract {

    StoreFixture fixture();

    private Pauses pauses() {
        return fixture().store().pauses();
    }

    @Test
    default void a_paused_subscription_is_listed_until_it_is_resumed() {
        assertThat(pauses().pause("mails.queue", "the mail server moves")).isTrue();
        assertThat(pauses().pause("bills.queue", "wrong bills")).isTrue();
        assertThat(pauses().list()).extracting(Pause::queue).containsExactly("bills.queue", "mails.queue");

        assertThat(pauses().resume("bills.queue")).isTrue();

        assertThat(pauses().list()).singleElement().satisfies(pause -> {
            assertThat(pause.why()).isEqualTo("the mail server moves");
            assertThat(pause.since()).isNotNull();
        });
        assertThat(pauses().resume("bills.queue")).isFalse();
    }

    @Test
    default void a_second_pause_keeps_the_first_reason() {
        pauses().pause("mails.queue", "the mail server moves");

        assertThat(pauses().pause("mails.queue", "it is Friday")).isFalse();

        assertThat(pauses().list()).extracting(Pause::why).containsExactly("the mail server moves");
    }
}
