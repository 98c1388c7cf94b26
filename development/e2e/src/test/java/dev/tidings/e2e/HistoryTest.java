package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.store.MessageHistory.Entry;
import dev.tidings.internal.store.MessageHistory.Event;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application records the history of its messages. */
class HistoryTest {

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();

    private List<Event> events(String id) {
        return store.parts().history().find(List.of(id), 100).stream()
                .map(Entry::event)
                .toList();
    }

    @Test
    void a_message_has_a_history_from_publish_to_replay() {
        var faults = new AtomicInteger(2);
        var tidings = applications.start(application -> application
                .store(store)
                .recordHistory(true)
                .subscribe(Subscription.of(QUEUE)
                        .retry(Backoff.exponential(Duration.ofMillis(10)).attempts(2))
                        .on(UserCreated.class, (message, tx) -> {
                            if (faults.getAndDecrement() > 0) throw new IllegalStateException("no room");
                        })));

        var id = tidings.callInTransaction(tx -> tx.publish(new UserCreated("ada", "ada@example.org")))
                .id();
        await().until(() -> events(id).contains(Event.DEAD_LETTER));
        for (var dead : tidings.deadLetters().list(UnhandledFilter.ALL, 0, 10))
            tidings.deadLetters().replay(dead.id());

        await().until(() -> events(id).contains(Event.HANDLED));
        // Other threads report the confirm and the retry, perhaps after the next attempt.
        await().untilAsserted(() -> assertThat(events(id))
                .contains(Event.PUBLISHED, Event.RETRIED)
                .containsSubsequence(Event.DEAD_LETTER, Event.HANDLED));
    }

    @Test
    void a_subject_finds_the_messages_about_it() {
        var tidings = applications.start(application -> application
                .store(store)
                .recordHistory(true)
                .subscribe(Subscription.of(QUEUE).on(UserCreated.class, (message, tx) -> {})));

        tidings.publisher().publish(new UserCreated("ada", "ada@example.org"));

        await().until(() -> events("ada").equals(List.of(Event.HANDLED)));
    }

    @Test
    void an_event_that_nobody_handles_has_its_cause() {
        var tidings = applications.start(application -> application
                .store(store)
                .recordHistory(true)
                .types(EmailSent.class)
                .subscribe(Subscription.of(QUEUE)
                        .on(UserCreated.class, (message, tx) -> tx.publish(new EmailSent("ada")))));

        var cause = tidings.callInTransaction(tx -> tx.publish(new UserCreated("ada", "ada@example.org")))
                .id();

        await().until(() -> store.parts().history().find(List.of(cause), 100).stream()
                .anyMatch(entry -> entry.event() == Event.UNROUTABLE && cause.equals(entry.causationId())));
    }
}
