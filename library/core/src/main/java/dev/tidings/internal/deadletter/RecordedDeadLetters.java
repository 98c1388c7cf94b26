package dev.tidings.internal.deadletter;

import static dev.tidings.spi.DatabaseOutage.ask;
import static java.util.Objects.requireNonNull;

import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.DeadLetterGroup;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.personal.CorrectedBody;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.store.DeadLetterRecords;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Lists, replays and discards the dead letters of a store, in short transactions. Thread-safe. */
public final class RecordedDeadLetters implements DeadLetters {

    public static final int DISCARDS_IN_ONE = 500;

    private final DeadLetterRecords records;
    private final Function<CorrectedBody, byte[]> toStore;

    private RecordedDeadLetters(DeadLetterRecords records, Function<CorrectedBody, byte[]> toStore) {
        this.records = records;
        this.toStore = toStore;
    }

    public static RecordedDeadLetters of(DeadLetterRecords records) {
        return new RecordedDeadLetters(requireNonNull(records, "records"), CorrectedBody::requireEncrypted);
    }

    /** Returns dead letters that encrypt the personal data in a corrected body, instead of refusing it. */
    public static DeadLetters encrypting(DeadLetters letters, KeyedFormat format) {
        return letters instanceof RecordedDeadLetters recorded
                ? new RecordedDeadLetters(recorded.records, format::encrypted)
                : letters;
    }

    /** Returns the single steps behind a store's dead letters, for a caller that keeps the progress itself. */
    public static DeadLetterRecords recordsOf(DeadLetters letters) {
        return ((RecordedDeadLetters) letters).records;
    }

    @Override
    public List<DeadLetter> list(UnhandledFilter filter, long after, int limit) {
        return ask(() -> records.list(filter, false, after, limit));
    }

    @Override
    public List<DeadLetter> discarded(UnhandledFilter filter, long after, int limit) {
        return ask(() -> records.list(filter, true, after, limit));
    }

    @Override
    public Optional<DeadLetter.Content> find(long id) {
        return ask(() -> records.find(id));
    }

    @Override
    public List<DeadLetterGroup> groups(UnhandledFilter filter) {
        return ask(() -> records.groups(filter));
    }

    @Override
    public long count(UnhandledFilter filter) {
        return groups(filter).stream().mapToLong(DeadLetterGroup::count).sum();
    }

    @Override
    public boolean replay(long id) {
        return ask(() -> records.replay(id, null, UUID.randomUUID()));
    }

    @Override
    public boolean replay(long id, byte[] body) {
        var letter = find(id);
        if (letter.isEmpty()) return false;
        var stored = toStore.apply(new CorrectedBody(letter.get().body(), body));
        return ask(() -> records.replay(id, stored, UUID.randomUUID()));
    }

    @Override
    public Replayed replay(UnhandledFilter filter, ReplayPace pace) throws InterruptedException {
        var run = UUID.randomUUID();
        var asOf = ask(records::now);
        long began = System.nanoTime();
        long replayed = 0;
        long failed = 0;
        for (Long after = 0L; after != null; ) {
            long last = after;
            var moved = ask(() -> records.replay(filter, asOf, run, last, step(pace)));
            replayed += moved.count();
            after = moved.last();
            failed = ask(() -> records.failedAgain(run));
            if (after != null && isTooMuch(failed, replayed, pace)) return new Replayed(replayed, failed, true);
            if (after != null) keepPace(began, replayed, pace);
        }
        return new Replayed(replayed, failed, false);
    }

    /**
     * Returns how many messages one step replays. There are ten steps a second, and short transactions allow 500
     * messages at most.
     */
    public static int step(ReplayPace pace) {
        return Math.clamp(pace.perSecond() / 10, 1, 500);
    }

    public static boolean isTooMuch(long failed, long replayed, ReplayPace pace) {
        return failed > pace.stopAbove() * replayed;
    }

    private static void keepPace(long began, long replayed, ReplayPace pace) throws InterruptedException {
        long due = began + replayed * TimeUnit.SECONDS.toNanos(1) / pace.perSecond();
        TimeUnit.NANOSECONDS.sleep(Math.max(0, due - System.nanoTime()));
    }

    @Override
    public long discard(UnhandledFilter filter, String reason) {
        if (reason.isBlank()) throw new IllegalArgumentException("a discard needs a reason");
        var asOf = ask(records::now);
        long discarded = 0;
        for (Long after = 0L; after != null; ) {
            long last = after;
            var moved = ask(() -> records.discard(filter, asOf, reason, last, DISCARDS_IN_ONE));
            discarded += moved.count();
            after = moved.last();
        }
        return discarded;
    }
}
