package dev.tidings.operations.doctor;

import dev.tidings.spi.store.OutboxView;
import dev.tidings.spi.store.OutboxView.Status;
import org.jspecify.annotations.Nullable;

/** The status of an outbox, read once for all checks, because counting many rows is slow. Not thread-safe. */
final class OutboxReading {

    private final OutboxView outbox;
    private @Nullable Status status;

    OutboxReading(OutboxView outbox) {
        this.outbox = outbox;
    }

    Status status() {
        var read = status;
        if (read == null) status = read = outbox.status();
        return read;
    }
}
