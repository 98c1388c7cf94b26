package dev.tidings.operations.doctor;

import dev.tidings.Trouble;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.text.Sentences;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.util.List;

/** Check that a running instance has each version with open sagas. */
final class SagaVersionsInUse implements Check {

    private final StoreInspection store;

    SagaVersionsInUse(StoreInspection store) {
        this.store = store;
    }

    @Override
    public String about() {
        return "sagas of " + store.schema();
    }

    @Override
    public List<Finding> look() {
        return store.missingSagaVersions().stream()
                .map(SagaVersionsInUse::missing)
                .toList();
    }

    private static Finding missing(Trouble trouble) {
        var count = (trouble.count() < TroubleRecords.BOUND ? "" : "at least ") + trouble.count();
        return Finding.of(
                        TroubleKind.SAGA_VERSION_MISSING,
                        trouble.name(),
                        "saga " + trouble.name(),
                        "no running instance has " + trouble.reason() + "; its open sagas: " + count,
                        "Deploy " + trouble.reason() + " again, beside the other versions. Keep the queues saga."
                                + trouble.name()
                                + ".*: these sagas need their messages. If you have renamed or removed the saga, first read \"Remove a saga\""
                                + " in docs/operations/cleanup.md.")
                .saying(Sentences.count(count, "saga needs", "sagas need") + " " + trouble.reason()
                        + ", which no running instance has.");
    }
}
