package dev.tidings.e2e.stored;

import dev.tidings.Backoff;
import dev.tidings.BinaryMode;
import dev.tidings.EventType;
import dev.tidings.PublishOptions;
import dev.tidings.Recurring;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.UUID;

/** The part of the dumps that format 3 adds: a recurring message, binary mode, a context, and a bulk job. */
final class Scales {

    static final String QUEUE = "scales";

    /** The replay of this queue's dead letters, which has started and has taken no step. */
    static final UUID JOB = UUID.fromString("00000000-0000-4000-8000-000000000003");

    @BinaryMode
    @EventType("parcel.weighed")
    record Weighed(@Subject String parcel) {}

    @EventType("parcel.counted")
    record Counted(Instant tick) {}

    private Scales() {}

    /** @param isBroken whether each parcel becomes a dead letter */
    static Tidings.Builder in(Tidings.Builder application, boolean isBroken) {
        return application
                .propagate("tenant", "x-tenant")
                .recurring(Recurring.of(
                        "count", "0 * * * * *", ZoneOffset.UTC, Counted.class, tick -> new Counted(tick.toInstant())))
                .subscribe(Subscription.of(QUEUE)
                        .retry(Backoff.none())
                        .on(Counted.class, (message, tx) -> {
                            if (!isBroken)
                                Depot.write(tx, "tick " + message.data().tick());
                        })
                        .on(Weighed.class, (message, tx) -> {
                            if (isBroken) throw new IllegalStateException("not now");
                            var tenant = message.extensions().get("tenant");
                            Depot.write(tx, message.data().parcel() + " " + tenant);
                        }));
    }

    static void weigh(Tidings tidings, String parcel) {
        var options = PublishOptions.none().extension("tenant", "acme");
        tidings.inTransaction(tx -> tx.publish(new Weighed(parcel), options));
    }
}
