package dev.tidings.operations.find;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.operations.AgeRange;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.operations.story.TraceSearch;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A search for any text over several services. It asks the indexes first. Then it reads the tables in slices, each table
 * in turn, until its time is up. It returns its connection after each turn of a service. Used once, by one thread.
 */
public final class Search {

    /** Leaves room for the last slice and the page within one second. */
    public static final Duration QUICK = Duration.ofMillis(500);

    /** A place of a service is read no further after so many hits. */
    static final int MOST_HITS = 20;

    static final String WRONG_POSITION = "The position is not one that a search has returned.";

    /** Look-ups and first slices may exceed the time by so much, so that a slow machine covers small tables. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private static final String TIMEOUTS =
            "select set_config('lock_timeout', '200ms', true), set_config('statement_timeout', '3s', true)";

    /** The states of a cancelled statement, and of a lock that was not granted. */
    private static final Set<String> TIMED_OUT = Set.of("57014", "55P03");

    private final Query query;
    private final BiConsumer<String, SQLException> failures;
    private final List<Scan> scans = new ArrayList<>();
    private final List<String> answering = new ArrayList<>();
    private final List<String> withoutHistory = new ArrayList<>();
    private final List<String> withArchive = new ArrayList<>();
    private final long began = System.nanoTime();

    /**
     * @param readsBodies whether the person may read bodies, headers, stack traces and the state of sagas
     * @param after the {@link Found#next()} of the search to continue; null for a new one
     * @param time after it, no further slice begins
     */
    public record Query(
            SearchText text,
            boolean readsBodies,
            AgeRange ages,
            @Nullable String after,
            Duration time) {}

    /**
     * @param failures gets the name of each service that cannot answer. The search continues with the others
     * @throws IllegalArgumentException if the query's position cannot be read
     */
    public Search(List<Service> services, Query query, BiConsumer<String, SQLException> failures) {
        this.query = query;
        this.failures = failures;
        var positions = positions(query.after());
        for (var service : services) {
            answering.add(service.name());
            for (var place : Place.values()) {
                var position = positions.isEmpty() ? Scan.START : positions.get(service.name() + ":" + place.word());
                if (position != null) scans.add(new Scan(service, place, query, position));
            }
        }
    }

    private static Map<String, String> positions(@Nullable String after) {
        var positions = new HashMap<String, String>();
        if (after == null) return positions;
        for (var each : after.split(",", -1)) {
            var parts = each.split(":", -1);
            if (parts.length != 3
                    || Stream.of(Place.values()).noneMatch(place -> place.word().equals(parts[1])))
                throw new IllegalArgumentException(WRONG_POSITION);
            positions.put(parts[0] + ":" + parts[1], parts[2]);
        }
        return positions;
    }

    /** @param endsAtId whether the caller needs nothing else once an index knows the text as a whole id */
    public Found run(boolean endsAtId) {
        var latest = query.time().plus(GRACE);
        round(latest, this::lookUp);
        if (endsAtId && found().isId()) return found();
        round(latest, Scan::readSlice);
        while (isWithin(query.time()) && scans.stream().anyMatch(Scan::isOpen)) round(query.time(), Scan::readSlice);
        return found();
    }

    private void lookUp(Scan scan, Service bound) throws SQLException {
        scan.lookUp(bound);
        if (scan.place == Place.HISTORY && !TraceSearch.hasHistory(bound)) withoutHistory.add(bound.name());
        if (scan.place == Place.ARCHIVE && scan.hasRows()) withArchive.add(bound.name());
    }

    private interface Step {
        void of(Scan scan, Service bound) throws SQLException;
    }

    private void round(Duration limit, Step step) {
        for (var service : List.copyOf(answering)) {
            var waiting = new ArrayDeque<Scan>();
            for (var scan : scans) if (scan.isOpen() && scan.service.name().equals(service)) waiting.add(scan);
            try {
                while (!waiting.isEmpty() && isWithin(limit)) untilTimeout(waiting, limit, step);
            } catch (SQLException e) {
                giveUp(service, e);
            }
        }
    }

    /** The steps of a service share a transaction. A timeout ends it, but fails only the step that has met it. */
    private void untilTimeout(ArrayDeque<Scan> waiting, Duration limit, Step step) throws SQLException {
        try {
            ByIndex.read(waiting.getFirst().service, bound -> {
                bound.query(TIMEOUTS, row -> true);
                while (!waiting.isEmpty() && isWithin(limit)) {
                    step.of(waiting.getFirst(), bound);
                    waiting.removeFirst();
                }
                return true;
            });
        } catch (SQLException e) {
            if (waiting.isEmpty() || !TIMED_OUT.contains(String.valueOf(e.getSQLState()))) throw e;
            waiting.removeFirst().fail();
        }
    }

    private void giveUp(String service, SQLException failure) {
        for (var each : scans) if (each.service.name().equals(service)) each.fail();
        answering.remove(service);
        failures.accept(service, failure);
    }

    private boolean isWithin(Duration limit) {
        return System.nanoTime() - began < limit.toNanos();
    }

    private Found found() {
        var seen = new HashSet<Object>();
        var hits = scans.stream()
                .flatMap(scan -> scan.hits().stream())
                .filter(hit -> seen.add(hit.identity()))
                .sorted(Comparator.comparing((Hit hit) -> !hit.match().isWhole())
                        .thenComparing(Hit::place)
                        .thenComparing(hit -> requireNonNullElse(hit.at(), Instant.EPOCH), Comparator.reverseOrder()))
                .toList();
        var story = scans.stream()
                .flatMap(scan -> scan.withStory().stream())
                .map(Hit::match)
                .min(Comparator.comparing((Hit.Match match) ->
                                !match.excerpt().equals(query.text().toString()))
                        .thenComparing(Hit.Match::field));
        return new Found(
                hits,
                story.orElse(null),
                scans.stream().flatMap(scan -> scan.stop().stream()).toList(),
                new Coverage(query, List.copyOf(answering), List.copyOf(withoutHistory), List.copyOf(withArchive)));
    }
}
