package dev.tidings.e2e;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.saga.Saga;

/** The messages of a saga that books a seat, for tests with a waiting or stuck saga. */
final class Show {

    @EventType("show.wanted")
    record Wanted(@Subject String show) {}

    @CommandType("seat.book")
    record BookSeat(@Subject String show) implements Command<Booked> {}

    @ReplyType("seat.booked")
    record Booked() {}

    record Booking(String show) {}

    private Show() {}

    /** Returns the saga without steps. */
    static Saga<Booking> begun() {
        return Saga.named("show", 1, Booking.class)
                .startedBy(Wanted.class, Wanted::show, wanted -> new Booking(wanted.show()));
    }
}
