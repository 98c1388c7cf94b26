package dev.tidings.simulation;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.ParkedStream;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.Append;
import dev.tidings.internal.store.EventLog.Page;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.ProjectionLog.Lease;
import dev.tidings.internal.store.ProjectionLog.Parked;
import dev.tidings.internal.store.ProjectionLog.Permit;
import dev.tidings.testkit.internal.simulation.Wiring;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Bugs of an event store. Each loses, repeats or reorders events. */
enum PlantedEventBug implements Wiring {

    /** H40: a reader passes the first event of an open transaction. */
    A_PAGE_ENDS_ONE_POSITION_TOO_LATE {
        @Override
        public EventLog events(EventLog sound) {
            return PortStub.of(EventLog.class, sound, (method, real) -> {
                if (!method.equals("next")) return real.call();
                var page = real.answer(Page.class);
                return page.events().isEmpty() ? page : new Page(page.events(), page.upTo() + 1);
            });
        }
    },

    /** The reader passes the events that did not fit into the page. */
    A_FULL_PAGE_ENDS_AT_THE_HORIZON {
        @Override
        public EventLog events(EventLog sound) {
            return PortStub.of(EventLog.class, sound, (method, real) -> {
                if (!method.equals("next")) return real.call();
                var page = real.answer(Page.class);
                real.arguments()[real.arguments().length - 1] = Integer.MAX_VALUE;
                return new Page(page.events(), real.answer(Page.class).upTo());
            });
        }
    },

    EVENTS_COME_BACK_TO_FRONT {
        @Override
        public EventLog events(EventLog sound) {
            return PortStub.of(EventLog.class, sound, (method, real) -> {
                if (!method.equals("next")) return real.call();
                var page = real.answer(Page.class);
                return new Page(page.events().reversed(), page.upTo());
            });
        }
    },

    A_REPEATED_APPEND_IS_A_NEW_ONE {
        @Override
        public EventLog events(EventLog sound) {
            return appending(sound, append -> new Append(null, append.stream(), append.expected(), append.events()));
        }
    },

    THE_EXPECTED_VERSION_IS_IGNORED {
        @Override
        public EventLog events(EventLog sound) {
            return appending(
                    sound, append -> new Append(append.id(), append.stream(), ExpectedVersion.any(), append.events()));
        }
    },

    /** H42: a replaced owner can still commit. */
    THE_LEASE_IS_NOT_CHECKED {
        @Override
        public ProjectionLog projections(ProjectionLog sound) {
            return PortStub.of(ProjectionLog.class, sound, (method, real) -> {
                var answer = real.call();
                if (!method.equals("hold") || answer != null) return answer;
                var lease = real.argument(1, Lease.class);
                // No epoch fits while another transaction holds the shard.
                for (long epoch = 1; answer == null && epoch <= lease.epoch() + 100; epoch++) {
                    real.arguments()[1] = new Lease(
                            lease.shard(),
                            lease.owner(),
                            epoch,
                            lease.position(),
                            lease.length(),
                            lease.hasOwnerDied(),
                            lease.definition());
                    answer = real.call();
                }
                // The position of the new owner would tell the old one, too.
                return answer instanceof Permit permit
                        ? new Permit(lease.position(), permit.isLive(), permit.upTo())
                        : null;
            });
        }
    },

    /** As if it were stored later in a separate transaction. */
    THE_POSITION_IS_NOT_STORED_WITH_THE_EFFECT {
        @Override
        public ProjectionLog projections(ProjectionLog sound) {
            var advances = new AtomicInteger();
            return PortStub.of(
                    ProjectionLog.class,
                    sound,
                    (method, real) ->
                            method.equals("advance") && advances.incrementAndGet() % 2 == 1 ? null : real.call());
        }
    },

    LATER_EVENTS_OF_A_PARKED_STREAM_ARE_APPLIED {
        @Override
        public ProjectionLog projections(ProjectionLog sound) {
            return PortStub.of(
                    ProjectionLog.class, sound, (method, real) -> method.equals("parked") ? List.of() : real.call());
        }
    },

    A_RETRY_LEAVES_OUT_THE_EVENT_THAT_HAS_FAILED {
        @Override
        public ProjectionLog projections(ProjectionLog sound) {
            return PortStub.of(ProjectionLog.class, sound, (method, real) -> {
                if (!method.equals("parked")) return real.call();
                var later = new ArrayList<Parked>();
                for (var each : real.answer(List.class))
                    if (each
                            instanceof
                            Parked(
                                    ParkedStream(var stream, var version, var why, var isRetryRequested),
                                    var awaited,
                                    var retries))
                        later.add(new Parked(
                                new ParkedStream(stream, version + 1, why, isRetryRequested), awaited, retries));
                return later;
            });
        }
    },

    A_STREAM_STAYS_PARKED_AFTER_ITS_RETRY {
        @Override
        public ProjectionLog projections(ProjectionLog sound) {
            return PortStub.of(
                    ProjectionLog.class, sound, (method, real) -> method.equals("release") ? null : real.call());
        }
    };

    private static EventLog appending(EventLog sound, UnaryOperator<Append> change) {
        return PortStub.of(EventLog.class, sound, (method, real) -> {
            if (method.equals("append")) real.arguments()[1] = change.apply(real.argument(1, Append.class));
            return real.call();
        });
    }
}
