package org.example.trip;

import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;

import dev.tidings.saga.Saga;
import java.time.Duration;
import org.example.trip.Messages.BookFlight;
import org.example.trip.Messages.BookRoom;
import org.example.trip.Messages.CancelFlight;
import org.example.trip.Messages.CancelRoom;
import org.example.trip.Messages.NoRoom;
import org.example.trip.Messages.RoomBooked;
import org.example.trip.Messages.TripBooked;
import org.example.trip.Messages.TripRefused;
import org.example.trip.Messages.TripRequested;

/** The state of the saga. */
public record Trip(String id, String city) {

    /** If a participant is silent for this long, the saga undoes the trip. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Books a flight and then a room. Without a room, it cancels the flight. */
    public static Saga<Trip> saga() {
        return Saga.named("trip", 1, Trip.class)
                .startedBy(TripRequested.class, TripRequested::trip, asked -> new Trip(asked.trip(), asked.city()))
                .step(
                        "flight",
                        BookFlight.class,
                        trip -> new BookFlight(trip.id(), trip.city()),
                        step -> step.timeout(PATIENCE)
                                .compensation(CancelFlight.class, trip -> new CancelFlight(trip.id())))
                .step(
                        "hotel",
                        BookRoom.class,
                        trip -> new BookRoom(trip.id(), trip.city()),
                        step -> step.timeout(PATIENCE)
                                .onReply((trip, reply) -> switch (reply) {
                                    case RoomBooked() -> proceed(trip);
                                    case NoRoom() -> fail(trip, "no room in " + trip.city());
                                })
                                .compensation(CancelRoom.class, trip -> new CancelRoom(trip.id())))
                .completedBy(TripBooked.class, trip -> new TripBooked(trip.id()))
                .compensatedBy(TripRefused.class, (trip, reason) -> new TripRefused(trip.id(), reason));
    }
}
