package dev.tidings.testkit.contract.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.MessageHistory;
import dev.tidings.internal.store.MessageHistory.Entry;
import dev.tidings.internal.store.MessageHistory.Event;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules for the history of messages. */
interface HistoryContract {

    StoreFixture fixture();

    private MessageHistory history() {
        return fixture().store().history();
    }

    private static Entry entry(Instant at, String message, String correlation, Event event) {
        return new Entry(
                at,
                message,
                correlation,
                null,
                "user.created",
                "ada",
                event,
                "mails.queue",
                1,
                event == Event.DEAD_LETTER ? "no room" : null);
    }

    @Test
    default void a_message_is_found_by_correlation_and_subject() {
        var now = Instant.now().truncatedTo(ChronoUnit.MICROS); // older entries may be forgotten
        var published = entry(now, "m1", "story", Event.PUBLISHED);
        var handled = entry(now.plusSeconds(2), "m1", "story", Event.HANDLED);
        var dead = entry(now.plusSeconds(1), "m2", "story", Event.DEAD_LETTER);
        var other = entry(now.plusSeconds(3), "m3", "other", Event.HANDLED);

        history().add(List.of(published, handled, dead, other));

        assertThat(history().find(List.of("m1"), 100)).containsExactly(published, handled);
        assertThat(history().find(List.of("story"), 100)).containsExactly(published, dead, handled);
        assertThat(history().find(List.of("ada"), 100)).hasSize(4);
        assertThat(history().find(List.of("story"), 2)).containsExactly(published, dead);
        assertThat(history().find(List.of("nobody"), 100)).isEmpty();
    }

    @Test
    default void forgetting_keeps_recent_entries() {
        var published = entry(Instant.now().truncatedTo(ChronoUnit.MICROS), "m1", "story", Event.PUBLISHED);
        history().add(List.of(published));

        history().forget();

        assertThat(history().find(List.of("m1"), 100)).containsExactly(published);
    }
}
