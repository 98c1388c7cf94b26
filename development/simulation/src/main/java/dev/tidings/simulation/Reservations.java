package dev.tidings.simulation;

import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.ReservingOutbox;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.ForwardingStore;
import dev.tidings.testkit.internal.simulation.Reservable;

/** Turns the reservations of a store in memory on or off. */
public final class Reservations {

    private Reservations() {}

    public static Store on(Store store) {
        return with(store, of(store));
    }

    /** Returns the store as previews 1 to 4 use it: their relays send reserved rows too. */
    @SuppressWarnings("UnnecessaryMethodReference") // it hides the other methods
    static Store off(Store store) {
        return with(store, store.outbox().outbox()::add);
    }

    public static ReservingOutbox of(Store store) {
        var outbox = store.outbox().outbox();
        return outbox instanceof Reservable plain ? plain.withReservations() : (ReservingOutbox) outbox;
    }

    public static Store with(Store store, Outbox outbox) {
        var parts = store.outbox();
        return new ForwardingStore(store) {
            @Override
            public OutboxParts outbox() {
                return new OutboxParts(outbox, parts.schedule(), parts.lanes(), parts.records(), parts.signal());
            }
        };
    }
}
