package dev.tidings.internal.healing;

import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ArchiveRecords.History;
import dev.tidings.internal.store.ArchiveRecords.Line;
import dev.tidings.internal.store.ArchiveRecords.Row;
import dev.tidings.internal.store.ArchiveRecords.View;
import dev.tidings.internal.store.ArchiveSettings;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the answer to one ask in the archive. It decides which messages a queue is owed. */
final class Inquiry {

    private static final int ENOUGH_ENTRIES = 500;
    private static final int MOST_BYTES = 400_000;

    /** The pages that one list reads, if few of their messages are owed. */
    private static final int PAGES_OF_LIST = 20;

    /** The pages that a count reads, and the search for later messages of a subject. */
    private static final int PAGES_OF_SEARCH = 100;

    private static final int MOST_LATER = 2_000;

    /** A position in the future shows that the clock has stepped back. The list then starts so much earlier. */
    private static final Duration AFTER_CLOCK_STEP = Duration.ofHours(1);

    private final Ask ask;
    private final View view;
    private final Instant askedAt;
    private final Parts parts;
    private final Map<String, Instant> asked;
    private final List<History> types;
    private final List<Debt> debts = new ArrayList<>();
    private @Nullable List<String> patternsBeside;

    record Parts(ArchiveRecords records, ArchiveSettings settings, MessageTypes types) {}

    /**
     * What one binding is owed.
     *
     * @param history the types of which it also gets the events from before its start
     * @param highest the highest position from which it has ever asked
     */
    private record Debt(
            Ask.Claim claim, Instant since, Instant eventsSince, Set<String> history, Instant from, Instant highest) {}

    Inquiry(Ask ask, View view, Instant askedAt, Parts parts) {
        this.ask = ask;
        this.view = view;
        this.askedAt = askedAt;
        this.parts = parts;
        this.asked = ask.positions().getOrDefault(view.id(), Map.of());
        this.types =
                view.types().stream().filter(each -> each.isOf(ask.source())).toList();
    }

    Answer answer(Instant now) {
        var reached = new TreeMap<>(asked);
        reached.values().removeIf(now::isBefore);
        var highest = parts.records().note(ask.source(), reached);
        for (var claim : ask.claims())
            debts.add(debtOf(claim, highest.getOrDefault(claim.pattern(), Instant.EPOCH), now));
        var from = new TreeMap<String, Instant>();
        for (var each : debts) from.put(each.claim().pattern(), each.from());
        var rows = new ArrayList<Row>();
        var until = read(Collections.min(from.values()), view.until(), PAGES_OF_LIST, this::isOwed, row -> {
            rows.add(row);
            return rows.size() < ENOUGH_ENTRIES;
        });
        var entries = rows.stream().map(this::entryOf).toList();
        var wanted = wantedOf(rows);
        return new Answer(
                ask.source(),
                ask.version(),
                asked,
                new Answer.Origin(view.id(), view.publishers(), now, ask.clock().leadOf(view.id()), begins()),
                new Answer.Listing(from, until, until.isBefore(view.until()), entries, skipped()),
                pastAfter(until),
                bodiesOf(wanted),
                laterThan(wanted));
    }

    private Debt debtOf(Ask.Claim claim, Instant highest, Instant now) {
        var shift = ask.clock().shiftTo(view.id(), askedAt);
        var since = claim.since().plus(shift).truncatedTo(ChronoUnit.MICROS);
        var history = new HashSet<String>();
        var eventsSince = claim.eventsSince().plus(shift).truncatedTo(ChronoUnit.MICROS);
        var from = Collections.min(List.of(since, eventsSince));
        for (var each : types) {
            boolean isHistory = claim.historyAfter() != null
                    && each.lostUntil() == null
                    && each.first().isAfter(claim.historyAfter().plus(shift))
                    && !parts.settings().withoutBodies().contains(each.type());
            if (isHistory) history.add(each.type());
            if ((isHistory || each.hasUnrouted()) && !each.first().isAfter(from))
                from = each.first().minus(1, ChronoUnit.MICROS);
        }
        from = asked.getOrDefault(claim.pattern(), from);
        if (from.isAfter(now)) from = now.minus(AFTER_CLOCK_STEP).truncatedTo(ChronoUnit.MICROS);
        return new Debt(claim, since, eventsSince, history, from, highest.isAfter(now) ? Instant.EPOCH : highest);
    }

    private boolean matches(Debt debt, Row row) {
        return ask.source().exchange().isEmpty()
                || debt.claim().pattern().equals(row.routingKey())
                || new KeyPattern(debt.claim().pattern()).matches(row.routingKey());
    }

    private boolean owes(Debt debt, Row row) {
        if (!row.key().position().isAfter(debt.from()) || !matches(debt, row)) return false;
        return row.createdAt().isAfter(debt.since())
                || row.key().lane() <= ArchiveRecords.Key.UNROUTED
                || (isEvent(row)
                        && (row.createdAt().isAfter(debt.eventsSince())
                                || debt.history().contains(row.message().type())))
                || (debt.history().contains(row.message().type()) && hasOnlyBeenWatched(debt, row));
    }

