package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.take;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.Pricing.AskQuote;
import dev.tidings.e2e.Pricing.Quote;
import dev.tidings.micrometer.TidingsMetrics;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.testkit.memory.InMemoryStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each instance gets every message of a broadcast, and learns when it may have missed one. */
class BroadcastTest {

    private static final String QUEUE = "prices.cache";

    @EventType("price.changed")
    record PriceChanged(String article) {}

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();
    private final BlockingQueue<String> changed = new LinkedBlockingQueue<>();
    private final AtomicInteger gaps = new AtomicInteger();

    private Subscription noting() {
        return Subscription.of(QUEUE).broadcast(gaps::incrementAndGet).on(PriceChanged.class, (message, tx) -> {
            if (message.data().article().equals("poison")) throw new IllegalStateException("no such article");
            changed.add(message.data().article());
        });
    }

    /** Returns when the instance has its queue. */
    private Tidings start(Subscription subscription) {
        int before = gaps.get();
        var tidings = applications.start(application -> application.store(store).subscribe(subscription));
        await().until(() -> gaps.get() > before);
        return tidings;
    }

    private static Subscription clearing(Map<String, Integer> cache) {
        // snippet: broadcast
        var subscription = Subscription.of("prices.cache")
                .broadcast(cache::clear)
                .on(
                        PriceChanged.class,
                        (message, tx) -> cache.remove(message.data().article()));
        // end
        return subscription;
    }

    @Test
    void every_instance_clears_its_cache_although_they_share_a_store() {
        var first = new ConcurrentHashMap<>(Map.of("from before the start", 1));
        var second = new ConcurrentHashMap<>(first);
        var tidings = applications.start(application -> application.store(store).subscribe(clearing(first)));
        applications.start(application -> application.store(store).subscribe(clearing(second)));
        await().until(() -> first.isEmpty() && second.isEmpty());
        first.putAll(Map.of("tea", 3, "milk", 1));
        second.putAll(first);

        tidings.inTransaction(tx -> tx.publish(new PriceChanged("tea")));

        await().until(() -> first.equals(Map.of("milk", 1)) && second.equals(first));
    }

    @Test
    void a_pattern_can_be_a_broadcast() {
        start(Subscription.of(QUEUE)
                .broadcast(gaps::incrementAndGet)
                .onPattern("price.events", "price.#", (message, tx) -> changed.add(message.type())));

        applications
                .start(application -> application.types(PriceChanged.class))
                .publisher()
                .publish(new PriceChanged("tea"));

        assertThat(take(changed)).isEqualTo("price.changed");
    }

    @Test
    void an_instance_has_one_queue_and_leaves_none() {
        var tidings = start(noting());
        assertThat(applications.broker().queues()).singleElement().asString().startsWith(QUEUE + ".tmp-");

        tidings.close();

        assertThat(applications.broker().queues()).isEmpty();
    }

    @Test
    void after_a_lost_connection_the_application_learns_of_the_gap() {
        var tidings = start(noting());

        applications.broker().dropConnections();

        await().until(() -> gaps.get() == 2);
        tidings.publisher().publish(new PriceChanged("tea"));
        assertThat(take(changed)).isEqualTo("tea");
        assertThat(applications.broker().queues()).hasSize(1);
    }

    @Test
    void an_instance_that_starts_without_the_broker_learns_of_the_gap_when_its_queue_exists() {
        applications.broker().stop();
        var tidings = applications.start(
                application -> application.startTimeout(Duration.ZERO).subscribe(noting()));
        assertThat(gaps).hasValue(0);

        applications.broker().start();

        await().until(() -> gaps.get() == 1);
        tidings.publisher().publish(new PriceChanged("tea"));
        assertThat(take(changed)).isEqualTo("tea");
    }

