package dev.tidings.operations.find;

import dev.tidings.operations.Service;
import dev.tidings.operations.find.ScannedTable.Content;
import dev.tidings.operations.story.Trace;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The progress of a search in one place of one service. Not thread-safe. */
final class Scan {

    /** The position before the look-up and the first row. */
    static final String START = "start";

    /**
     * Finds by bisection the id from which all failed messages came too late to be old enough. Ids rise with came_at,
     * and one second covers the writers that overtake each other.
     */
    private static final String FIRST_TOO_YOUNG = """
        with recursive bounds (low, high) as (
            select 0::bigint, ?::bigint
            union all
            select case when is_young then low else middle end, case when is_young then middle else high end
              from bounds, lateral (select (low + high) / 2 as middle) m,
                   lateral (select (select came_at > now() - (?::bigint - 1000) * interval '1 ms' from {schema}.unhandled
                                     where id >= middle order by id limit 1) as is_young offset 0) y
             where high - low > 1)
        select min(high) from bounds""";

    final Service service;
    final Place place;
    private final Search.Query query;
    private final Set<Object> seen = new HashSet<>();
    private final List<Hit> hits = new ArrayList<>();
    private final List<Hit> withStory = new ArrayList<>();
    private String position;
    private @Nullable Instant reached;
    private long rows;
    private boolean isDone;
    private boolean hasFailed;
    private boolean hasMoreIds;
    private boolean hasRows;

    Scan(Service service, Place place, Search.Query query, String position) {
        if (!position.equals(START)
                && ScannedTable.of(place)
                        .filter(table -> position.matches(table.order().syntax()))
                        .isEmpty()) throw new IllegalArgumentException(Search.WRONG_POSITION);
        this.service = service;
        this.place = place;
        this.query = query;
        this.position = position;
    }

    /** A search that continues repeats the look-up, in order to leave out the hits that it has shown. */
    void lookUp(Service bound) throws SQLException {
        var table = ScannedTable.of(place).orElse(null);
        isDone = table != null && table.isEmpty(bound);
        if (isDone) return;
        hasRows = true;
        var found = Lookup.in(bound, place, query);
        for (var hit : found.hits()) {
            seen.add(hit.identity());
            if (!position.equals(START)) continue;
            hits.add(hit);
            if (place != Place.FAILED || hit.match().field() != Hit.Field.SUBJECT) noteStory(hit);
        }
        isDone = table == null;
        hasMoreIds = isDone && found.hasMore();
    }

    void readSlice(Service bound) throws SQLException {
        var table = ScannedTable.of(place).orElseThrow();
        var arguments = new ArrayList<String>();
        if (!position.equals(START)) arguments.addAll(List.of(position.split("_", -1)));
        arguments.add(query.text().roughPattern());
        var contents = table.contentsFor(query).stream().map(Content::field).toList();
        long before = rows;
        if (bound.query(
                        table.slice(query, position.equals(START)),
                        row -> take(row, contents, before),
                        arguments.toArray())
                .isEmpty()) isDone = true;
        var age = query.ages().olderThan();
        if (before == 0 && isOpen() && place == Place.FAILED && age != null)
            position = bound.query(FIRST_TOO_YOUNG, row -> row.getString(1), position, age.toMillis())
                    .getFirst();
    }

    /** Returns false if the result has no room for the row. */
    private boolean take(ResultSet row, List<Hit.Field> contents, long before) throws SQLException {
        if (isFull()) return false;
        rows = before + row.getLong("n");
        position = row.getString("position");
        isDone = row.getBoolean("is_end");
        var since = row.getObject("since", OffsetDateTime.class);
        reached = since == null ? null : since.toInstant();
        var hit = row.getBoolean("is_in_time") ? Hit.of(service.name(), place, row, query.text(), contents) : null;
        if (hit == null) return true;
        if (seen.add(hit.identity())) hits.add(hit);
        if (query.after() == null && rows <= Trace.WINDOW) noteStory(hit);
        return true;
    }

    /** A story leaves out discarded messages. */
    private void noteStory(Hit hit) {
        if (hit.match().isWhole() && !"DISCARDED".equals(hit.state())) withStory.add(hit);
    }

    /** It leaves its start even if the look-up has filled the result, so that a continued search shows other hits. */
    private boolean isFull() {
        return hits.size() >= Search.MOST_HITS && rows > 0;
    }

    boolean hasRows() {
        return hasRows;
    }

    boolean isOpen() {
        return !isDone && !hasFailed && !isFull();
    }

    void fail() {
        hasFailed = true;
    }

    List<Hit> hits() {
        return hits;
    }

    /** Returns the hits whose whole id the quick search for a story finds, too. */
    List<Hit> withStory() {
        return withStory;
    }

    Optional<Found.Stop> stop() {
        if (isDone && !hasMoreIds) return Optional.empty();
        var why = Found.Why.TIME;
        if (hasMoreIds) why = Found.Why.AMBIGUOUS;
        else if (hasFailed) why = Found.Why.NO_ANSWER;
        else if (isFull()) why = Found.Why.FULL;
        return Optional.of(new Found.Stop(service.name(), place, why, rows, reached, position));
    }
}
