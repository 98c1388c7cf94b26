package dev.tidings.e2e.stored;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import java.time.Duration;

/**
 * The part of the {@link Yard} that format 5 adds: an archive, and a queue that gets another name.
 *
 * @param isBroken true while a release writes its dump: one handler fails
 */
record Weighbridge(boolean isBroken) {

    static final String OLD_QUEUE = "weighbridge";
    static final String NEW_QUEUE = "scales";
    static final String TICKETS = "tickets";

    @EventType("wagon.weighed")
    record Weighed(@Subject String wagon, int step) {}

    @EventType("ticket.printed")
    record Printed(@Subject String wagon, int step) {}

    /** Adds the archive with its longest retention, and no queue. */
    static Tidings.Builder archiveIn(Tidings.Builder application) {
        return application.archive(Duration.ofDays(365)).types(Weighed.class, Printed.class);
    }

    Tidings.Builder beforeTheRename(Tidings.Builder application) {
        return with(Subscription.of(OLD_QUEUE), application);
    }

    Tidings.Builder afterTheRename(Tidings.Builder application) {
        return with(Subscription.of(NEW_QUEUE).formerly(OLD_QUEUE), application);
    }

    private Tidings.Builder with(Subscription queue, Tidings.Builder application) {
        var weighings = queue.ordered()
                .retry(Backoff.fixed(Depot.SOON).attempts(3))
                .on(Weighed.class, (message, tx) -> {
                    var weighed = message.data();
                    if (isBroken && weighed.wagon().equals("flatcar")) throw new IllegalStateException("not now");
                    Depot.write(tx, weighed.wagon() + " " + weighed.step());
                    tx.publish(new Printed(weighed.wagon(), weighed.step()));
                });
        var tickets = Subscription.of(TICKETS).ordered().on(Printed.class, (message, tx) -> {
            Depot.write(tx, message.data().wagon() + "-ticket " + message.data().step());
        });
        return archiveIn(application).subscribe(weighings).subscribe(tickets);
    }
}
