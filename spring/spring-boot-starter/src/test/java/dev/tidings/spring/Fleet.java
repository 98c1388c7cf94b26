package dev.tidings.spring;

import dev.tidings.EventType;
import dev.tidings.Subject;
import java.util.Objects;
import java.util.UUID;

/** The message types of these tests. */
final class Fleet {

    private Fleet() {}

    @EventType("ship.sighted")
    record ShipSighted(@Subject UUID ship, String name) {
        ShipSighted {
            Objects.requireNonNull(name, "name");
        }

        static ShipSighted called(String name) {
            return new ShipSighted(UUID.randomUUID(), name);
        }
    }

    sealed interface VoyageEnded permits ShipArrived, ShipLost {
        String name();
    }

    @EventType("voyage.arrived")
    record ShipArrived(String name) implements VoyageEnded {}

    @EventType("voyage.lost")
    record ShipLost(String name) implements VoyageEnded {}

    @EventType("log.written")
    record LogWritten(String entry) {}
}
