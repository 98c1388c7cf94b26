package dev.tidings.operations.audit;

import dev.tidings.internal.run.RunMark;
import dev.tidings.internal.text.OrderKey;
import dev.tidings.operations.Action;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The archive of one service at one moment. Its queries read pages, so none takes long. */
public final class Archive {

    static final int PAGE = 2_000;
    static final int MOST_FOUND = 100;

    private static final Instant END = Instant.parse("9999-01-01T00:00:00Z");

    /** It is complete from its beginning, or from its last deleted message on. */
    private static final String STATE = """
        select id, sources, now(), greatest(since, (select max(lost_until) from {schema}.archive_type)), since
          from {schema}.archive_state
         where exists (select from {schema}.archive_type) or exists (select from {schema}.archive)""";

    private static final String MAY_READ = "select where has_table_privilege(to_regclass('{schema}.' || ?), 'select')";

    /** Only the ids have an index. */
    private static final String FIND = """
        select exchange, routing_key, source, message_id, type, subject, time, sent_at from {schema}.archive
         where is_promised and ctid = any(array(
            select ctid from {schema}.archive where message_id = any(?::text[])
            union all
            (select ctid from (select ctid, subject, correlation_id from {schema}.archive order by sent_at desc limit ?) a
              where subject = any(?::text[]) or correlation_id = any(?::text[]) limit %s)))""".formatted(MOST_FOUND);

    private static final String MORE = "select from {schema}.archive order by sent_at desc offset ? limit 1";

    private static final String PAGE_END =
            "select sent_at from {schema}.archive where sent_at > ? order by sent_at offset 50000 limit 1";

    private static final String BEGINS = "select greatest(?, max(lost_until)) from {schema}.archive_type";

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
         where sent_at > ? and sent_at <= ? and subject = ? and body is not null""";

    private final Service service;
    private final UUID id;
    private final List<String> sources;
    private final Instant now;
    private final Instant begins;
    private final Instant since;

    /** A message without its body. */
    record Message(
            Route route,
            String source,
            String id,
            String type,
            @Nullable String subject,
            Times times) {}

    record Route(String exchange, String key) {}

    record Times(Instant own, Instant sent) {}

    /** A copy of a message that its work has published again. */
    record Repetition(
            String type, @Nullable String subject, @Nullable RunMark mark) {}

    private Archive(Service service, ResultSet state) throws SQLException {
        this.service = service;
        this.id = state.getObject(1, UUID.class);
        this.sources = List.of((String[]) state.getArray(2).getArray());
        this.now = timeIn(state, 3);
        this.begins = timeIn(state, 4);
        this.since = timeIn(state, 5);
    }

    /** Returns empty if the service has published nothing, or has tables from before healing. */
    public static Optional<Archive> of(Service service) throws SQLException {
        if (!mayRead(service, "archive_type")) return Optional.empty();
        return service.query(STATE, row -> new Archive(service, row)).stream().findFirst();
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

    UUID id() {
        return id;
    }

    Instant now() {
        return now;
    }

    /** Returns the time from which it had each message at its moment. */
    Instant begins() {
        return begins;
    }

    /** Returns the time from which it has kept messages. */
    Instant since() {
        return since;
    }

    /** Returns the same as {@link #begins} after the deletions since then. */
    Instant beginsNow() throws SQLException {
        return service.query(BEGINS, row -> timeIn(row, 1), begins).getFirst();
    }

    private static Message read(ResultSet row) throws SQLException {
        return new Message(
                new Route(row.getString(1), row.getString(2)),
                row.getString(3),
                row.getString(4),
                row.getString(5),
                OrderKey.realSubject(row.getString(6)),
                new Times(timeIn(row, 7), timeIn(row, 8)));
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
    List<Message> find(Collection<String> ids, long window) throws SQLException {
        Object all = ids.toArray(String[]::new);
        return service.query(FIND, Archive::read, all, window, all, all);
    }

    boolean hasMoreThan(long messages) throws SQLException {
        return messages < Long.MAX_VALUE
                && !service.query(MORE, row -> true, messages).isEmpty();
    }

    /** Deletes the bodies of a subject's messages, also in the tables of preview 6. Returns their number. */
    public static long blank(Service service, String subject, String who, String why) throws SQLException {
        var action = new Action(who, "archive blank", "subject " + subject, why);
        long count = 0;
        for (var after = Instant.EPOCH; !after.equals(END); ) {
            var from = after;
            var until = service.query(PAGE_END, row -> timeIn(row, 1), from).stream()
                    .findFirst()
                    .orElse(END);
            count += service.act(action, bound -> bound.update(BLANK, from, until, subject));
            after = until;
        }
        return count;
    }
}
