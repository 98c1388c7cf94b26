package dev.tidings.e2e.stored;

import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Transaction;
import dev.tidings.saga.Saga;
import java.time.Duration;
import java.time.Instant;

/** The part of the dumps that format 4 adds: sagas that wait for an event or a time, and events that came early. */
final class Customs {

    private static final Duration CENTURY = Duration.ofDays(36_500);

    /** The start event, and the saga's state. */
    @EventType("customs.declared")
    record Declared(@Subject String parcel, Instant limit, Instant opening) {}

    @EventType("customs.inspected")
    record Inspected(@Subject String parcel) {}

    @EventType("customs.paid")
    record Paid(@Subject String parcel) {}

    private Customs() {}

    static Saga<Declared> saga() {
        return Saga.named("customs", 1, Declared.class)
                .startedBy(Declared.class, Declared::parcel, declared -> declared)
                .waitFor(
                        "inspection",
                        Declared::parcel,
                        wait -> wait.on(Inspected.class, Inspected::parcel, (s, event) -> proceed(s))
                                .keepEarlyEvents(CENTURY)
                                .timeoutAt(Declared::limit, s -> fail(s, "not inspected")))
                .sleepUntil("opening", Declared::opening)
                .waitFor(
                        "duty",
                        Declared::parcel,
                        wait -> wait.on(Paid.class, Paid::parcel, (s, event) -> proceed(s))
                                .keepEarlyEvents(CENTURY)
                                .withoutTimeout());
    }

    /** Leaves four sagas waiting, and the events of a fifth that has not started. */
    static void begin(Transaction tx) {
        var now = Instant.now();
        tx.publish(new Declared("uninspected", now.plus(CENTURY), now));
        tx.publish(new Paid("uninspected"));
        tx.publish(new Declared("unpaid", now.plus(CENTURY), now));
        tx.publish(new Inspected("unpaid"));
        tx.publish(new Declared("expiring", now.plus(Depot.SOON), now));
        tx.publish(new Declared("sleeping", now.plus(CENTURY), now.plus(Depot.SOON)));
        tx.publish(new Inspected("sleeping"));
        tx.publish(new Paid("sleeping"));
        tx.publish(new Inspected("undeclared"));
        tx.publish(new Paid("undeclared"));
    }

    /** Publishes the events that {@link #begin} has left out. */
    static void finish(Transaction tx) {
        var now = Instant.now();
        tx.publish(new Inspected("uninspected"));
        tx.publish(new Paid("unpaid"));
        tx.publish(new Declared("undeclared", now.plus(CENTURY), now));
    }
}
