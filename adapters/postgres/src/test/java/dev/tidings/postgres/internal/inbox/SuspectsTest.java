package dev.tidings.postgres.internal.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.MessageHandler;
import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.Reserve;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Messages whose process died during an attempt. */
@Tag("faults")
class SuspectsTest {

    private static final String QUEUE = "moves.queue";
    private static final String RESERVATIONS = "reservations.queue";
    private static final Backoff SOON = Backoff.fixed(Duration.ofMillis(20)).attempts(3);

    /** Many attempts, as for an unreliable service. */
    private static final Backoff THOUSANDS = SOON.attempts(1_000);

    @RegisterExtension
    final World world = new World();

    private final AtomicInteger attempts = new AtomicInteger();

    @Test
    void h8_a_redelivered_message_is_counted_before_it_begins() throws Exception {
        var begun = new CountDownLatch(2);
        var end = new CountDownLatch(1);
        Set<Long> counted = ConcurrentHashMap.newKeySet();
        var tidings = world.start(application ->
                application.subscribe(Subscription.of(QUEUE).atLeastOnce().on(Moved.class, (message, tx) -> {
                    counted.add(unhandled("attempts = 1 and ended = 0"));
                    begun.countDown();
                    end.await();
                })));
        tidings.inTransaction(tx -> tx.publish(new Moved("chair", 1)));
        await().until(() -> begun.getCount() == 1);

        world.broker().dropConnections();

        begun.await();
        assertThat(counted).containsExactlyInAnyOrder(0L, 1L);
        end.countDown();
        await().until(() -> unhandled("true") == 0);
    }

    @Test
    void h8_a_message_that_kills_processes_is_parked() throws Exception {
        keepBegun("killer", 2);
        handleWith(SOON);

        await().until(() -> unhandled("state = 'DEAD' and reason = 'its-process-died'") == 1);

        assertThat(attempts).hasValue(0);
    }

    @Test
    void h26_neighbours_of_a_poison_message_run_alone() throws Exception {
        for (int i = 0; i < 32; i++) keepBegun("neighbour" + i, 1);
        var together = new AtomicInteger();
        var most = new AtomicInteger();
        var counted = new AtomicLong();
        world.start(application ->
                application.subscribe(Subscription.of(QUEUE).retry(SOON).on(Moved.class, (message, tx) -> {
                    most.accumulateAndGet(together.incrementAndGet(), Math::max);
                    counted.accumulateAndGet(unhandled("attempts > 1"), Math::max);
                    world.effect(tx::connection, message.data().thing(), "consumer");
                    together.decrementAndGet();
                })));

        await().until(() -> world.count("select count(*) from {schema}.effect") == 32);

        assertThat(most).hasValue(1);
        assertThat(counted).as("those that wait for their turn").hasValue(1);
        await().until(() -> unhandled("true") == 0);
    }

    @Test
    void h26_nothing_else_begins_beside_a_suspected_message() throws Exception {
        requireThatItWaitsForASuspect(Subscription.of(RESERVATIONS));
    }

    @Test
    void h26_no_batch_begins_beside_a_suspected_message() throws Exception {
        requireThatItWaitsForASuspect(
                Subscription.of(RESERVATIONS).concurrency(1).batched(10));
    }

    private void requireThatItWaitsForASuspect(Subscription other) throws Exception {
        var begun = new CountDownLatch(1);
        var end = new CountDownLatch(1);
        keepBegun("suspect", 1);
        var tidings = world.start(application -> application
                .subscribe(Subscription.of(QUEUE).on(Moved.class, (message, tx) -> {
                    begun.countDown();
                    end.await();
                }))
                .subscribe(other.on(Reserve.class, (message, tx) -> attempts.incrementAndGet())));
        begun.await();

        for (int order = 0; order < 10; order++) {
            var reserve = new Reserve("o" + order);
            tidings.inTransaction(tx -> tx.send(reserve));
        }

        await().until(() -> world.outboxDepth() == 0 && world.broker().waiting(RESERVATIONS) == 0);
        await().during(Duration.ofMillis(300)).until(() -> attempts.get() == 0);
        end.countDown();
        await().until(() -> attempts.get() == 10);
    }

    @Test
    void h8_a_message_can_kill_at_most_ten_processes() throws Exception {
        keepBegun("killer", 9);
        handleWith(THOUSANDS);

        await().until(() -> unhandled("state = 'DEAD' and reason = 'its-process-died'") == 1);

        assertThat(attempts).hasValue(0);
    }

    @Test
    void h8_a_message_with_fewer_deaths_is_tried_again() throws Exception {
        keepBegun("neighbour", 8);
        handleWith(THOUSANDS);

        await().until(() -> world.effects("neighbour") == 1);
    }

    @Test
    void h8_many_failures_and_one_death_allow_another_attempt() throws Exception {
        keepFailedAndBegun("neighbour", 8);
        handleWith(SOON.attempts(12));

        await().until(() -> world.effects("neighbour") == 1);
    }

    @Test
    void h8_a_failure_does_not_count_as_a_death() throws Exception {
        keepFailedAndBegun("neighbour", 1);
        handleWith(Backoff.none());

        await().until(() -> world.effects("neighbour") == 1);
    }

    private void handleWith(Backoff backoff) {
        world.start(application ->
                application.subscribe(Subscription.of(QUEUE).retry(backoff).on(Moved.class, counting())));
    }

    private MessageHandler<Moved> counting() {
        return (message, tx) -> {
            attempts.incrementAndGet();
            world.effect(tx::connection, message.data().thing(), "consumer");
        };
    }

    /** Stores a message as processes leave it that died during its attempts. */
    private void keepBegun(String thing, int attempts) throws Exception {
        var store = world.store().unhandled();
        store.messages().begin(message(thing), Duration.ZERO);
        for (int attempt = 2; attempt <= attempts; attempt++)
            assertThat(store.returns().claim(QUEUE, 0, 1, Duration.ZERO).claims())
                    .hasSize(1);
    }

    /** Stores a message as a process leaves it that died during a later attempt. */
    private void keepFailedAndBegun(String thing, int failures) throws Exception {
        var store = world.store().unhandled();
        store.messages()
                .store(message(thing), new Failure(failures, "handler-failed", "no", null, null, Duration.ZERO));
        assertThat(store.returns().claim(QUEUE, 1, 0, Duration.ZERO).claims()).hasSize(1);
    }

    private UnhandledMessage message(String thing) throws Exception {
        var body =
                "{\"specversion\":\"1.0\",\"id\":\"%s\",\"source\":\"/test\",\"type\":\"thing.moved\",\"subject\":\"%s\",\"time\":\"%s\",\"data\":{\"thing\":\"%s\",\"number\":1}}"
                        .formatted(thing, thing, Instant.now(), thing);
        var properties = MessageProperties.none().contentType("application/cloudevents+json");
        var incoming = new IncomingMessage(QUEUE, "thing.events", "thing.moved", properties, body.getBytes(UTF_8));
        var types = MessageTypes.of(Moved.class);
        return UnhandledMessage.of(incoming, CloudEventsJson.format().decode(incoming, types), false);
    }

    private long unhandled(String which) {
        return world.count("select count(*) from {schema}.unhandled where " + which);
    }
}
