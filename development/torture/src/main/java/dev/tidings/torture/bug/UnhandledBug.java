package dev.tidings.torture.bug;

import static dev.tidings.torture.bug.MethodReplacement.method;
import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.store.UnhandledMessages;
import dev.tidings.spi.store.Failure;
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
final class UnhandledBug {

    private static final int LATER_MILLIS = 1_500;

    static final List<SeededBug> ALL = List.of(
            SeededBug.of(
                    "ack-before-stored",
                    "a retry is settled before it is stored",
                    "H25",
                    "kill-consumer",
                    () -> DefectPatch.store(store ->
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
                            })))),
            SeededBug.of(
                    "retry-dropped",
                    "what fails is not kept",
                    "H25",
                    "",
                    () -> DefectPatch.store(store ->
                            store.messages(method(UnhandledMessages.class, "store", (arguments, right) -> null)))),
            SeededBug.of(
                            "attempts-counted-after",
                            "an attempt is counted when it has ended",
                            "H8",
                            "",
                            () -> DefectPatch.sql("unhandled_claim", ", attempts = u.attempts + 1", "")
                                    .and(lease(Duration.ofMillis(500))))
                    .deadly(),
            SeededBug.of(
                    "attempts-forgotten",
                    "every try is the first",
                    "H25",
                    "",
                    () -> claims(claim -> new Claimed(
                            claim.id(),
                            claim.token(),
                            claim.message(),
                            1,
                            claim.deaths(),
                            claim.handled(),
                            claim.awaitingVersion()))),
            SeededBug.of(
                    "claim-not-checked",
                    "whoever lost a claim still settles it",
                    "H12",
                    "reset",
                    () -> DefectPatch.sql("unhandled_settle", "gone.claim <> token or ", "")
                            .and(DefectPatch.sql(
                                    "unhandled_settle", "u.id = settled and u.claim = token", "u.id = settled"))
                            .and(lease(Duration.ofMillis(1)))
                            .and(DefectPatch.store(store ->
                                    store.inbox(method(Inbox.class, "add", (arguments, right) -> {
                                        // The driver's own connection holds no write back, so the inbox answers.
                                        right.call(
                                                ((Connection) arguments[0]).unwrap(PGConnection.class),
                                                arguments[1],
                                                arguments[2]);
                                        return true;
                                    }))))),
            SeededBug.of(
                    "claim-lease-shorter",
                    "a claim ends sooner than its holder believes",
                    "H17",
                    "",
                    () -> lease(Duration.ofMillis(1))),
            SeededBug.of(
                    "blocked-looks-free",
                    "a subject that waits for a retry looks free",
                    "H27",
                    "",
                    () -> DefectPatch.store(store -> store.inbox(method(Inbox.class, "look", (arguments, right) -> {
                        var changed = new ArrayList<DeduplicationResult>();
                        for (var each : (List<?>) requireNonNull(right.call(arguments)))
                            changed.add(
                                    each == DeduplicationResult.BLOCKED || each == DeduplicationResult.EARLY
                                            ? DeduplicationResult.UNSEEN
                                            : (DeduplicationResult) each);
                        return changed;
                    })))),
            SeededBug.of(
                    "waiting-is-dropped",
                    "what waits behind another is not kept",
                    "H27",
                    "",
                    () -> trigger("insert", "new.state = 'BEHIND'")),
            SeededBug.of(
                    "lost-wake-up",
                    "whoever waits for a subject is not told that it is free",
                    "H27",
                    "",
                    () -> DefectPatch.sql(
                            "unhandled_next",
                            "is_done or first.waits_until is null",
                            "false")), // the poll would repair a lost signal
            SeededBug.of(
                    "discard-releases-nothing",
                    "a discard leaves its subject blocked",
                    "H27",
                    "",
                    () -> DefectPatch.sql("unhandled_before", " and b.state <> 'DISCARDED'", "")),
            SeededBug.of(
                    "dead-letter-dropped",
                    "a dead letter is thrown away",
                    "H7",
                    "",
                    () -> trigger("update", "new.state = 'DEAD'")),
            SeededBug.of(
                    "replay-dropped",
                    "a dead letter that is replayed is gone",
                    "H28",
                    "",
                    () -> trigger("update", "old.state = 'DEAD' and new.state = 'RETRY'")),
            SeededBug.of(
                    "settled-but-not-gone",
                    "what took effect stays in retry",
                    "H25",
                    "",
                    () -> DefectPatch.store(
                            store -> store.returns(method(Returns.class, "settle", (arguments, right) -> true)))),
            SeededBug.of(
                    "dead-at-once",
                    "the first failure is the last",
                    "H6",
                    "",
                    () -> DefectPatch.store(store ->
                            store.messages(method(UnhandledMessages.class, "store", (arguments, right) -> {
                                var failure = (Failure) arguments[1];
                                return right.call(
                                        arguments[0],
                                        new Failure(
                                                failure.attempts(),
                                                failure.reason(),
                                                failure.detail(),
                                                null,
                                                null,
                                                null));
                            })))));

    private UnhandledBug() {}

    /** Deletes the rows for which the condition becomes true. */
    private static DefectPatch trigger(String event, String condition) {
        return DefectPatch.sql(script -> script.replace("\ncommit;\n", """

            create function lose_it() returns trigger language plpgsql set search_path from current as $lose$
            begin
                delete from unhandled where id = new.id;
                return null;
            end $lose$;
            create trigger lose_it after %s on unhandled for each row when (%s) execute function lose_it();
            commit;
            """.formatted(event, condition)));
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
}
