package dev.tidings.simulation;

import dev.tidings.CircuitBreaker;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.Lanes;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.store.UnhandledMessages;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.ForwardingDelivery;
import dev.tidings.testkit.internal.simulation.Wiring;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Typical bugs. Each breaks a guarantee of Tidings. */
enum PlantedBug implements Wiring {

    /** H1: a duplicate is handled again. */
    INBOX_REMEMBERS_NOTHING {
        @Override
        public Inbox inbox(Inbox sound) {
            return PortStub.of(Inbox.class, sound, (method, real) -> switch (method) {
                case "add" -> true;
                case "look" -> unseen(real.answer(List.class));
                default -> real.call();
            });
        }
    },

    /** H10: only the earlier lookup detects duplicates. */
    THE_INSERTS_ANSWER_IS_IGNORED {
        @Override
        public Inbox inbox(Inbox sound) {
            return PortStub.of(Inbox.class, sound, (method, real) -> {
                var answer = real.call();
                return method.equals("add") ? true : answer;
            });
        }
    },

    /** H1: a message without an answer counts as confirmed. */
    UNKNOWN_IS_TAKEN_FOR_CONFIRMED {
        @Override
        public PublishOutcome outcome(PublishOutcome sound) {
            return sound instanceof PublishOutcome.Unknown ? new PublishOutcome.Confirmed() : sound;
        }
    },

    /** A refusal by the broker is ignored. */
    REFUSED_IS_TAKEN_FOR_CONFIRMED {
        @Override
        public PublishOutcome outcome(PublishOutcome sound) {
            return sound instanceof PublishOutcome.Refused ? new PublishOutcome.Confirmed() : sound;
        }
    },

    /** The broker forgets a message before its effect commits. */
    ACK_BEFORE_THE_HANDLER {
        @Override
        public Delivery delivery(Delivery sound) {
            sound.ack();
            return sound;
        }
    },

    /** H25: a failed message is acked but not stored. */
    A_RETRY_IS_NOT_STORED {
        @Override
        public UnhandledMessages messages(UnhandledMessages sound) {
            return PortStub.of(
                    UnhandledMessages.class, sound, (method, real) -> method.equals("store") ? null : real.call());
        }
    },

    /** H27: a message that must wait is dropped. */
    WHAT_WAITS_BEHIND_IS_NOT_STORED {
        @Override
        public UnhandledMessages messages(UnhandledMessages sound) {
            return PortStub.of(
                    UnhandledMessages.class, sound, (method, real) -> method.equals("waitBehind") ? true : real.call());
        }

        @Override
        public FollowerRecords followers(FollowerRecords sound) {
            return PortStub.of(
                    FollowerRecords.class, sound, (method, real) -> method.equals("store") ? false : real.call());
        }
    },

    /** H27: a subject looks free while one of its messages waits. */
    A_BLOCKED_SUBJECT_LOOKS_FREE {
        @Override
        public Inbox inbox(Inbox sound) {
            return PortStub.of(
                    Inbox.class,
                    sound,
                    (method, real) -> method.equals("look") ? free(real.answer(List.class)) : real.call());
        }
    },

    /** H24: an open breaker is ignored, so that an outage uses up attempts. */
    AN_OPEN_BREAKER_LOOKS_CLOSED {
        @Override
        public CircuitBreaker breaker(CircuitBreaker sound) {
            return PortStub.of(CircuitBreaker.class, sound, (method, real) -> switch (method) {
                case "state" -> CircuitBreaker.State.CLOSED;
                case "tryBegin" -> true;
                default -> real.call();
            });
        }
    },

    /** H8: a message that kills its process looks new each time. */
    REDELIVERED_LOOKS_NEW {
        @Override
        public Delivery delivery(Delivery sound) {
            return new ForwardingDelivery(sound) {
                @Override
                public boolean redelivered() {
                    return false;
                }
            };
        }
    },

    /** A handled retry is never removed. */
    A_SETTLED_RETRY_STAYS {
        @Override
        public Returns returns(Returns sound) {
            return PortStub.of(Returns.class, sound, (method, real) -> method.equals("settle") ? true : real.call());
        }
    },

    /** The failure of a retry is not stored. */
    A_RETRY_THAT_FAILS_IS_FORGOTTEN {
        @Override
        public Returns returns(Returns sound) {
            return PortStub.of(Returns.class, sound, (method, real) -> method.equals("failed") ? true : real.call());
        }
    },

