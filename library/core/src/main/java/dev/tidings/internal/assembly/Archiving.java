package dev.tidings.internal.assembly;

import dev.tidings.UnavailableException;
import dev.tidings.internal.archive.ArchiveKeeper;
import dev.tidings.internal.archive.DirectArchive;
import dev.tidings.internal.archive.QueueProgress;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.transaction.Messaging;
import dev.tidings.spi.MessageTypes;
import org.jspecify.annotations.Nullable;

/** Connects the archive and stable ids with the other parts of an instance. */
final class Archiving {

    private final Blueprint blueprint;
    private final ArchiveRecords records;
    private final @Nullable DirectArchive direct;

    /** Turns stable ids on if they are wanted, so it must come before the parts that use the messaging. */
    Archiving(Blueprint blueprint, StoreParts store, MessageTypes types, Messaging messaging) {
        var settings = blueprint.settings().archive();
        var ports = blueprint.ports();
        this.blueprint = blueprint;
        this.records = store.archive();
        this.direct = settings == null ? null : new DirectArchive(records, ports.environment());
        if (settings == null || direct == null) return;
        settings.requireKnown(types);
        messaging.archiveTo(direct);
    }

    /** Returns whether a queue may still have repaired messages to handle. */
    boolean isInRepair(String queue) {
        try {
            return records.queuesInRepair().contains(queue);
        } catch (UnavailableException e) {
            return true;
        }
    }

    ArchiveKeeper addChoresTo(Housekeeper housekeeper, String instance, QueueProgress queues) {

        var keeper = new ArchiveKeeper(
                records,
                instance,
                blueprint.application().source(),
                blueprint.settings().archive(),
                queues);
        housekeeper.add("archive", keeper);
        if (direct != null) housekeeper.add("direct-archive", direct);
        return keeper;
    }
}
