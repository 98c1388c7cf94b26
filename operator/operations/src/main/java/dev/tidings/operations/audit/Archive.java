package dev.tidings.operations.audit;

import dev.tidings.internal.run.RunMark;
import dev.tidings.internal.text.OrderKey;
import dev.tidings.operations.Action;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The archive of one service at one moment. Its queries read pages, so none takes long. */
public final class Archive {

    static final int PAGE = 2_000;
    static final int MOST_FOUND = 100;

    private static final String STATE =
            "select sources, %s, %s, now() as now, now() - retention as cutoff from {schema}.archive_state"
                    .formatted(Periods.sql("archived"), Periods.sql("stable"));

    private static final String MAY_READ = "select where has_table_privilege(to_regclass('{schema}.' || ?), 'select')";

    private static final String COLUMNS =
            """
        %s, lane, id, %s, is_promised, exchange, routing_key, type,
        must_route and type <> all(array(select type from {schema}.service_publication where kind = 'event')),
        source, message_id, %s, subject, coalesce(octet_length(body), -1)""".formatted(EpochMicros.sql("created_at"), EpochMicros.sql("sent_at"), EpochMicros.sql("time"));

    private static final String NEXT = """
        select %s from {schema}.archive where (created_at, lane, id) > (?, ?::smallint, ?) and created_at <= ?
         order by created_at, lane, id limit ?""".formatted(COLUMNS);

    /** Only the ids have an index. */
    private static final String FIND = """
        select %s from {schema}.archive
         where ctid = any(array(
                   select ctid from {schema}.archive where message_id = any(?::text[])
                   union all
                   (select ctid from (select ctid, subject, correlation_id from {schema}.archive order by created_at desc limit ?) a
                     where subject = any(?::text[]) or correlation_id = any(?::text[]) limit %s)))""".formatted(COLUMNS, MOST_FOUND);

    private static final String MORE = "select from {schema}.archive order by created_at desc offset ? limit 1";

    /**
     * Selects the ids of which the service lacks the copy of this time, with a later copy if it has one. One statement,
     * because a row moves from the outbox to the archive. It reads the outbox only if it must. A message without a time
     * matches any copy. A peer may have rounded a time to milliseconds or to seconds.
     */
    private static final String UNKNOWN = """
        with absent as materialized (
            select k.id from unnest(?::text[], ?::bigint[]) k (id, micros)
             where (select true from {schema}.archive a
                     where a.message_id = k.id
                       and (a.time = timestamptz 'epoch' + k.micros * interval '1 microsecond' or k.micros = 0
                            or k.micros %% 1000 = 0 and abs(extract(epoch from a.time) * 1e6 - k.micros)
                                                        < case when k.micros %% 1000000 = 0 then 1e6 else 1e3 end)
                     limit 1) is null)
        select u.id, later.*
          from (select id from absent except select message_id from {schema}.outbox where exists (select from absent)) u
          left join lateral (select type, subject, %s from {schema}.archive where message_id = u.id limit 1) later on true""".formatted(markIn("coalesce(headers::text, '')"));

    private static final String BLANK = """
        update {schema}.archive set body = null
         where created_at between ? and ? and subject = ? and body is not null""";

    private final Service service;
    private final List<String> sources;
    private final Periods archived;
    private final Periods stable;
    private final Instant now;
    private final Instant cutoff;
    private Places places = Places.NONE;

    /** A copy of a message that its work has published again. */
    record Repetition(
            String type, @Nullable String subject, @Nullable RunMark mark) {}

    private Archive(Service service, ResultSet state) throws SQLException {
        this.service = service;
        this.sources = List.of((String[]) state.getArray(1).getArray());
        this.archived = Periods.read(state, 2);
        this.stable = Periods.read(state, 3);
        this.now = timeIn(state, 4);
        this.cutoff = timeIn(state, 5);
    }

    /** Returns empty if the service keeps no archive. */
    public static Optional<Archive> of(Service service) throws SQLException {
        var archive =
                service.query(STATE, row -> new Archive(service, row)).stream().findFirst();
        if (archive.isPresent()) archive.get().places = Places.of(service);
        return archive;
    }

    public static boolean mayRead(Service service, String table) throws SQLException {
        return !service.query(MAY_READ, row -> true, table).isEmpty();
    }

