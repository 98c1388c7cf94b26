package org.example.trip;

import dev.tidings.Subscription;
import dev.tidings.Transaction;
import java.sql.SQLException;
import org.example.trip.Messages.BookFlight;
import org.example.trip.Messages.BookRoom;
import org.example.trip.Messages.CancelFlight;
import org.example.trip.Messages.CancelRoom;
import org.example.trip.Messages.FlightBooked;
import org.example.trip.Messages.FlightCancelled;
import org.example.trip.Messages.NoRoom;
import org.example.trip.Messages.RoomBooked;
import org.example.trip.Messages.RoomCancelled;

/** The handlers of the airline and of the hotel. Each change commits together with its reply. */
public final class Participants {

    public static final String TABLES = """
        create table if not exists seat (trip text primary key);
        create table if not exists room (city text primary key, trip text not null)""";

    private Participants() {}

    public static Subscription airline() {
        return Subscription.of("flight.commands.queue")
                .answer(BookFlight.class, (message, tx) -> {
                    update(tx, "insert into seat values (?)", message.data().trip());
                    return new FlightBooked();
                })
                .answer(CancelFlight.class, (message, tx) -> {
                    update(tx, "delete from seat where trip = ?", message.data().trip());
                    return new FlightCancelled();
                });
    }

    /** The hotel has one room in each city. To refuse a step, it returns a reply; an exception would cause a retry. */
    public static Subscription hotel() {
        return Subscription.of("hotel.commands.queue")
                .answer(BookRoom.class, (message, tx) -> {
                    var room = message.data();
                    int rooms = update(
                            tx, "insert into room values (?, ?) on conflict do nothing", room.city(), room.trip());
                    return rooms == 1 ? new RoomBooked() : new NoRoom();
                })
                .answer(CancelRoom.class, (message, tx) -> {
                    update(tx, "delete from room where trip = ?", message.data().trip());
                    return new RoomCancelled();
                });
    }

    private static int update(Transaction tx, String sql, String... values) throws SQLException {
        try (var statement = tx.connection().prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) statement.setString(i + 1, values[i]);
            return statement.executeUpdate();
        }
    }
}
