package dev.tidings.torture.bug;

import static dev.tidings.torture.bug.MethodReplacement.method;
import static java.util.Objects.requireNonNull;

import dev.tidings.UnavailableException;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.spi.Transactions;
import java.net.URI;
import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.postgresql.PGConnection;

/** Defects around the transaction that handles a message. */
final class InboxBug {

    static final List<SeededBug> ALL = List.of(
            SeededBug.of(
                    "nothing-remembered",
                    "the inbox forgets what was handled",
                    "H1",
                    "lost-ack,kill-consumer",
                    () -> DefectPatch.store(
                            store -> store.inbox(method(Inbox.class, "add", (arguments, right) -> true)))),
            SeededBug.of(
                    "dedup-answer-ignored",
                    "what was handled meanwhile takes effect again",
                    "H10",
                    "lost-ack,lost-ack,reset",
                    () -> DefectPatch.store(store -> store.inbox(method(Inbox.class, "add", (arguments, right) -> {
                                // The driver's own connection holds no write back, so the inbox answers.
                                right.call(
                                        ((Connection) arguments[0]).unwrap(PGConnection.class),
                                        arguments[1],
                                        arguments[2]);
                                return true;
                            }))
                            .inbox(sightings(sighting ->
                                    sighting == DeduplicationResult.SEEN ? DeduplicationResult.UNSEEN : sighting)))),
            SeededBug.of(
                    "remembered-outside",
                    "a message is remembered before its handler commits",
                    "H10",
                    "",
                    () -> DefectPatch.store(store -> {
                        var inbox = store.inbox();
                        return store.inbox(method(Inbox.class, "look", (arguments, right) -> {
                                    var answer = right.call(arguments);
                                    remember(store.transactions(), inbox, (List<?>) arguments[0]);
                                    return answer;
                                }))
                                .inbox(method(Inbox.class, "add", (arguments, right) -> true));
                    })),
            SeededBug.of("key-without-source", "two sources' messages of one id are the same", "H1", "", () -> {
                var one = URI.create("urn:one");
                return keys(key -> new InboxKey(key.consumer(), one, key.id(), key.time()));
            }),
            SeededBug.of(
                    "key-without-consumer",
                    "what one consumer has handled counts for all",
                    "H1",
                    "",
                    () -> keys(key -> new InboxKey("one", key.source(), key.id(), key.time()))),
            SeededBug.of(
                    "time-of-arrival",
                    "the key holds the time of arrival",
                    "H28",
                    "lost-ack,kill-consumer",
                    () -> keys(
                            key -> new InboxKey(key.consumer(), key.source(), key.id() + Instant.now(), key.time()))),
            SeededBug.of(
                    "horizon-too-near",
                    "what is older than a moment counts as forgotten",
                    "H28",
                    "pause-broker",
                    () -> DefectPatch.sql(
                                    "inbox_lookup",
                                    "\"time\" < (select forgotten_before from inbox_horizon where singleton)",
                                    "\"time\" < now() - interval '2 s'")
                            .and(DefectPatch.sql(
                                    "inbox_lookup_all",
                                    "k.time < (select forgotten_before from inbox_horizon where singleton)",
                                    "k.time < now() - interval '2 s'"))),
            SeededBug.of(
                    "committed-twice",
                    "a transaction runs and commits twice",
                    "H10",
                    "",
                    () -> DefectPatch.transactions(method(Transactions.class, "call", (arguments, right) -> {
                        right.call(arguments);
                        return right.call(arguments);
                    }))),
            SeededBug.of(
                    "unknown-commit-repeated",
                    "a commit without an answer is done again",
                    "H10",
                    "lost-commit",
                    () -> DefectPatch.transactions(method(Transactions.class, "call", (arguments, right) -> {
                        try {
                            return right.call(arguments);
                        } catch (UnavailableException e) {
                            return right.call(arguments);
                        }
                    }))),
            SeededBug.of(
                    "outage-is-success",
                    "a database that is down counts as done",
                    "H24",
                    "kill-database,reset,lost-commit",
                    () -> DefectPatch.transactions(method(Transactions.class, "call", (arguments, right) -> {
                        try {
                            return right.call(arguments);
                        } catch (UnavailableException e) {
                            return null;
                        }
                    }))));

    private InboxBug() {}

    private static UnaryOperator<Inbox> sightings(UnaryOperator<DeduplicationResult> change) {
        return method(Inbox.class, "look", (arguments, right) -> {
            var changed = new ArrayList<DeduplicationResult>();
            for (var each : (List<?>) requireNonNull(right.call(arguments)))
                changed.add(change.apply((DeduplicationResult) each));
            return changed;
        });
    }

    private static void remember(Transactions transactions, Inbox inbox, List<?> sought) throws Exception {
        for (var each : sought)
            if (each instanceof Inbox.Sought(var key, var subject, var _))
                transactions.call(connection -> inbox.add(connection.get(), List.of(key), Map.of()));
    }

    private static DefectPatch keys(UnaryOperator<InboxKey> change) {
        return DefectPatch.store(store -> store.inbox(method(Inbox.class, "look", (arguments, right) -> {
                    var changed = new ArrayList<Inbox.Sought>();
                    for (var each : (List<?>) arguments[0])
                        if (each instanceof Inbox.Sought(var key, var subject, var _))
                            changed.add(new Inbox.Sought(change.apply(key), subject));
                    return right.call(changed);
                }))
                .inbox(method(Inbox.class, "add", (arguments, right) -> {
                    var changed = new ArrayList<InboxKey>();
                    for (var each : (List<?>) arguments[1]) changed.add(change.apply((InboxKey) each));
                    return right.call(arguments[0], changed, arguments[2]);
                })));
    }
}
