package dev.tidings.testkit.internal.simulation;

import dev.tidings.internal.store.ReservingOutbox;

/** An outbox in memory that has reservations only for a simulation that asks, so that users' crash points stay. */
public interface Reservable {
    ReservingOutbox withReservations();
}
