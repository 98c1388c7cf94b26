package dev.tidings.e2e.context;

import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.ReplyType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.saga.Saga;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An application that takes each booking through every kind of handler. No handler sets an extension. Each payment is
 * declined, so the saga is compensated.
 */
final class Rentals {

    static final String BOOKINGS = "rentals.bookings.queue";

    /** The places that each booking passes. */
    static final Set<String> PLACES = Set.of(
            "batch", "schedule", "projection", "timed", "local", "intent", "answer", "undo", "local undo", "end");

    @EventType("rental.booked")
    record Booked(String key) {}

    @EventType("rental.reminded")
    record Reminded(String key) {}

    @EventType("rental.noted")
    record Noted(String key) {}

    @EventType("rental.listed")
    record Listed(String key) {}

    @EventType("rental.requested")
    record Requested(String key) {}

    @EventType("rental.refused")
    record Refused(String key) {}

    @CommandType("rental.hold")
    record Hold(String key) implements Command<Done> {}

    @CommandType("rental.release")
    record Release(String key) implements Command<Done> {}

    @CommandType("rental.pay")
    record Pay(String key) implements Command<Done> {}

    @ReplyType("rental.done")
    record Done() {}

    record State(String key) {}

    /** Is called by each handler, and may fail it. */
    interface Witness {

        /** @param message null in a saga's local step */
        void sees(String place, String key, @Nullable Message<?> message, Transaction tx) throws Exception;
    }

    private static final Backoff SOON = Backoff.fixed(ofMillis(10)).attempts(100);

    private final Witness witness;
    private final Supplier<EventStore> events;

    Rentals(Witness witness, Supplier<EventStore> events) {
        this.witness = witness;
        this.events = events;
    }

    Tidings.Builder addTo(Tidings.Builder builder) {
        return builder.subscribe(bookings())
                .subscribe(followUps())
                .subscribe(cars())
                .project(list())
                .saga(saga());
    }

    private Subscription bookings() {
        return Subscription.of(BOOKINGS).batched(8).concurrency(2).retry(SOON).on(Booked.class, (message, tx) -> {
            var key = message.data().key();
            tx.schedule(ofMillis(20), new Reminded(key));
            witness.sees("batch", key, message, tx);
        });
    }

    private Subscription followUps() {
        return Subscription.of("rentals.follow-ups.queue")
                .concurrency(2)
                .timeout(Duration.ofHours(1))
                .retry(SOON)
                .on(Reminded.class, (message, tx) -> {
                    var key = message.data().key();
                    witness.sees("schedule", key, message, tx);
                    events.get().append(tx, StreamId.of("rental", key), ExpectedVersion.any(), List.of(new Noted(key)));
                })
                .on(Listed.class, (message, tx) -> {
                    tx.publish(new Requested(message.data().key()));
                    witness.sees("timed", message.data().key(), message, tx);
                })
                .on(
                        Refused.class,
                        (message, tx) -> witness.sees("end", message.data().key(), message, tx));
    }

    private Projection list() {
        return Projection.named("rentals").lease(ofSeconds(2)).retry(SOON).on(Noted.class, (event, tx) -> {
            tx.publish(new Listed(event.data().key()));
            witness.sees("projection", event.data().key(), event.message(), tx);
        });
    }

    private Subscription cars() {
        return Subscription.of("rentals.cars.queue")
                .concurrency(2)
                .retry(SOON)
                .answerWithIntent(
                        Hold.class,
                        (message, tx) -> witness.sees("intent", message.data().key(), message, tx),
                        (message, tx) -> done("answer", message.data().key(), message, tx))
                .answer(
                        Release.class,
                        (message, tx) -> done("undo", message.data().key(), message, tx))
                .answer(Pay.class, (message, tx) -> new Done());
    }

    private Done done(String place, String key, Message<?> command, Transaction tx) throws Exception {
        witness.sees(place, key, command, tx);
        return new Done();
    }

    private Saga<State> saga() {
        return Saga.named("rental", 1, State.class)
                .startedBy(Requested.class, Requested::key, requested -> new State(requested.key()))
                .local("open", (state, tx) -> local("local", state, tx), (state, tx) -> local("local undo", state, tx))
                .step(
                        "car",
                        Hold.class,
                        state -> new Hold(state.key()),
                        step -> step.timeout(Duration.ofHours(1))
                                .onReply((state, done) -> proceed(state))
                                .compensation(Release.class, state -> new Release(state.key())))
                .step(
                        "payment",
                        Pay.class,
                        state -> new Pay(state.key()),
                        step -> step.readOnly().onReply((state, done) -> fail(state, "declined")))
                .compensatedBy(Refused.class, (state, reason) -> new Refused(state.key()));
    }

    private State local(String place, State state, Transaction tx) throws Exception {
        witness.sees(place, state.key(), null, tx);
        return state;
    }
}
