package org.example.trip;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;

/** The events of a trip, and the commands of its steps with their replies. */
public final class Messages {

    private Messages() {}

    @EventType("trip.requested")
    public record TripRequested(@Subject String trip, String city) {}

    @EventType("trip.booked")
    public record TripBooked(@Subject String trip) {}

    @EventType("trip.refused")
    public record TripRefused(@Subject String trip, String reason) {}

    @CommandType("flight.book")
    public record BookFlight(@Subject String trip, String city) implements Command<FlightBooked> {}

    @ReplyType("flight.booked")
    public record FlightBooked() {}

    @CommandType("flight.cancel")
    public record CancelFlight(@Subject String trip) implements Command<FlightCancelled> {}

    @ReplyType("flight.cancelled")
    public record FlightCancelled() {}

    @CommandType("hotel.book")
    public record BookRoom(@Subject String trip, String city) implements Command<RoomReply> {}

    public sealed interface RoomReply {}

    @ReplyType("hotel.booked")
    public record RoomBooked() implements RoomReply {}

    @ReplyType("hotel.full")
    public record NoRoom() implements RoomReply {}

    @CommandType("hotel.cancel")
    public record CancelRoom(@Subject String trip) implements Command<RoomCancelled> {}

    @ReplyType("hotel.cancelled")
    public record RoomCancelled() {}
}
