package dev.tidings.e2e;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.WaitingMessage;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.Broker;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Suspected poison messages on several queues of one process. */
class OneSuspectAtATimeTest {

    private static final List<String> QUEUES = List.of("one.queue", "another.queue");

    @EventType("suspect.came")
    record SuspectCame(int number) {}

    private final InMemoryBroker broker = InMemoryBroker.create();
    private final InMemoryStore store = InMemoryStore.create();
    private final AtomicInteger begun = new AtomicInteger();
    private final CountDownLatch mayEnd = new CountDownLatch(1);

    @Test
    void h26_a_suspect_uses_no_attempt_while_it_waits() throws Exception {
        suspects();
        var application = application(broker.connect());
        for (var queue : QUEUES)
            application.subscribe(Subscription.of(queue).on(SuspectCame.class, (message, tx) -> {
                begun.incrementAndGet();
                mayEnd.await();
            }));

        try (var tidings = application.build()) {
            tidings.start();
            await().until(() -> begun.get() == 1);
            await().during(Duration.ofSeconds(1)).until(() -> attempts().equals(List.of(1, 2)));
            mayEnd.countDown();
            await().until(() -> begun.get() == 2 && attempts().isEmpty());
        }
        assertThat(begun).hasValue(2);
    }

    private Tidings.Builder application(Broker connected) {
        return Tidings.builder()
                .source("urn:tidings:test")
                .broker(connected)
                .format(CloudEventsJson.format())
                .store(store);
    }

    private List<Integer> attempts() throws SQLException {
        return store.parts().retries().list(ALL, 0, 10).stream()
                .map(WaitingMessage::attempts)
                .sorted()
                .toList();
    }

    /** Stores one message for each queue, as if its first attempt had never ended. */
    private void suspects() throws Exception {
        try (var tidings = Tidings.builder()
                .source("urn:tidings:test")
                .broker(broker.connect())
                .format(CloudEventsJson.format())
                .types(SuspectCame.class)
                .build()) {
            tidings.start();
            var receiver = broker.connect();
            receiver.start();
            for (var queue : QUEUES)
                receiver.declare(Topology.empty().bind("suspect.events", "suspect.came", queue))
                        .toCompletableFuture()
                        .get();
            var message = tidings.publisher().publish(new SuspectCame(1));
            for (var queue : QUEUES) suspect(receiver, queue, message);
            receiver.close();
        }
        await().pollDelay(Duration.ofMillis(20)).until(() -> attempts().equals(List.of(1, 1)));
    }

    private void suspect(Broker receiver, String queue, Message<SuspectCame> message) throws Exception {
        var incoming = new LinkedBlockingQueue<IncomingMessage>();
        receiver.consume(queue, 10, delivery -> {
            incoming.add(delivery.message());
            delivery.ack();
        });
        var suspect = UnhandledMessage.of(incoming.take(), message, false);
        assertThat(store.parts().unhandled().messages().begin(suspect, Duration.ofMillis(1)))
                .isNotNull();
    }
}
