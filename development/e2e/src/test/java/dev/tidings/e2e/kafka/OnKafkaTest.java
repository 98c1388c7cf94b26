package dev.tidings.e2e.kafka;

import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.Ordering;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.saga.Saga;
import dev.tidings.saga.SagaStatus;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.ForwardingDelivery;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The patterns of Tidings on a real node, with the default settings. */
@Tag("faults")
class OnKafkaTest {
    @EventType("walk.stepped")
    record Stepped(@Subject String walker, int step) {}

    @EventType("fair.opened")
    record Opened(@Subject String fair) {}

    @EventType("fair.closed")
    record Closed(@Subject String fair) {}

    @EventType("claim.filed")
    record Filed(@Subject String id) {}

    @EventType("verdict.given")
    record Given(@Subject String judge, String claim) {}

    @CommandType("till.pay")
    record Pay(@Subject String claim) implements Command<Paid> {}

    @ReplyType("till.paid")
    record Paid(@Subject String receipt) {}

    @EventType("race.lap")
    record Lap(@Subject String runner, int number) {}

    record Claim(String id) {}

    private final InMemoryStore store = InMemoryStore.create();
    private final List<String> handled = new CopyOnWriteArrayList<>();

    @Test
    void a_failing_subject_blocks_no_other_subject_of_its_partition() {
        var isBroken = new AtomicBoolean(true);
        var subscription = Subscription.of("walks")
                .ordered()
                .retry(Backoff.fixed(Duration.ofMillis(200)).attempts(1_000))
                .on(Stepped.class, (message, tx) -> {
                    var step = message.data();
                    if (step.walker().equals("lame") && isBroken.get())
                        throw new IllegalStateException("as this test wants it");
                    handled.add(step.walker() + step.step());
                });
        try (var tidings = started(service()
                .broker(KafkaBroker.builder(SharedKafka.servers(), "walks")
                        .partitions(1)
                        .build())
                .subscribe(subscription))) {
            tidings.inTransaction(tx -> {
                for (int step = 0; step < 100; step++) {
                    tx.publish(new Stepped("lame", step));
                    tx.publish(new Stepped("fit", step));
                }
            });
            await().until(() -> handled.size() == 100);

            isBroken.set(false);

            await().until(() -> handled.size() == 200);
            assertThat(handled)
                    .isEqualTo(Stream.of("fit", "lame")
                            .flatMap(walker -> IntStream.range(0, 100).mapToObj(step -> walker + step))
                            .toList());
        }
    }

    @Test
    void a_rebalance_waits_for_a_redelivered_message_that_blocks_nothing_in_the_store() {
        var names = IntStream.range(0, 24).mapToObj(i -> "runner-" + i).toList();
        var running = new AtomicInteger();
        var finish = new CountDownLatch(1);
        var deliveries = new CopyOnWriteArrayList<Delivery>();
        var subscription = Subscription.of("laps").ordered(Ordering.SKIP).on(Lap.class, (message, tx) -> {
            if (message.data().number() == 1) {
                running.incrementAndGet();
                finish.await();
            }
            handled.add(message.data().runner() + " " + message.data().number());
        });
        try (var first = started(service().broker(redelivering(deliveries)).subscribe(subscription))) {
            for (var name : names) first.publisher().publish(new Lap(name, 1));
            await().until(() -> running.get() == names.size());

            try (var second = started(service().subscribe(subscription))) {
                await().until(() -> !deliveries.stream().allMatch(Delivery::open));
                for (var name : names) second.publisher().publish(new Lap(name, 2));
                try {
                    await().during(Duration.ofSeconds(4)).until(handled::isEmpty);
                } finally {
                    finish.countDown();
                }

                await().until(() -> handled.size() == 2 * names.size());
                assertThat(names).allMatch(name -> handled.indexOf(name + " 1") < handled.indexOf(name + " 2"));
            }
        }
    }

    /** Flags each delivery, as after the stop of an earlier instance. */
    private static Broker redelivering(List<Delivery> deliveries) {
        return new ForwardingBroker(broker()) {
            @Override
            public Consumption consume(String queue, int prefetch, Consumer<Delivery> receiver) {
                return super.consume(queue, prefetch, delivery -> {
                    deliveries.add(delivery);
                    receiver.accept(new ForwardingDelivery(delivery) {
                        @Override
                        public boolean redelivered() {
                            return true;
                        }
                    });
                });
            }
        };
    }

    @EventType("tide.rose")
    record Rose(@Subject String beach, int number) {}

    @EventType("wind.turned")
    record Turned(@Subject String beach, int number) {}

