package dev.tidings.simulation;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.EventLink;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.Reservation;
import dev.tidings.testkit.internal.simulation.Wiring;
import java.util.HashMap;
import java.util.List;

/** Bugs in the order by links. */
enum PlantedOrderBug implements Wiring {

    /** Nobody looks for followers after a commit, so only the slow sweep finds them. */
    A_WAKE_UP_IS_LOST("sleep after its predecessor") {
        @Override
        public FollowerRecords followers(FollowerRecords sound) {
            return PortStub.of(
                    FollowerRecords.class, sound, (method, real) -> method.equals("wake") ? false : real.call());
        }
    },

    /** The subject's last link is not written back, so all its events name the same predecessor. */
    A_CHAIN_FORKS("but the events were") {
        @Override
        public Outbox outbox(Outbox sound) {
            var last = new HashMap<String, EventLink>();
            return PortStub.of(Outbox.class, sound, (method, real) -> {
                if (!method.equals("reserve")) return real.call();
                for (var each : real.argument(1, List.class)) {
                    var reservation = (Reservation) each;
                    var subject = reservation.message().subject();
                    if (subject == null || reservation.message().linking() == null) continue;
                    var message = reservation.message().message();
                    var own = new EventLink.Entry(
                            EventLink.stampOf(
                                    requireNonNull(message.properties().timestamp())),
                            requireNonNull(message.properties().messageId()),
                            message.exchange(),
                            message.routingKey());
                    var link = last.computeIfAbsent(subject, first -> new EventLink(subject, own, List.of()));
                    reservation.link((link.own().equals(own) ? link : link.followedBy(own)).text());
                }
                return real.call();
            });
        }
    };

    private final String symptom;

    PlantedOrderBug(String symptom) {
        this.symptom = symptom;
    }

    /** Returns a part of the violation that the bug must cause. */
    String symptom() {
        return symptom;
    }
}
