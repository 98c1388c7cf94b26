package dev.tidings.internal.change;

import dev.tidings.Limits;
import dev.tidings.internal.consumer.intake.HeldDeliveries;
import dev.tidings.internal.consumer.intake.MessageReader;
import dev.tidings.internal.consumer.intake.WayBack;
import dev.tidings.internal.handler.OtherVersionException;
import dev.tidings.internal.store.UnhandledMessages;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.util.function.Consumer;

/** Stores a delivery that no subscription of this version takes. It keeps its queue and its order, for a rollback. */
public record Parking(UnhandledMessages messages, MessageFormat format, Limits limits) implements Consumer<Delivery> {
    private static final Failure NO_HANDLER = new Failure(
            0,
            0,
            OtherVersionException.UNKNOWN_TYPE,
            "no subscription continues its queue for this type",
            null,
            null,
            Duration.ZERO,
            true);

    @Override
    public void accept(Delivery delivery) {
        var reader = new MessageReader(format, limits);
        var inbound = new HeldDeliveries(reader, new WayBack.Together(), () -> {}).add(delivery, 0);
        DatabaseOutage.ask(() -> {
            messages.store(inbound.unhandled(true), NO_HANDLER);
            return inbound;
        });
    }
}
