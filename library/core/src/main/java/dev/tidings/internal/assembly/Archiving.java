package dev.tidings.internal.assembly;

import dev.tidings.UnavailableException;
import dev.tidings.internal.archive.ArchiveKeeper;
import dev.tidings.internal.archive.DirectArchive;
import dev.tidings.internal.archive.QueueProgress;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.ports.Port;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.transaction.Messaging;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.store.Store;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the archive and stable ids with the other parts of an instance. */
final class Archiving {

    private static final Logger log = LoggerFactory.getLogger(ArchiveKeeper.class);

    private final Blueprint blueprint;
    private final @Nullable ArchiveRecords records;
    private final @Nullable DirectArchive direct;

    /** Turns stable ids on if they are wanted, so it must come before the parts that use the messaging. */
    Archiving(Blueprint blueprint, Store store, MessageTypes types, Messaging messaging) {
        var settings = blueprint.settings().archive();
        var ports = blueprint.ports();
        this.blueprint = blueprint;
        this.records = Port.ARCHIVE.in(store.serviceRecords());
        this.direct = settings == null || records == null ? null : new DirectArchive(records, ports.environment());
        if (settings == null) return;
        settings.requireKnown(types);
        if (direct == null) log.warn("this store has no archive; only stable ids are on");
        messaging.archiveTo(direct != null ? direct : (message, isPromised) -> {});
    }

    /** Returns whether a queue may still have repaired messages to handle. */
    boolean isInRepair(String queue) {
        try {
            return records != null && records.queuesInRepair().contains(queue);
        } catch (UnavailableException e) {
            return true;
        }
    }

    @Nullable
    ArchiveKeeper addChoresTo(Housekeeper housekeeper, String instance, QueueProgress queues) {
        if (records == null) return null;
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