    /** Returns the expression for the mark of a stored message, which is in its headers or in its body. */
    static String markIn(String headers) {
        return "substring(" + headers + " || coalesce(encode(substring(body for 1000000), 'escape'), '') from '"
                + RunMark.EXTENSION + "\\W{1,8}([0-9a-f]{" + RunMark.LENGTH + "})')";
    }

    static Instant timeIn(ResultSet row, int column) throws SQLException {
        return row.getObject(column, OffsetDateTime.class).toInstant();
    }

    Service service() {
        return service;
    }

    List<String> sources() {
        return sources;
    }

    Places places() {
        return places;
    }

    Periods archived() {
        return archived;
    }

    Periods stable() {
        return stable;
    }

    Instant now() {
        return now;
    }

    /** Returns the time of the first messages that it should have. */
    Instant start() {
        return archived.bounds().isEmpty()
                ? now
                : Collections.max(List.of(archived.bounds().getFirst(), cutoff));
    }

    /** Returns whether the retention may delete a message of this time while an audit runs. */
    boolean isExpiring(Instant time) {
        return time.isBefore(cutoff.plus(Duration.ofHours(1)));
    }

    /** Returns the next messages; none at the end. */
    List<Archived> after(Archived.Key last) throws SQLException {
        if (Thread.currentThread().isInterrupted()) throw new SQLException("interrupted", "57014");
        return ByIndex.read(
                service, bound -> bound.query(NEXT, this::read, last.createdAt(), last.lane(), last.id(), now, PAGE));
    }

    private Archived read(ResultSet row) throws SQLException {
        return new Archived(
                this,
                new Archived.Key(EpochMicros.read(row, 1), row.getInt(2), row.getLong(3)),
                EpochMicros.read(row, 4),
                row.getBoolean(5),
                new Archived.Address(row.getString(6), row.getString(7), row.getString(8), row.getBoolean(9)),
                row.getString(10),
                row.getString(11),
                EpochMicros.read(row, 12),
                row.getString(13),
                row.getInt(14));
    }

    /** Returns the ids of the messages that are neither here nor in the outbox, each with a later copy if there is one. */
    Map<String, Optional<Repetition>> unknown(List<Received> messages) throws SQLException {
        var ids = messages.stream().map(Received::id).toArray(String[]::new);
        var times = messages.stream()
                .mapToLong(each -> EpochMicros.of(each.firstTime()))
                .toArray();
        var found = new HashMap<String, Optional<Repetition>>();
        for (var each : ByIndex.read(service, bound -> bound.query(UNKNOWN, Archive::readUnknown, ids, times)))
            found.put(each.getKey(), each.getValue());
        return found;
    }

    private static Map.Entry<String, Optional<Repetition>> readUnknown(ResultSet row) throws SQLException {
        var type = row.getString(2);
        return Map.entry(
                row.getString(1),
                type == null
                        ? Optional.empty()
                        : Optional.of(new Repetition(
                                type, OrderKey.realSubject(row.getString(3)), RunMark.read(row.getString(4)))));
    }

    /** Returns the messages with these ids, and among the newest ones those with such a subject or correlation id. */
    List<Archived> find(Collection<String> ids, long window) throws SQLException {
        Object all = ids.toArray(String[]::new);
        return service.query(FIND, this::read, all, window, all, all);
    }

    boolean hasMoreThan(long messages) throws SQLException {
        return messages < Long.MAX_VALUE
                && !service.query(MORE, row -> true, messages).isEmpty();
    }

    /** Deletes the bodies of a subject's messages, and returns their number. The audit still counts the messages. */
    public long blank(String subject, String who, String why) throws SQLException {
        var action = new Action(who, "archive blank", "subject " + subject, why);
        long count = 0;
        for (var page = after(Archived.Key.before(Instant.EPOCH));
                !page.isEmpty();
                page = after(page.getLast().key())) {
            var own =
                    page.stream().filter(each -> subject.equals(each.subject())).toList();
            if (!own.isEmpty())
                count += service.act(
                        action,
                        bound -> bound.update(
                                BLANK, own.getFirst().createdAt(), own.getLast().createdAt(), subject));
        }
        return count;
    }
}
