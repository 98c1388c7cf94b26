package dev.tidings.operations.doctor;

import dev.tidings.operations.text.Ages;
import dev.tidings.postgres.StoreInspection;
import java.time.Duration;
import java.util.List;

/** Check that messages leave the outbox soon. */
final class OutboxAge implements Check {

    private static final String CODE = "outbox-old";

    private final StoreInspection store;
    private final OutboxReading outbox;
    private final Duration maxAge;

    OutboxAge(StoreInspection store, OutboxReading outbox, Duration maxAge) {
        this.store = store;
        this.outbox = outbox;
        this.maxAge = maxAge;
    }

    @Override
    public String about() {
        return "outbox of " + store.schema();
    }

    @Override
    public List<Finding> look() {
        var status = outbox.status();
        var oldest = status.oldest();
        if (oldest == null) return List.of(Finding.note(CODE, about(), "is empty"));
        var what = "rows: " + status.pending() + ", the oldest has waited for " + Ages.text(oldest);
        return List.of(
                oldest.compareTo(maxAge) <= 0
                        ? Finding.note(CODE, about(), what)
                        : Finding.error(
                                CODE,
                                about(),
                                what,
                                "Check that a service of this schema runs, and that the broker accepts its messages."
                                        + " See also the findings about held rows and lanes."));
    }
}
