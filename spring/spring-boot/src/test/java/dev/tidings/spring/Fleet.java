package dev.tidings.spring;

import dev.tidings.EventType;
import dev.tidings.Subject;
import java.util.Objects;
import java.util.UUID;

/** The message types of these tests. */
public final class Fleet {

    private Fleet() {}

    @EventType("ship.sighted")
    public record ShipSighted(@Subject UUID ship, String name) {
        public ShipSighted {
            Objects.requireNonNull(name, "name");
        }

        public static ShipSighted called(String name) {
            return new ShipSighted(UUID.randomUUID(), name);
        }
    }

    public sealed interface VoyageEnded permits ShipArrived, ShipLost {
        String name();
    }

    @EventType("voyage.arrived")
    public record ShipArrived(String name) implements VoyageEnded {}

    @EventType("voyage.lost")
    public record ShipLost(String name) implements VoyageEnded {}

    @EventType("log.written")
    public record LogWritten(String entry) {}
}
