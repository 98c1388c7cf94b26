package dev.tidings.internal.cursor;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a queue is owed, and how far it has got it (ADR 57). Its times are those of the queue's database. The names of
 * the components are a stored format.
 */
public record QueueCursors(Role role, List<Start> starts, List<Cursor> cursors, Past past, Consent consent) {

    /** The beginning of the reason with which a queue pauses itself. */
    public static final String REPEATS = "its handlers may repeat work";

    /** After a start on a database that may be another one, stored work waits so long for the answers. */
    public static final Duration AWAITS_ANSWERS = Duration.ofMinutes(1);

    /** A cursor without an answer for this time has a publisher or a queue that does not run. */
    public static final Duration SILENCE = Duration.ofSeconds(35);

    /** An answer lists the messages that are so old. */
    private static final Duration LISTED_WITHIN = Duration.ofSeconds(14);

    /** An archive that is silent for so long has been replaced, if another one answers for its publishers. */
    private static final Duration REPLACED_AFTER = Duration.ofMinutes(10);

    public QueueCursors {
        starts = List.copyOf(starts);
        cursors = List.copyOf(cursors);
    }

    /**
     * @param saga the saga whose timers wait for this queue
     * @param whyNot why the queue does not heal; empty if it does
     */
    public record Role(String queue, @Nullable String saga, String whyNot) {}

    /**
     * @param wasCreated false if Tidings has taken the queue over
     * @param vanishedAt when the broker last lacked the queue
     * @param hasRandomIds whether a handler has published without stable ids
     * @param server the server of the database at the last look
     * @param arrivedAt when an instance last started on another server
     * @param returnedAt when the service last started after a time in which the former program may have read the queue
     */
    public record Past(
            Instant recordedAt,
            boolean wasCreated,
            @Nullable Instant vanishedAt,
            boolean hasRandomIds,
            String server,
            Instant arrivedAt,
            @Nullable Instant returnedAt) {}

    /**
     * A person's last repair or seek. Messages that the queue had passed before then need no further consent.
     *
     * @param runsAgain whether their handlers have run before
     */
    public record Consent(Instant at, boolean runsAgain) {

        public static final Consent NONE = new Consent(Instant.EPOCH, false);
    }

    public String queue() {
        return role.queue();
    }

    public boolean heals() {
        return role.whyNot().isEmpty();
    }

    public @Nullable Start startOf(String name) {
        return starts.stream()
                .filter(each -> each.name().equals(name))
                .findAny()
                .orElse(null);
    }

    public @Nullable Cursor cursorInto(UUID archive, String exchange) {
        return cursors.stream()
                .filter(each ->
                        each.archive().equals(archive) && each.exchange().equals(exchange))
                .findAny()
                .orElse(null);
    }

    public long missing() {
        return bound().mapToLong(Cursor::missing).sum();
    }

    /** Returns the number of messages that wait for a person's consent. */
    public long lacking() {
        return bound().mapToLong(each -> each.heard().lacking()).sum();
    }

    /** Returns the cursors without the positions of removed bindings. Those stay only for a queue that continues them. */
    public Stream<Cursor> bound() {
        return withStarts(starts.stream().filter(each -> !each.isUnbound()).toList()).cursors().stream();
    }

    /** Returns whether a known publisher has not yet listed all that it has sent before the start on this server. */
    public boolean awaitsAnswers(Instant now) {
        var arrivedAt = past.arrivedAt();
        if (now.isAfter(arrivedAt.plus(AWAITS_ANSWERS))) return false;
        return bound().anyMatch(each -> each.heard().at().isBefore(arrivedAt.plus(LISTED_WITHIN)));
    }

    /** Returns until when the timers of the queue's saga must wait, so that no timeout overtakes a lost reply. */
    public Instant holdsTimersUntil(Instant now) {
        var until = awaitsAnswers(now) ? past.arrivedAt().plus(AWAITS_ANSWERS) : Instant.EPOCH;
        for (var each : cursors)
            if (each.heard().isBehind() || each.heard().lacking() > 0)
                until = Collections.max(List.of(until, each.heard().at().plus(SILENCE)));
        return until;
    }

    /** Returns this state with other starts. It drops the positions of those that wait for another program. */
    public QueueCursors withStarts(List<Start> others) {
        var kept = new ArrayList<Cursor>();
        for (var cursor : cursors) {
            var positions = new TreeMap<>(cursor.positions());
            positions
                    .keySet()
                    .removeIf(pattern -> others.stream()
                            .noneMatch(start ->
                                    start.name().equals(cursor.exchange() + " " + pattern) && start.since() != null));
            if (!positions.isEmpty()) kept.add(cursor.at(positions));
        }
        return new QueueCursors(role, others, kept, past, consent);
    }

    public QueueCursors with(Cursor changed) {
        var all = new ArrayList<>(cursors);
        int index = all.indexOf(cursorInto(changed.archive(), changed.exchange()));
        if (index < 0) all.add(changed);
        else all.set(index, changed);
        all.removeIf(each -> each.exchange().equals(changed.exchange())
                && changed.publishers().containsAll(each.publishers())
                && each.heard()
                        .at()
                        .plus(REPLACED_AFTER)
                        .isBefore(changed.heard().at()));
        return new QueueCursors(role, starts, all, past, consent);
    }

    /** Returns this state after a person's decision. No cursor is beyond the given time then. */
    public QueueCursors with(Consent given, Instant latest) {
        var lowered = cursors.stream().map(each -> each.acceptedAt(latest)).toList();
        return new QueueCursors(role, starts, lowered, past, given);
    }
}
