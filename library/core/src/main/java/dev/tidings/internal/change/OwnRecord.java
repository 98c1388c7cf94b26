package dev.tidings.internal.change;

import dev.tidings.internal.store.ChangeRecords;
import dev.tidings.internal.store.ServicePast;
import java.util.Set;

/** One instance's access to the record, with the queues that it holds back. Used by one thread at a time. */
public final class OwnRecord {
    private final ChangeRecords records;
    private final String instance;
    private final Declaration declared;
    private volatile Set<String> held;
    private boolean mayBeWritten;

    public OwnRecord(ChangeRecords records, String instance, Declaration declared) {
        this.records = records;
        this.instance = instance;
        this.declared = declared;
        // Until the first comparison. Other subscriptions may work without the database.
        this.held = declared.queuesWhere(
                queue -> queue.isOnce() || !queue.formerQueues().isEmpty());
    }

    Declaration declared() {
        return declared;
    }

    ChangeRecords records() {
        return records;
    }

    /** Any thread may call this. */
    Set<String> held() {
        return held;
    }

    void holdNothing() {
        held = Set.of();
    }

    Differences read() {
        return new Differences(declared, records.read(instance));
    }

    /** Returns false if another instance has decided since the read. */
    boolean write(Differences read, Set<String> toHold, boolean isMoving, ChangeRecords.Step step) {
        var renames = read.renames();
        var recorded = declared.routes().stream()
                .filter(route -> !step.leaving().isEmpty() || !read.isDeferred(route))
                .map(route -> new ChangeRecords.Entry(
                        route,
                        declared.queueOf(route).saga(),
                        declared.queueOf(route).originPaths(),
                        read.renamedFrom(route, renames)))
                .toList();
        var self = new ServicePast.Instance(
                instance, declared.transport(), declared.queues().keySet(), toHold, isMoving);
        var decision = new ChangeRecords.Decision(self, declared.source(), declared.routes(), recorded, step);
        mayBeWritten = true;
        if (!records.write(read.past().revision(), decision)) return false;
        held = toHold;
        return true;
    }

    void withdraw() {
        if (mayBeWritten) records.withdraw(instance);
    }
}
