package dev.tidings.operations.activity;

import static java.util.Comparator.comparing;

import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.text.StorableText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The actions of people on several services, the newest first. */
public final class AuditTrail {

    /** The rows of each service that one page searches at most. */
    public static final int SEARCHED = 10_000;

    /** Walks one index. The last row that the search may look at is returned too, to tell where it stopped. */
    private static final String PAGE = """
        select * from (
            select *, row_number() over (order by at desc, id desc) = {searched} as is_last, {matches} as matches
              from (select * from {schema}.operator_audit where (at, id) < (?::timestamptz, ?) {indexed}
                     order by at desc, id desc limit {searched}) searched) judged
         where matches or is_last order by at desc, id desc limit ?""".replace("{searched}", String.valueOf(SEARCHED));

    private static final Comparator<Place> NEWEST_FIRST = comparing(Place::at)
            .thenComparing(Place::service)
            .thenComparingLong(Place::id)
            .reversed();

    private AuditTrail() {}

    /** @param job the bulk job that the action ran, cancelled or continued */
    public record Entry(
            Place place,
            Action action,
            long count,
            @Nullable UUID job) {}

    /** The position of a row among those of all services. */
    public record Place(Instant at, String service, long id) {

        /** @throws IllegalArgumentException if the text is not from {@link #cursor} */
        public static Place of(String cursor) {
            var parts = cursor.split("~", 3);
            try {
                var at = Instant.parse(parts[0]);
                if (parts.length == 3
                        && at.isAfter(Instant.EPOCH)
                        && at.isBefore(Instant.parse("9999-01-01T00:00:00Z")))
                    return new Place(at, parts[2], Long.parseLong(parts[1]));
            } catch (DateTimeException | NumberFormatException e) {
                // refused below
            }
            throw new IllegalArgumentException("The position of the page is not valid. Begin with the first page.");
        }

        public String cursor() {
            return at + "~" + id + "~" + service;
        }
    }

    /** Conditions; null is none. {@code about} is a part of the text, in any case; the others are whole. */
    public record Filter(
            @Nullable String who,
            @Nullable String what,
            @Nullable String about,
            @Nullable UUID job,
            @Nullable Duration olderThan,
            @Nullable Duration youngerThan) {

        public static final Filter ALL = new Filter(null, null, null, null);

        public Filter(@Nullable String who, @Nullable String what, @Nullable String about, @Nullable UUID job) {
            this(who, what, about, job, null, null);
        }
    }

    /**
     * @param next where the next page begins; null after the last
     * @param isCutShort whether the page is not full only because the search has reached its limit
     */
    public record Page(List<Entry> entries, @Nullable Place next, boolean isCutShort) {}

    /** @param isLast whether the search of its service has stopped at this row */
    public record Row(Entry entry, boolean matches, boolean isLast) {}

    /** Makes one page of the {@link #rows} of several services. */
    public static Page merge(List<List<Row>> ofServices, int limit) {
        var rows = new ArrayList<Row>();
        ofServices.forEach(rows::addAll);
        rows.sort(comparing(row -> row.entry().place(), NEWEST_FIRST));
        var entries = new ArrayList<Entry>();
        for (var row : rows) {
            if (entries.size() == limit)
                return new Page(entries, entries.getLast().place(), false);
            if (row.matches()) entries.add(row.entry());
            // Older rows of other services must wait, because this service may have matches before them.
            if (row.isLast()) return new Page(entries, row.entry().place(), entries.size() < limit);
        }
        return new Page(entries, null, false);
    }

    /** Returns the share of one service in a page of {@code limit} entries. */
    public static List<Row> rows(Service service, Filter filter, @Nullable Place after, int limit) throws SQLException {
        var matches = new StringBuilder("true");
        var indexed = new StringBuilder();
        var ofMatches = new ArrayList<Object>();
        var ofIndex = new ArrayList<Object>();
        record Condition(String sql, @Nullable Object value, boolean hasIndex) {}
        for (var condition : List.of(
                new Condition("job = ?", filter.job(), true),
                new Condition("who = ?", filter.who(), true),
                new Condition("what = ?", filter.what(), true),
                new Condition("strpos(lower(about), lower(?)) > 0", filter.about(), false))) {
            var value = condition.value();
            if (value == null) continue;
            boolean leads = condition.hasIndex() && ofIndex.isEmpty();
            (leads ? indexed : matches).append(" and ").append(condition.sql());
            (leads ? ofIndex : ofMatches).add(value instanceof String text ? StorableText.escaped(text) : value);
        }
        for (var condition : List.of(
                new Condition("at <=", filter.olderThan(), true), new Condition("at >", filter.youngerThan(), true))) {
            if (!(condition.value() instanceof Duration age)) continue;
            indexed.append(" and ").append(condition.sql()).append(" now() - ? * interval '1 ms'");
            ofIndex.add(age.toMillis());
        }
        var arguments = new ArrayList<>(ofMatches);
        arguments.add(after == null ? "infinity" : after.at());
        arguments.add(after == null ? 0 : idBound(service, after));
        arguments.addAll(ofIndex);
        arguments.add(limit + 1);
        var sql = PAGE.replace("{matches}", matches).replace("{indexed}", indexed);
        return service.query(sql, row -> read(service, row), arguments.toArray());
    }

    /** At the same time, the order of the services decides. */
    private static long idBound(Service service, Place after) {
        int order = service.name().compareTo(after.service());
        return order == 0 ? after.id() : order < 0 ? Long.MAX_VALUE : Long.MIN_VALUE;
    }

    private static Row read(Service service, ResultSet row) throws SQLException {
        var place = new Place(row.getObject("at", OffsetDateTime.class).toInstant(), service.name(), row.getLong("id"));
        var action =
                new Action(row.getString("who"), row.getString("what"), row.getString("about"), row.getString("why"));
        return new Row(
                new Entry(place, action, row.getLong("count"), row.getObject("job", UUID.class)),
                row.getBoolean("matches"),
                row.getBoolean("is_last"));
    }
}
