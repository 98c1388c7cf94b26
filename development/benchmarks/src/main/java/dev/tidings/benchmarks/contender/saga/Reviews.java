package dev.tidings.benchmarks.contender.saga;

import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.saga.Saga;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/** A saga that waits for an approval, and the other service that gives it. Not thread-safe. */
public final class Reviews implements AutoCloseable {

    private final BlockingQueue<UUID> ended = new LinkedBlockingQueue<>();
    private final Tidings reviewer;

    @EventType("review.asked")
    record Asked(@Subject UUID orderId) {}

    @EventType("review.approved")
    record Approved(@Subject UUID orderId) {}

    @EventType("review.ended")
    record Ended(@Subject UUID orderId) {}

    record State(UUID orderId) {}

    /** Starts the service that approves. */
    public Reviews(Place place, DataSource pool) {
        this.reviewer = Tidings.builder()
                .source("urn:tidings:benchmarks:reviewer")
                .broker(place.newBroker(pool))
                .format(CloudEventsJson.format())
                .types(Asked.class, Approved.class)
                .subscribe(Subscription.of("review.ends")
                        .atLeastOnce()
                        .on(
                                Ended.class,
                                (message, tx) -> ended.add(message.data().orderId())))
                .build();
        reviewer.start();
    }

    static Saga<State> definition() {
        return Saga.named("review", 1, State.class)
                .startedBy(Asked.class, Asked::orderId, asked -> new State(asked.orderId()))
                .waitFor(
                        "approval",
                        State::orderId,
                        wait -> wait.on(Approved.class, Approved::orderId, (s, approved) -> proceed(s))
                                .timeout(Duration.ofDays(30), s -> fail(s, "no approval")))
                .completedBy(Ended.class, s -> new Ended(s.orderId()));
    }

    /** Returns an instance that has only the saga. It has not started. */
    public static Tidings sagaAlone(Place place, DataSource pool, String schema) {
        return SizedService.application(place.newBroker(pool), pool, schema)
                .saga(definition())
                .build();
    }

    /** Starts a saga. */
    public void ask(UUID order) {
        reviewer.publisher().publish(new Asked(order));
    }

    /** Publishes the awaited event, and returns the nanoseconds until the saga's final event has arrived. */
    public long approve(UUID order) throws InterruptedException {
        long began = System.nanoTime();
        reviewer.publisher().publish(new Approved(order));
        while (true) {
            var next = ended.poll(Load.PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
            if (next == null) throw new BenchException("The saga of order " + order + " does not end after its event.");
            if (next.equals(order)) return System.nanoTime() - began;
        }
    }

    @Override
    public void close() {
        reviewer.close();
    }
}
