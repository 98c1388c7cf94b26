package dev.tidings.e2e.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Requester;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.spi.Broker;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.MessagesMissed;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.MapPropertySource;

/** Runs the Spring code of docs/guide/broadcast.md and docs/guide/request-reply.md. */
@Tag("faults")
class CacheAndRequestGuideTest {

    @EventType("fare.changed")
    record PriceChanged(String article) {}

    @CommandType("fare.ask")
    record AskQuote(String article) implements Command<Quote> {}

    @ReplyType("fare.quote")
    record Quote(int cents) {}

    static class PriceCache {

        private final Map<String, Integer> prices = new ConcurrentHashMap<>(Map.of("from before the start", 1));

        // snippet: spring-broadcast
        @Subscribe(queue = "prices.cache", broadcast = true)
        void evict(PriceChanged event) {
            prices.remove(event.article());
        }

        @EventListener
        void clear(MessagesMissed missed) {
            if (missed.queue().equals("prices.cache")) prices.clear();
        }
        // end
    }

    // snippet: spring-request
    record Checkout(Requester requester) {

        int centsOf(String article, Duration timeout) {
            Quote quote = requester.request(new AskQuote(article), timeout);
            return quote.cents();
        }
    }
    // end

    @Test
    void a_bean_requests_a_price_and_broadcasts_keep_its_cache_fresh() {
        var broker = InMemoryBroker.create();
        try (var context = start(broker)) {
            var prices = context.getBean(PriceCache.class).prices;
            await().until(prices::isEmpty);
            prices.put("tea", context.getBean(Checkout.class).centsOf("tea", Patience.OF_CONTRACTS));
            prices.put("milk", 99);

            context.getBean(Tidings.class).publisher().publish(new PriceChanged("milk"));
            await().untilAsserted(() -> assertThat(prices).isEqualTo(Map.of("tea", 250)));

            broker.dropConnections();
            await().until(prices::isEmpty);
        }
    }

    private static AnnotationConfigApplicationContext start(InMemoryBroker broker) {
        var context = new AnnotationConfigApplicationContext();
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("test", Map.of("spring.application.name", "checkout")));
        context.registerBean(Broker.class, broker::connect);
        context.registerBean(Store.class, () -> InMemoryStore.create());
        context.registerBean(
                Subscription.class,
                () -> Subscription.of("fares.queue").answer(AskQuote.class, (message, tx) -> new Quote(250)));
        context.register(PriceCache.class, Checkout.class, TidingsAutoConfiguration.class);
        context.refresh();
        return context;
    }
}
