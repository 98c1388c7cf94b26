package dev.tidings.simulation;

import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.Reservation;
import dev.tidings.testkit.internal.simulation.Wiring;
import java.sql.Connection;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Bugs in the guards that let an instance send what it commits. */
enum PlantedSenderBug implements Wiring {

    /** The insert overlooks a reserved predecessor of another instance. */
    THE_PREDECESSOR_IS_NOT_CHECKED("but the events were") {
        @Override
        public Outbox outbox(Outbox sound) {
            return changed(sound, "reserve", (method, real) -> {
                for (var wanted : rows(real, 1)) {
                    var lax = new Reservation(wanted.message(), 0, wanted.ticket());
                    sound.reserve(real.argument(0, Connection.class), List.of(lax));
                    if (lax.isGranted()) wanted.grant(lax.key().id());
                }
                return null;
            });
        }
    },

    /** A floor above a waiting row hides it from the insert, and from the next owner of the lane. */
    FLOORS_PASS_WAITING_ROWS("") {
        @Override
        public OutboxRecords records(OutboxRecords sound) {
            return PortStub.of(OutboxRecords.class, sound, (method, real) -> {
                if (method.equals("storeFloors"))
                    real.arguments()[1] = ((Collection<?>) real.arguments()[1])
                            .stream()
                                    .map(OutboxRecords.Floor.class::cast)
                                    .map(floor -> new OutboxRecords.Floor(floor.lane(), floor.epoch(), floor.id() + 1))
                                    .toList();
                return real.call();
            });
        }
    },

    /** After a failover, a sender deletes the row that has drawn its id again. */
    SETTLING_IGNORES_TICKETS("never handled") {
        @Override
        Failovers failovers() {
            return Failovers.SOME;
        }

        @Override
        public Outbox outbox(Outbox sound) {
            return changed(sound, "settle", (method, real) -> {
                for (var own : rows(real, 0))
                    for (var found : sound.find(List.of(own.key())).values()) {
                        var any = new Reservation(own.message(), found.ticket(), found.ticket());
                        any.grant(own.key().id());
                        sound.settle(List.of(any), List.of(), List.of());
                    }
                return real.call();
            });
        }
    },

    /** A reported commit counts as proof that the row exists. */
    THE_COMMIT_IS_NOT_PROVEN("never happened") {
        @Override
        public Outbox outbox(Outbox sound) {
            return changed(sound, "reserve", (method, real) -> {
                rows(real, 1).forEach(Reservation::committed);
                return real.call();
            });
        }
    },

    THE_RELAY_SEES_NO_RESERVATION("twice") {
        @Override
        public Outbox outbox(Outbox sound) {
            return changed(sound, "find", (method, real) -> {
                var free = new HashMap<Object, Outbox.Found>();
                for (var key : real.answer(Map.class).keySet()) free.put(key, new Outbox.Found(0, Outbox.State.FREE));
                return free;
            });
        }
    },

    RESERVATIONS_ARE_NOT_EXTENDED("twice") {
        @Override
        public Outbox outbox(Outbox sound) {
            return changed(sound, "settle", (method, real) -> {
                real.arguments()[2] = List.of();
                return real.call();
            });
        }
    },

    RELEASED_ROWS_ARE_DELETED("never handled") {
        @Override
        public Outbox outbox(Outbox sound) {
            return changed(sound, "settle", (method, real) -> {
                sound.settle(rows(real, 1), List.of(), List.of());
                return real.call();
            });
        }
    };

    private final String symptom;

    PlantedSenderBug(String symptom) {
        this.symptom = symptom;
    }

    /** Returns a part of the violation that the bug causes. */
    String symptom() {
        return symptom;
    }

    Failovers failovers() {
        return Failovers.NONE;
    }

    private static Outbox changed(Outbox sound, String name, PortStub instead) {
        return PortStub.of(
                Outbox.class,
                sound,
                (method, real) -> method.equals(name) ? instead.answer(method, real) : real.call());
    }

    private static List<Reservation> rows(PortStub.Real real, int argument) {
        return ((List<?>) real.arguments()[argument])
                .stream().map(Reservation.class::cast).toList();
    }
}