    @Test
    void an_order_over_two_topics_neither_skips_nor_repeats_records() {
        var both = Subscription.of("weather")
                .on(
                        Rose.class,
                        (message, tx) -> handled.add("tide " + message.data().number()))
                .on(
                        Turned.class,
                        (message, tx) -> handled.add("wind " + message.data().number()));
        try (var tidings = started(service().subscribe(both))) {
            for (int i = 0; i < 20; i++) {
                tidings.publisher().publishAll(List.of(new Rose("north", i), new Turned("north", i)));
                if (i != 9) continue;
                await().until(() -> handled.size() == 20);
                tidings.stopConsuming();
            }
        }
        handled.clear();

        try (var tidings = started(service().subscribe(both.ordered()))) {
            await().until(() -> handled.containsAll(List.of("tide 19", "wind 19")) && handled.size() >= 20);
            tidings.stopConsuming();
        }

        for (var topic : List.of("tide ", "wind "))
            assertThat(handled.stream().filter(each -> each.startsWith(topic)))
                    .isEqualTo(IntStream.range(10, 20).mapToObj(i -> topic + i).toList());
    }

    @Test
    void a_type_that_is_bound_during_a_deployment_reaches_the_new_version() {
        var before = Subscription.of("fairs").on(Opened.class, (message, tx) -> handled.add("opened"));
        var after = before.on(
                Closed.class, (message, tx) -> handled.add(message.data().fair()));
        var fairs = IntStream.range(0, 30).mapToObj(i -> "fair-" + i).toList();
        var old = started(service().subscribe(before));
        try {
            old.publisher().publish(new Opened("first"));
            await().until(() -> handled.remove("opened"));

            try (var deployed = started(service().subscribe(after))) {
                deployed.inTransaction(tx -> fairs.forEach(fair -> tx.publish(new Closed(fair))));
                await().until(() -> !handled.isEmpty());
                old.close(); // or it may take the stored messages again and again

                await().untilAsserted(() -> assertThat(handled).containsExactlyInAnyOrderElementsOf(fairs));
            }
        } finally {
            old.close();
        }
    }

    @Test
    void a_broadcast_reaches_each_instance_and_a_request_gets_its_reply() {
        var ready = new AtomicInteger();
        var cache = Subscription.of("verdicts.cache")
                .broadcast(ready::incrementAndGet)
                .on(Given.class, (message, tx) -> handled.add(message.data().claim()));
        try (var one = started(service().subscribe(cache).subscribe(till()));
                var other = started(service().subscribe(cache).types(Pay.class))) {
            await().until(() -> ready.get() >= 2);
            one.publisher().publish(new Given("judge", "news"));

            await().until(() -> handled.equals(List.of("news", "news")));
            assertThat(other.requester().request(new Pay("asked"), Patience.OF_CONTRACTS))
                    .isEqualTo(new Paid("receipt-asked"));
        }
    }

    @Test
    void the_replies_signals_and_timeouts_of_a_saga_share_one_key() {
        var saga = Saga.named("claim", 1, Claim.class)
                .startedBy(Filed.class, Filed::id, filed -> new Claim(filed.id()))
                .waitFor(
                        "verdict",
                        Claim::id,
                        wait -> wait.on(Given.class, Given::claim, (claim, given) -> proceed(claim))
                                .timeout(Duration.ofDays(1), claim -> fail(claim, "no verdict")))
                .step(
                        "pay",
                        Pay.class,
                        claim -> new Pay(claim.id()),
                        step -> step.onReply((claim, paid) -> proceed(claim)).readOnly())
                .waitFor(
                        "appeal",
                        claim -> "appeal",
                        wait -> wait.on(Given.class, Given::claim, (claim, given) -> fail(claim, "appealed"))
                                .timeout(Duration.ofSeconds(1), claim -> proceed(claim)));
        var keysByType = new ConcurrentHashMap<String, String>();
        var noting = new ForwardingBroker(broker()) {
            @Override
            public CompletionStage<PublishOutcome> publish(
                    OutgoingMessage message, @Nullable String key, boolean mustRoute) {
                if (message.routingKey().equals("saga.claim.1.replies"))
                    keysByType.put(String.valueOf(message.properties().type()), String.valueOf(key));
                return super.publish(message, key, mustRoute);
            }
        };
        try (var tidings = started(service().broker(noting).saga(saga).subscribe(till()))) {
            tidings.publisher().publish(new Filed("c-1"));
            await().until(() -> tidings.sagas().find("claim", "c-1") != null);
            tidings.publisher().publish(new Given("judge", "c-1"));

            var ended = await().until(
                            () -> tidings.sagas().find("claim", "c-1"),
                            view -> view != null && view.status() == SagaStatus.COMPLETED);
            assertThat(keysByType).containsKeys("till.paid", "tidings.saga-event", "tidings.saga-wait-timeout");
            assertThat(keysByType.values()).containsOnly(requireNonNull(ended).correlationId());
        }
    }

    private static Subscription till() {
        return Subscription.of("till")
                .answer(
                        Pay.class,
                        (message, tx) -> new Paid("receipt-" + message.data().claim()));
    }

    private static Broker broker() {
        var servers = SharedKafka.servers();
        // snippet: kafka-broker
        var broker = KafkaBroker.of(servers, "billing");
        // end
        return broker;
    }

    private Tidings.Builder service() {
        return Tidings.builder()
                .source("urn:test:kafka")
                .broker(broker())
                .store(store)
                .format(CloudEventsJson.format());
    }

    private static Tidings started(Tidings.Builder builder) {
        var tidings = builder.startTimeout(Patience.OF_CONTRACTS).build();
        tidings.start();
        return tidings;
    }
}
