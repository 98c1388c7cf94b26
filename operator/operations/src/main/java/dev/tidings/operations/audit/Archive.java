package dev.tidings.operations.audit;

import dev.tidings.operations.Action;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The archive of one service at one moment. Its queries read pages, so none takes long. */
public final class Archive {

    static final int PAGE = 2_000;

    private static final String EXISTS = "select where to_regclass('{schema}.archive_state') is not null";

    private static final String STATE =
            "select sources, %s, %s, now() as now, now() - retention as cutoff from {schema}.archive_state"
                    .formatted(Periods.sql("archived"), Periods.sql("stable"));

    private static final String NEXT =
            """
        select %s, lane, id, %s, is_promised, exchange, routing_key, type,
               must_route and type <> all(array(select type from {schema}.service_publication where kind = 'event')),
               source, message_id, %s, subject, coalesce(octet_length(body), -1)
          from {schema}.archive where (created_at, lane, id) > (?, ?::smallint, ?) and created_at <= ?
         order by created_at, lane, id limit ?""".formatted(EpochMicros.sql("created_at"), EpochMicros.sql("sent_at"), EpochMicros.sql("time"));

    /** One statement, because a row moves from the outbox to the archive. It reads the outbox only if it must. */
    private static final String UNKNOWN_IDS = """
        with absent as materialized (
            select k.id from unnest(?::text[]) k (id)
             where (select true from {schema}.archive a where a.message_id = k.id limit 1) is null)
        select id from absent
        except
        select message_id from {schema}.outbox where exists (select from absent)""";

    private static final String BLANK = """
        update {schema}.archive set body = null
         where created_at between ? and ? and subject = ? and body is not null""";

    private final Service service;
    private final List<String> sources;
    private final Periods archived;
    private final Periods stable;
    private final Instant now;
    private final Instant cutoff;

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
        if (!hasTables(service)) return Optional.empty();
        return service.query(STATE, row -> new Archive(service, row)).stream().findFirst();
    }

    static boolean hasTables(Service service) throws SQLException {
        return !service.query(EXISTS, row -> true).isEmpty();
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

    /** Returns the ids that are neither here nor in the outbox. */
    Set<String> unknown(List<String> ids) throws SQLException {
        return Set.copyOf(ByIndex.read(
                service,
                bound -> bound.query(UNKNOWN_IDS, row -> row.getString(1), (Object) ids.toArray(String[]::new))));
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
