package dev.tidings.operations.doctor;

import dev.tidings.postgres.StoreInspection;
import java.util.List;
import java.util.stream.Collectors;

/** Check that every lane of the outbox has an owner. */
final class LaneOwners implements Check {

    private static final String CODE = "lanes-ownerless";

    private final StoreInspection store;
    private final OutboxReading outbox;

    LaneOwners(StoreInspection store, OutboxReading outbox) {
        this.store = store;
        this.outbox = outbox;
    }

    @Override
    public String about() {
        return "lanes of " + store.schema();
    }

    @Override
    public List<Finding> look() {
        int relays = store.relays();
        var status = outbox.status();
        var lanes = status.ownerless();
        if (lanes.isEmpty())
            return List.of(Finding.note(CODE, about(), "each has an owner; instances that relay: " + relays));
        if (relays > 0)
            return List.of(Finding.warning(
                    CODE,
                    about(),
                    "without an owner: " + lanes.stream().map(String::valueOf).collect(Collectors.joining(", "))
                            + "; instances that relay: " + relays,
                    "These instances take them within seconds. Check again. If it remains, see the services' logs."));
        var remedy = "Start a service of this schema. Its messages stay in the outbox until one runs.";
        var nobody = "no instance relays";
        return List.of(
                status.pending() > 0
                        ? Finding.error(CODE, about(), nobody + "; waiting rows: " + status.pending(), remedy)
                        : Finding.warning(CODE, about(), nobody + "; no waiting rows", remedy));
    }
}
