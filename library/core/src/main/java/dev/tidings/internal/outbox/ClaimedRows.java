package dev.tidings.internal.outbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.BrokerStatus;
import dev.tidings.RelaySettings;
import dev.tidings.internal.publish.UnroutableLog;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.text.OrderKey;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.PublishOutcome;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rows of one batch, from their claims until their outcomes are stored. A small batch takes further claims while its
 * confirms are under way, and one statement deletes all its rows (ADR 38). For the relay's thread.
 */
final class ClaimedRows {

    private static final Logger log = LoggerFactory.getLogger(Relay.class);

    /** Confirmed rows stay in the outbox meanwhile, and a crash publishes them again. */
    private static final Duration GROWS_FOR = Duration.ofMillis(50);

    private final OutboxRecords records;
    private final Broker broker;
    private final UnroutableLog unroutable;
    private final Leases leases;
    private final String owner;
    private final RelaySettings settings;
    private final Environment environment;
    private final Map<Integer, Long> epochs;
    private final long endsAt;
    private final PublishBatch burst;
    private final Set<OutboxRecord.Key> left = new LinkedHashSet<>();
    private final List<OutboxRecord> sent = new ArrayList<>();
    private final List<OutboxRecord> behind = new ArrayList<>();
    private long bytes;
    private boolean hasHeldRows;

    ClaimedRows(
            OutboxRecords records, Dispatch dispatch, Leases leases, RelaySettings settings, Environment environment) {
        this.records = records;
        this.broker = dispatch.broker();
        this.unroutable = dispatch.unroutable();
        this.leases = leases;
        this.owner = leases.owner();
        this.settings = settings;
        this.environment = environment;
        this.epochs = epochs(leases);
        this.endsAt = environment.nanoTime() + GROWS_FOR.toNanos();
        this.burst = new PublishBatch(dispatch, leases, epochs, environment);
    }

    /** Begins to publish the rows of a claim. */
    void add(List<OutboxRecord> rows) {
        for (var row : rows) {
            left.add(row.key());
            bytes += row.pending().message().body().length;
            hasHeldRows |= row.held();
        }
        var staying = PublishRetry.behindOthers(rows);
        var leaving = staying.isEmpty() ? rows : without(staying, rows);
        behind.addAll(staying);
        sent.addAll(leaving);
        burst.send(leaving);
    }

    /**
     * Waits until another claim is worth it, and returns whether its rows may join. They may not if the claim could return
     * rows of this batch again, or if the lanes may have changed.
     */
    boolean mayGrow() throws InterruptedException {
        burst.awaitRoom();
        if (hasHeldRows || !behind.isEmpty() || !burst.failed().isEmpty()) return false;
        for (var cursor : leases.cursors()) if (cursor.searchesRange()) return false;
        boolean isSmall = 4L * left.size() < settings.batch() && 4 * bytes < settings.batchBytes();
        return isSmall && untilEnd().isPositive() && !leases.needKeeping();
    }

    Duration untilEnd() {
        return Duration.ofNanos(Math.max(0, endsAt - environment.nanoTime()));
    }

    /** Returns the limit for the next claim. */
    OutboxRecords.Limit room() {
        return new OutboxRecords.Limit(settings.batch() - left.size(), settings.batchBytes() - bytes);
    }

    /** Waits for all verdicts, and removes or holds the rows. Returns whether any was removed or held. */
    boolean settle() throws SQLException, InterruptedException {
        int all = left.size();
        burst.awaitAll();
        if (burst.failed().stream().anyMatch(each -> !(each.outcome() instanceof PublishOutcome.Unroutable))
                && broker.takesMessages()) leases.load().failed(environment.nanoTime());
        for (var each : burst.failed())
            if (PublishRetry.mayStillArrive(each.row().pending(), each.outcome(), broker.takesMessages()))
                leases.pin(each.row().lane());
        remove(burst.done());
        for (var row : burst.done()) left.remove(row.key());
        for (var key : hold()) left.remove(key);
        return left.size() < all;
    }

    /** Keeps the lanes of the rows whose copies may still be on the way to the broker. */
    void pinUnconfirmed() {
        if (!burst.isUnderWay()) return;
        for (var row : without(burst.done(), sent))
            if (OrderKey.realSubject(row.pending().subject()) != null) leases.pin(row.lane());
    }

