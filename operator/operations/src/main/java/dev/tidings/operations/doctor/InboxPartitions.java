package dev.tidings.operations.doctor;

import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;

/** Check that the inbox has partitions for the next days. */
final class InboxPartitions implements Check {

    private static final String CODE = "inbox-days-missing";
    private static final int DAYS_AHEAD = 2;

    private final StoreInspection store;

    InboxPartitions(StoreInspection store) {
        this.store = store;
    }

    @Override
    public String about() {
        return "inbox of " + store.schema();
    }

    @Override
    public List<Finding> look() {
        if (!store.isInboxInUse())
            return List.of(Finding.note(CODE, about(), "is not in use: no service of this schema has subscribed"));
        var missing = store.daysMissing(DAYS_AHEAD);
        if (missing.isEmpty()) return List.of(Finding.note(CODE, about(), "has partitions for the next days"));
        return List.of(Finding.warning(
                CODE,
                about(),
                "has no partition for "
                        + missing.stream().map(LocalDate::toString).collect(Collectors.joining(", ")),
                "Services that subscribe create them every minute, unless tidings.store.freeze-partitions is set."
                        + " Start one, or see its log. Until then the"
                        + " messages of these days go to inbox_rest, which works but grows."));
    }
}