    /** No poll finds a due message. */
    RETRIES_ARE_NOT_LOOKED_FOR {
        @Override
        public Returns returns(Returns sound) {
            return PortStub.of(
                    Returns.class,
                    sound,
                    (method, real) ->
                            method.equals("claim") ? new Returns.Due(List.of(), Duration.ofSeconds(1)) : real.call());
        }
    },

    /** Suspects are never claimed. */
    SUSPECTS_NEVER_COME {
        @Override
        public Returns returns(Returns sound) {
            return PortStub.of(Returns.class, sound, (method, real) -> {
                if (!method.equals("claim")) return real.call();
                var due = real.answer(Returns.Due.class);
                var innocent = due.claims().stream()
                        .filter(each -> !each.suspectedPoison())
                        .toList();
                return new Returns.Due(innocent, due.untilNext());
            });
        }
    },

    /** Claimed rows come in reverse order. */
    CLAIMS_COME_BACK_TO_FRONT {
        @Override
        public OutboxRecords records(OutboxRecords sound) {
            return PortStub.of(OutboxRecords.class, sound, (method, real) -> {
                if (!method.equals("claim")) return real.call();
                var claim = real.answer(OutboxRecords.Claim.class);
                var rows = new ArrayList<>(claim.rows());
                return new OutboxRecords.Claim(claim.xmin(), claim.xmax(), claim.complete(), rows.reversed());
            });
        }
    },

    /** A claimed row is lost, and its id counts as seen. */
    A_CLAIMED_ROW_IS_LOST {
        @Override
        public OutboxRecords records(OutboxRecords sound) {
            return PortStub.of(OutboxRecords.class, sound, (method, real) -> {
                if (!method.equals("claim")) return real.call();
                var claim = real.answer(OutboxRecords.Claim.class);
                var rows = claim.rows().size() < 2
                        ? claim.rows()
                        : claim.rows().subList(1, claim.rows().size());
                return new OutboxRecords.Claim(Long.MAX_VALUE, Long.MAX_VALUE, claim.complete(), rows);
            });
        }
    },

    /** H21: a relay does not wait for open transactions. */
    WHO_STILL_WRITES_IS_OVERTAKEN {
        @Override
        public OutboxRecords records(OutboxRecords sound) {
            return PortStub.of(OutboxRecords.class, sound, (method, real) -> {
                if (!method.equals("claim")) return real.call();
                var claim = real.answer(OutboxRecords.Claim.class);
                return new OutboxRecords.Claim(Long.MAX_VALUE, Long.MAX_VALUE, claim.complete(), claim.rows());
            });
        }
    },

    /** A row that cannot leave now is removed. */
    HELD_ROWS_ARE_DROPPED {
        @Override
        public OutboxRecords records(OutboxRecords sound) {
            return PortStub.of(
                    OutboxRecords.class, sound, (method, real) -> method.equals("hold") ? null : real.call());
        }
    },

    /** H11: a relay keeps its lanes after their leases have ended. */
    A_LEASE_IS_NEVER_LOST {
        @Override
        public Lanes lanes(Lanes sound) {
            return new Lanes() {
                private Map<Integer, Long> ever = Map.of();

                @Override
                public Renewal renew(String owner, Duration lease, boolean isBehind) throws java.sql.SQLException {
                    var renewal = sound.renew(owner, lease, isBehind);
                    if (renewal.held().size() > ever.size()) ever = renewal.held();
                    return new Renewal(ever, renewal.owners(), renewal.share());
                }

                @Override
                public Map<Integer, Long> take(String owner, int atMost, Duration lease) throws java.sql.SQLException {
                    return sound.take(owner, atMost, lease);
                }

                @Override
                public void release(String owner, java.util.Collection<Integer> lanes) throws java.sql.SQLException {
                    sound.release(owner, lanes);
                    ever = new HashMap<>(ever);
                    ever.keySet().removeAll(lanes);
                }

                @Override
                public void leave(String owner) throws java.sql.SQLException {
                    sound.leave(owner);
                }
            };
        }
    };

    private static List<DeduplicationResult> unseen(List<?> sightings) {
        return sightings.stream().map(each -> DeduplicationResult.UNSEEN).toList();
    }

    private static List<DeduplicationResult> free(List<?> sightings) {
        return sightings.stream()
                .map(each ->
                        each == DeduplicationResult.BLOCKED ? DeduplicationResult.UNSEEN : (DeduplicationResult) each)
                .toList();
    }
}