    @Test
    void a_failed_or_unreadable_message_is_a_gap_and_is_stored_nowhere() {
        var tidings = start(noting());

        tidings.publisher().publish(new PriceChanged("poison"));
        await().until(() -> gaps.get() == 2);
        try (var client = applications.broker().connect()) {
            client.start();
            client.publish(
                    new OutgoingMessage("price.events", "price.changed", MessageProperties.none(), "{".getBytes(UTF_8)),
                    null,
                    true);
        }
        await().until(() -> gaps.get() == 3);

        tidings.publisher().publish(new PriceChanged("tea"));
        assertThat(take(changed)).isEqualTo("tea");
        assertThat(store.parts().backlogs()).allMatch(backlog -> backlog.count() == 0);
        assertThat(applications.broker().queues()).hasSize(1);
    }

    @Test
    void immediate_attempts_come_before_a_gap() {
        var attempts = new AtomicInteger();
        var tidings = start(Subscription.of(QUEUE)
                .broadcast(gaps::incrementAndGet)
                .retry(Backoff.none().attempts(3).immediately(2))
                .on(PriceChanged.class, (message, tx) -> {
                    if (attempts.incrementAndGet() < 3) throw new IllegalStateException("not yet");
                    changed.add(message.data().article());
                }));

        tidings.publisher().publish(new PriceChanged("tea"));

        assertThat(take(changed)).isEqualTo("tea");
        assertThat(gaps).hasValue(1);
    }

    @Test
    void a_notice_that_throws_comes_again() {
        var calls = new AtomicInteger();

        start(Subscription.of(QUEUE).on(PriceChanged.class, (message, tx) -> {}).broadcast(() -> {
            if (calls.incrementAndGet() == 1) throw new IllegalStateException("the cache is busy");
            gaps.incrementAndGet();
        }));

        assertThat(calls).hasValue(2);
    }

    @Test
    void a_paused_broadcast_has_no_queue_and_resumes_with_a_gap() {
        store.parts().pauses().pause(QUEUE, "the cache is rebuilt");
        var tidings = applications.start(application -> application.store(store).subscribe(noting()));
        tidings.publisher().publish(new PriceChanged("missed"));
        assertThat(applications.broker().queues()).isEmpty();

        store.parts().pauses().resume(QUEUE);

        await().until(() -> gaps.get() == 1);
        tidings.publisher().publish(new PriceChanged("tea"));
        assertThat(take(changed)).isEqualTo("tea");
    }

    @Test
    void metrics_name_the_subscription_and_count_no_dead_letter() {
        var registry = new SimpleMeterRegistry();
        var tidings = applications.start(
                application -> application.listener(TidingsMetrics.of(registry)).subscribe(noting()));
        await().until(() -> gaps.get() == 1);
        applications.broker().dropConnections();
        await().until(() -> gaps.get() == 2);

        tidings.publisher().publish(new PriceChanged("poison"));
        await().until(() -> gaps.get() == 3);
        tidings.close();

        assertThat(registry.getMetersAsString()).contains("'" + QUEUE + "'").doesNotContain(".tmp-");
        assertThat(registry.find("tidings.deadletters").counters()).allMatch(counter -> counter.count() == 0);
    }

    @Test
    void settings_that_cannot_hold_are_refused() {
        var unfit = Map.of(
                "ordered", noting().ordered(),
                "batched", noting().batched(10),
                "answer", noting().answer(AskQuote.class, (message, tx) -> new Quote("tea", 1)),
                "a retry with a delay", noting().retry(Backoff.exponential(Duration.ofSeconds(1))),
                "a retry with a delay exclude", noting().retryOn(Error.class, Backoff.fixed(Duration.ofSeconds(1))));

        unfit.forEach((setting, subscription) -> assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> start(subscription))
                .withMessageStartingWith("Subscription prices.cache: broadcast and " + setting));
    }

    @Test
    void a_handler_does_not_become_a_broadcast_by_sharing_its_queue() {
        var shared = Subscription.of(QUEUE).on(UserCreated.class, (message, tx) -> {});

        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> shared.and(noting()))
                .withMessageContaining("only some of its handlers are a broadcast");
    }
}