    /** A queue for a pattern makes the broker accept a command whose handler has never started. */
    private boolean hasOnlyBeenWatched(Debt debt, Row row) {
        var type = parts.types().named(row.message().type());
        if (type == null || !type.routingKey().equals(debt.claim().pattern())) return false;
        if (patternsBeside == null) patternsBeside = parts.records().patternsBeside(ask.source());
        var others = patternsBeside.stream()
                .filter(each -> new KeyPattern(each).matches(row.routingKey()))
                .toList();
        return !others.isEmpty() && !others.contains(type.routingKey()) && !others.contains(row.routingKey());
    }

    private boolean isOwed(Row row) {
        return debts.stream().anyMatch(each -> owes(each, row));
    }

    private boolean wasPassed(Row row) {
        return debts.stream()
                .anyMatch(each -> owes(each, row) && !row.key().position().isAfter(each.highest()));
    }

    /** A command from before a binding has gone to another queue. */
    private boolean isEvent(Row row) {
        var type = parts.types().named(row.message().type());
        return !row.mustRoute() || (type != null && type.kind() == MessageType.Kind.EVENT);
    }

    /**
     * Reads whole pages, and returns the position that it has reached.
     *
     * @param take returns whether a further page is wanted
     */
    private Instant read(Instant after, Instant until, int pages, Predicate<Row> which, Predicate<Row> take) {
        var position = after;
        boolean wantsMore = true;
        for (int page = 0; page < pages && wantsMore && position.isBefore(until); page++) {
            var next = parts.records().list(ask.source(), position, until);
            for (var row : next.rows()) if (which.test(row)) wantsMore = take.test(row);
            position = next.until();
        }
        return position.isAfter(until) ? until : position;
    }

    private long count(Instant after, Instant until, Predicate<Row> which) {
        var count = new AtomicLong();
        read(after, until, PAGES_OF_SEARCH, which, row -> count.incrementAndGet() > 0);
        return count.get();
    }

    private Answer.Entry entryOf(Row row) {
        return new Answer.Entry(
                row.message(),
                row.key().position(),
                row.createdAt(),
                wasPassed(row),
                row.key().lane() == ArchiveRecords.Key.UNROUTED_AND_OVERTAKEN,
                ask.keepsOrder() ? row.line() : null);
    }

    private Instant begins() {
        return types.stream()
                .map(History::lostUntil)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    /** Counts only at the first ask of a binding that would get history. */
    private long skipped() {
        var fresh = debts.stream()
                .filter(each -> each.claim().historyAfter() != null
                        && !asked.containsKey(each.claim().pattern())
                        && each.history().size() < types.size())
                .toList();
        if (fresh.isEmpty()) return 0;
        return count(
                Instant.EPOCH,
                fresh.getFirst().since(),
                row -> isEvent(row) && !isOwed(row) && fresh.stream().anyMatch(each -> matches(each, row)));
    }

    private Answer.Past pastAfter(Instant until) {
        var highest = Instant.EPOCH;
        var stepBack = Duration.ZERO;
        for (var each : debts) {
            if (!each.highest().isAfter(each.from())) continue;
            highest = Collections.max(List.of(highest, each.highest()));
            stepBack = Collections.max(List.of(stepBack, Duration.between(each.from(), each.highest())));
        }
        // A queue that wants bodies has no use for the count.
        return new Answer.Past(highest, stepBack, ask.wanted().isEmpty() ? count(until, highest, this::wasPassed) : 0);
    }

    private List<Row> wantedOf(List<Row> rows) {
        var ids = new HashSet<>(ask.wanted());
        var wanted = new ArrayList<Row>();
        long bytes = 0;
        for (var row : rows) {
            if (!ids.remove(row.message().id())) continue;
            bytes += row.bytes();
            if (bytes > MOST_BYTES && !wanted.isEmpty()) break;
            wanted.add(row);
        }
        return wanted;
    }

    private List<Answer.Body> bodiesOf(List<Row> wanted) {
        var contents = new HashMap<String, Answer.Content>();
        if (!wanted.isEmpty())
            for (var each : parts.records().bodiesOf(wanted))
                contents.put(each.properties().messageId(), Answer.Content.of(each));
        return wanted.stream()
                .map(row -> new Answer.Body(
                        row.message().id(),
                        row.routingKey(),
                        contents.get(row.message().id())))
                .toList();
    }

    /**
     * Only these can show that a message comes too late. The newest count most. A link holds the successors back, except
     * those that pass in the moment of a failover, so the search for them is short.
     */
    private List<Answer.Entry> laterThan(List<Row> wanted) {
        var lines = wanted.stream().map(Row::line).filter(Objects::nonNull).toList();
        if (!ask.keepsOrder() || lines.isEmpty()) return List.of();
        var subjects = lines.stream().map(Line::subject).collect(Collectors.toSet());
        boolean areLinked = lines.stream().allMatch(Line::isLinked);
        var later = new ArrayDeque<Answer.Entry>();
        read(
                wanted.getFirst().key().position(),
                askedAt.plus(ArchiveRecords.SETTLES),
                areLinked ? PAGES_OF_LIST : PAGES_OF_SEARCH,
                row -> row.line() != null && subjects.contains(row.line().subject()) && isOwed(row),
                row -> {
                    if (later.size() == MOST_LATER) later.removeFirst();
                    later.add(entryOf(row));
                    return !areLinked || later.size() < MOST_LATER / 2;
                });
        return List.copyOf(later);
    }
}