    /** Ends the batch. Returns whether it had rows that were neither removed nor held: they are read again. */
    boolean end() {
        for (var key : left) {
            var cursor = leases.cursor(key.lane(), requireNonNull(epochs.get(key.lane())));
            if (cursor != null) cursor.again(key.id());
        }
        return !left.isEmpty();
    }

    private static List<OutboxRecord> without(List<OutboxRecord> some, List<OutboxRecord> rows) {
        var keys = new HashSet<OutboxRecord.Key>();
        for (var row : some) keys.add(row.key());
        return rows.stream().filter(row -> !keys.contains(row.key())).toList();
    }

    private static Map<Integer, Long> epochs(Leases leases) {
        var epochs = new HashMap<Integer, Long>();
        for (var cursor : leases.cursors()) epochs.put(cursor.lane(), cursor.epoch());
        return epochs;
    }

    private void remove(List<OutboxRecord> rows) throws SQLException {
        if (rows.isEmpty()) return;
        var settled = new ArrayList<OutboxRecords.Settled>(rows.size());
        for (var row : rows) settled.add(new OutboxRecords.Settled(row, requireNonNull(epochs.get(row.lane()))));
        int removed = records.remove(owner, settled);
        if (removed < rows.size())
            log.warn(
                    "a lease or a reservation ended while publishing, owner={} published={} possibleDuplicates={}",
                    owner,
                    rows.size(),
                    rows.size() - removed);
    }

    private void tell(PublishBatch.Failure failure, OutboxRecord.Held held) {
        var row = failure.row();
        var advice = failure.outcome() instanceof PublishOutcome.Unroutable ? unroutable.advice() : "";
        switch (held.until()) {
            case OutboxRecord.Wait.For(var delay) ->
                log.warn(
                        "cannot publish {} yet; it or a similar message is retried within a minute: {}",
                        row,
                        advice.isEmpty() ? held.reason() : held.reason() + "." + advice);
            case OutboxRecord.Wait.ForAPerson() ->
                log.error("cannot publish {}; it stays in the outbox for a person: {}", row, held.reason());
            case OutboxRecord.Wait.Behind() -> {} // logged for the row before it
        }
    }

    private List<OutboxRecord.Key> hold() throws SQLException {
        boolean connected = broker.takesMessages();
        // An alarm ends for all instances at once, and the blocked bytes are then read first.
        boolean isBlocked = broker.status() instanceof BrokerStatus.Blocked;
        var held = new ArrayList<OutboxRecord.Held>();
        var subjects = new HashSet<String>();
        var told = new HashSet<String>();
        for (var failure : burst.failed())
            if (!isBlocked || !(failure.outcome() instanceof PublishOutcome.Unknown))
                PublishRetry.after(failure.row(), failure.outcome(), connected, settings.replyPatience())
                        .ifPresent(each -> {
                            if (told.add(each.reason())) tell(failure, each);
                            held.add(each);
                            var subject = failure.row().pending().subject();
                            if (subject != null) subjects.add(subject);
                        });
        for (var row : burst.behind())
            if (subjects.contains(requireNonNull(row.pending().subject()))) held.add(PublishRetry.behind(row));
        if (!behind.isEmpty()) holdBehind(behind, without(burst.done(), sent), held);
        if (!held.isEmpty()) records.hold(owner, held);
        return held.stream().map(OutboxRecord.Held::key).toList();
    }

    /** Leaves out subjects with a row that is read again: a held row comes first when it is due, and would overtake it. */
    private static void holdBehind(
            List<OutboxRecord> behind, List<OutboxRecord> unpublished, List<OutboxRecord.Held> held) {
        var keys = new HashSet<OutboxRecord.Key>();
        for (var each : held) keys.add(each.key());
        var readAgain = new HashSet<String>();
        for (var row : unpublished) {
            var subject = row.pending().subject();
            if (subject != null && !keys.contains(row.key())) readAgain.add(subject);
        }
        for (var row : behind)
            if (!readAgain.contains(requireNonNull(row.pending().subject()))) held.add(PublishRetry.behind(row));
    }
}
