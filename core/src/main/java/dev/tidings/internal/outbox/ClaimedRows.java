package dev.tidings.internal.outbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.RelaySettings;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.store.OutboxRecord;
import dev.tidings.spi.store.OutboxRecords;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes the rows of a claim, and records the outcome of each. For the relay's thread. */
final class ClaimedRows {

    private static final Logger log = LoggerFactory.getLogger(Relay.class);

    private final OutboxRecords records;
    private final Broker broker;
    private final Leases leases;
    private final String owner;
    private final Duration replyPatience;
    private final Environment environment;

    ClaimedRows(OutboxRecords records, Broker broker, Leases leases, RelaySettings settings, Environment environment) {
        this.records = records;
        this.broker = broker;
        this.leases = leases;
        this.owner = leases.owner();
        this.replyPatience = settings.replyPatience();
        this.environment = environment;
    }

    /**
     * Publishes rows. Each is then removed, held in the database, or read again. Returns whether any was removed or
     * held.
     */
    boolean publish(List<OutboxRecord> rows) throws SQLException, InterruptedException {
        var epochs = epochs();
        var left = new LinkedHashSet<OutboxRecord.Key>();
        for (var row : rows) left.add(row.key());
        try {
            var behind = PublishRetry.behindOthers(rows);
            var burst = new PublishBatch(broker, leases, epochs, environment);
            var sent = behind.isEmpty() ? rows : without(behind, rows);
            burst.send(sent);
            remove(burst.done(), epochs);
            for (var row : burst.done()) left.remove(row.key());
            for (var key : hold(burst, sent, behind)) left.remove(key);
            return left.size() < rows.size();
        } finally {
            for (var key : left) {
                var cursor = leases.cursor(key.lane(), requireNonNull(epochs.get(key.lane())));
                if (cursor != null) cursor.again(key.id());
            }
        }
    }

    private static List<OutboxRecord> without(List<OutboxRecord> some, List<OutboxRecord> rows) {
        var keys = new HashSet<OutboxRecord.Key>();
        for (var row : some) keys.add(row.key());
        return rows.stream().filter(row -> !keys.contains(row.key())).toList();
    }

    private Map<Integer, Long> epochs() {
        var epochs = new HashMap<Integer, Long>();
        for (var cursor : leases.cursors()) epochs.put(cursor.lane(), cursor.epoch());
        return epochs;
    }

    private void remove(List<OutboxRecord> rows, Map<Integer, Long> epochs) throws SQLException {
        if (rows.isEmpty()) return;
        var settled = new ArrayList<OutboxRecords.Settled>(rows.size());
        for (var row : rows) settled.add(new OutboxRecords.Settled(row, requireNonNull(epochs.get(row.lane()))));
        int removed = records.remove(owner, settled);
        if (removed < rows.size())
            log.warn(
                    "lost lanes while publishing, owner={} published={} possibleDuplicates={}",
                    owner,
                    rows.size(),
                    rows.size() - removed);
    }

    private static void tell(OutboxRecord row, OutboxRecord.Held held) {
        switch (held.until()) {
            case OutboxRecord.Wait.For(var delay) ->
                log.warn(
                        "cannot publish {} yet; it or a similar message is retried within a minute: {}",
                        row,
                        held.reason());
            case OutboxRecord.Wait.ForAPerson() ->
                log.error("cannot publish {}; it stays in the outbox for a person: {}", row, held.reason());
            case OutboxRecord.Wait.Behind() -> {} // logged for the row before it
        }
    }

    private List<OutboxRecord.Key> hold(PublishBatch burst, List<OutboxRecord> sent, List<OutboxRecord> behind)
            throws SQLException {
        boolean connected = broker.takesMessages();
        var held = new ArrayList<OutboxRecord.Held>();
        var subjects = new HashSet<String>();
        var told = new HashSet<String>();
        for (var failure : burst.failed())
            PublishRetry.after(failure.row(), failure.outcome(), connected, replyPatience)
                    .ifPresent(each -> {
                        if (told.add(each.reason())) tell(failure.row(), each);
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
