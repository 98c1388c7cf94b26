package dev.tidings.torture.bug;

import static dev.tidings.torture.bug.MethodReplacement.method;
import static java.util.Objects.requireNonNull;

import dev.tidings.spi.store.Claimed;
import dev.tidings.spi.store.DeduplicationResult;
import dev.tidings.spi.store.Failure;
import dev.tidings.spi.store.Inbox;
import dev.tidings.spi.store.Returns;
import dev.tidings.spi.store.UnhandledMessages;
import dev.tidings.torture.fault.Faults;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.postgresql.PGConnection;
import org.slf4j.LoggerFactory;

/** Defects in the storage of unhandled messages. */
enum UnhandledBug implements SeededBug {
    ACK_BEFORE_STORED("a retry is settled before it is stored", "H25", "kill-consumer") {
        private static final int LATER_MILLIS = 1_500;

        @Override
        public DefectPatch planting() {
            return DefectPatch.store(store ->
                    store.messages(method(UnhandledMessages.class, "store", (arguments, right) -> {
                        CompletableFuture.delayedExecutor(LATER_MILLIS, TimeUnit.MILLISECONDS)
                                .execute(() -> {
                                    try {
                                        right.call(arguments);
                                    } catch (Throwable e) {
                                        LoggerFactory.getLogger(UnhandledBug.class)
                                                .debug("not stored", e);
                                    }
                                });
                        return null;
                    })));
        }
    },
    RETRY_DROPPED("what fails is not kept", "H25", "") {
        @Override
        public DefectPatch planting() {
            return DefectPatch.store(
                    store -> store.messages(method(UnhandledMessages.class, "store", (arguments, right) -> null)));
        }
    },
    ATTEMPTS_COUNTED_AFTER("an attempt is counted when it has ended", "H8", "") {
        @Override
        public DefectPatch planting() {
            return DefectPatch.sql("unhandled_claim", ", attempts = u.attempts + 1", "")
                    .and(lease(Duration.ofMillis(500)));
        }

        @Override
        public boolean isDeadly() {
            return true;
        }
    },
    ATTEMPTS_FORGOTTEN("every try is the first", "H25", "") {
        @Override
        public DefectPatch planting() {
            return claims(claim -> new Claimed(
                    claim.id(),
                    claim.token(),
                    claim.message(),
                    1,
                    claim.deaths(),
                    claim.handled(),
                    claim.awaitingVersion()));
        }
    },
    CLAIM_NOT_CHECKED("whoever lost a claim still settles it", "H12", "reset") {
        @Override
        public DefectPatch planting() {
            return DefectPatch.sql("unhandled_settle", "gone.claim <> token or ", "")
                    .and(DefectPatch.sql("unhandled_settle", "u.id = settled and u.claim = token", "u.id = settled"))
                    .and(lease(Duration.ofMillis(1)))
                    .and(DefectPatch.store(store -> store.inbox(method(Inbox.class, "add", (arguments, right) -> {
                        // The driver's own connection holds no write back, so the inbox answers.
                        right.call(((Connection) arguments[0]).unwrap(PGConnection.class), arguments[1]);
                        return true;
                    }))));
        }
    },
    CLAIM_LEASE_SHORTER("a claim ends sooner than its holder believes", "H17", "") {
        @Override
        public DefectPatch planting() {
            return lease(Duration.ofMillis(1));
        }
    },
    BLOCKED_LOOKS_FREE("a subject that waits for a retry looks free", "H27", "") {
        @Override
        public DefectPatch planting() {
            return DefectPatch.store(store -> store.inbox(method(Inbox.class, "look", (arguments, right) -> {
                var changed = new ArrayList<DeduplicationResult>();
                for (var each : (List<?>) requireNonNull(right.call(arguments)))
                    changed.add(
                            each == DeduplicationResult.BLOCKED
                                    ? DeduplicationResult.UNSEEN
                                    : (DeduplicationResult) each);
                return changed;
            })));
        }
    },
    WAITING_IS_DROPPED("what waits behind another is not kept", "H27", "") {
        @Override
        public DefectPatch planting() {
            return DefectPatch.store(
                    store -> store.messages(method(UnhandledMessages.class, "waitBehind", (arguments, right) -> true)));
        }
    },
    LOST_WAKE_UP("whoever waits for a subject is not told that it is free", "H27", "") {
        @Override
        public DefectPatch planting() {
            return DefectPatch.sql(
                    "unhandled_next", "first_state = 'BEHIND'", "false"); // the poll would repair a lost signal
        }
    },
    DISCARD_RELEASES_NOTHING("a discard leaves its subject blocked", "H27", "") {
        @Override
        public DefectPatch planting() {
            return DefectPatch.sql("unhandled_next", "f.blocks and f.state <> 'DISCARDED'", "f.blocks")
                    // Otherwise this function would release the next message a little later.
                    .and(DefectPatch.sql("unhandled_promote", "before.state <> 'DISCARDED' and ", ""));
        }
    },
    DEAD_LETTER_DROPPED("a dead letter is thrown away", "H7", "") {
        @Override
        public DefectPatch planting() {
            return trigger("new.state = 'DEAD'");
        }
    },
    REPLAY_DROPPED("a dead letter that is replayed is gone", "H28", "") {
        @Override
        public DefectPatch planting() {
            return trigger("old.state = 'DEAD' and new.state = 'RETRY'");
        }
    },
    SETTLED_BUT_NOT_GONE("what took effect stays in retry", "H25", "") {
        @Override
        public DefectPatch planting() {
            return DefectPatch.store(
                    store -> store.returns(method(Returns.class, "settle", (arguments, right) -> true)));
        }
    },
    DEAD_AT_ONCE("the first failure is the last", "H6", "") {
        @Override
        public DefectPatch planting() {
            return DefectPatch.store(store ->
                    store.messages(method(UnhandledMessages.class, "store", (arguments, right) -> {
                        var failure = (Failure) arguments[1];
                        return right.call(
                                arguments[0],
                                new Failure(failure.attempts(), failure.reason(), failure.detail(), null, null, null));
                    })));
        }
    };

    private final String what;
    private final String hazard;
    private final String faults;

    UnhandledBug(String what, String hazard, String faults) {
        this.what = what;
        this.hazard = hazard;
        this.faults = faults;
    }

    /** Deletes the rows for which the condition becomes true. */
    private static DefectPatch trigger(String condition) {
        return DefectPatch.sql(script -> script.replace("\ncommit;\n", """

            create function lose_it() returns trigger language plpgsql set search_path from current as $lose$
            begin
                delete from unhandled where id = new.id;
                return null;
            end $lose$;
            create trigger lose_it after update on unhandled for each row when (%s) execute function lose_it();
            commit;
            """.formatted(condition)));
    }

    private static DefectPatch claims(UnaryOperator<Claimed> change) {
        return DefectPatch.store(store -> store.returns(method(Returns.class, "claim", (arguments, right) -> {
            var due = (Returns.Due) requireNonNull(right.call(arguments));
            return new Returns.Due(due.claims().stream().map(change).toList(), due.untilNext());
        })));
    }

    private static DefectPatch lease(Duration shorter) {
        return DefectPatch.store(store -> store.returns(method(
                        Returns.class,
                        "claim",
                        (arguments, right) -> right.call(arguments[0], arguments[1], arguments[2], shorter)))
                .returns(method(Returns.class, "renew", (arguments, right) -> right.call(arguments[0], shorter))));
    }

    @Override
    public String what() {
        return what;
    }

    @Override
    public String hazard() {
        return hazard;
    }

    @Override
    public List<String> faults() {
        return Faults.words(faults);
    }
}
