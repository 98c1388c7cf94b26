package dev.tidings.operations.story;

import dev.tidings.internal.store.MessageHistory.Entry;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.operations.event.Streams;
import dev.tidings.operations.saga.SagaCounts;
import dev.tidings.operations.saga.SagaSummary;
import dev.tidings.operations.story.Trace.Gap;
import dev.tidings.operations.story.Trace.Letter;
import dev.tidings.operations.story.Trace.Reach;
import dev.tidings.operations.story.Trace.Table;
import dev.tidings.postgres.internal.inbox.PostgresHistory;
import dev.tidings.postgres.internal.inspection.EventInspection.Stream;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/** One search in the tables of one service. Not thread-safe. */
final class ServiceSearch {

    /** A search returns at most so many events of a service. */
    static final int MOST_EVENTS = 500;

    static final int MOST_SAGAS = 50;

    /**
     * Takes the newest rows, if an id has too many: the partitions from today backwards, and each index backwards.
     * "between" keeps the column in the order. Equal keys are in the order of the rows, which are only appended.
     */
    private static final String HISTORY = """
        select h.* from generate_series(0, 7) back cross join unnest(?::text[]) sought
         cross join lateral (select ((extract(epoch from now())::bigint / 86400 - back) % 8)::smallint as day offset 0) d
         cross join lateral (
             (select * from {schema}.message_history
               where day = d.day and message_id between sought and sought order by message_id desc limit {most})
             union all
             (select * from {schema}.message_history
               where day = d.day and correlation_id between sought and sought and message_id <> sought
               order by correlation_id desc limit {most})
             union all
             (select * from {schema}.message_history
               where day = d.day and subject between sought and sought and message_id <> sought
                 and correlation_id is distinct from sought
               order by subject desc limit {most})) h
         limit {most}""".replace("{most}", String.valueOf(MOST_EVENTS));

    private static final String HAS_HISTORY = "select true from {schema}.message_history order by message_id limit 1";

    private static final String SAGAS =
            """
        select {columns} from {schema}.saga
         where id = any(array(select s.id from (select ?::text[] as ids, ?::text[] as subjects) p cross join lateral ({rows}) s
                               where s.key = any(p.ids) or s.correlation_id = any(p.ids) limit {most}))""".replace("{columns}", SagaSummary.COLUMNS).replace("{most}", String.valueOf(MOST_SAGAS));

    private static final String SAGAS_QUICK = SAGAS.replace("{rows}", """
        select s.* from {names} n
         cross join lateral (select id, key, correlation_id from {schema}.saga
                              where name = n.value and key = any(p.subjects) offset 0) s
        union
        (select id, key, correlation_id from {schema}.saga order by id desc limit {window})""")
            .replace("{names}", SagaCounts.NAMES)
            .replace("{window}", String.valueOf(Trace.WINDOW));

    private static final String SAGAS_FULL =
            SAGAS.replace("{rows}", "select id, key, correlation_id from {schema}.saga");

    private static final String MANY_SAGAS =
            "select true from {schema}.saga order by id desc offset " + Trace.WINDOW + " limit 1";

    private static final String SAGA = "select " + SagaSummary.COLUMNS + " from {schema}.saga where id = ?";

    private static final String LETTER =
            "select id, state, queue, type, message_id from {schema}.unhandled where id = ?";

    private static final String CORRELATIONS_OF_STREAM = """
        select correlation_id from {schema}.event where stream_type = ? and stream_id = ? order by version desc limit 10""";

    private static final Pattern NUMBER = Pattern.compile("#?(\\d{1,18})");
    static final Pattern AN_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final List<Table> OF_MESSAGES = List.of(Table.OUTBOX, Table.SCHEDULED, Table.FAILED);
    private static final String TIMED_OUT = "57014";

    private final Service service;
    private final Reach reach;
    private final Set<Table> large = EnumSet.noneOf(Table.class);
    private final Set<Table> timedOut = EnumSet.noneOf(Table.class);

    ServiceSearch(Service service, Reach reach) {
        this.service = service;
        this.reach = reach;
    }

    /**
     * The things that have the text as their own id.
     *
     * @param ofStreams the correlation ids of the newest events of the streams
     */
    record Named(
            List<SagaSummary> sagas,
            List<Letter> letters,
            List<Stream> streams,
            List<String> ofStreams,
            boolean hasHistory) {}

    record Rows(Set<Waiting> waiting, Set<SagaSummary> sagas, boolean isCut) {}

    String name() {
        return service.name();
    }

    /** Call it first: it also finds the tables that a quick search does not cover. */
    Named named(String text) throws SQLException {
        return ByIndex.read(service, bound -> {
            for (var table : OF_MESSAGES) if (WaitingRows.of(table).isLarge(bound)) large.add(table);
            if (!bound.query(MANY_SAGAS, row -> true).isEmpty()) large.add(Table.SAGAS);
            var number = NUMBER.matcher(text);
            var streams = Streams.named(bound, text);
            var ofStreams = new ArrayList<String>();
            for (var each : streams)
                ofStreams.addAll(bound.query(
                        CORRELATIONS_OF_STREAM,
                        row -> row.getString(1),
                        each.id().type(),
                        each.id().id()));
            return new Named(
                    AN_ID.matcher(text).matches()
                            ? bound.query(SAGA, SagaSummary::read, UUID.fromString(text))
                            : List.of(),
                    number.matches()
                            ? bound.query(LETTER, ServiceSearch::letter, Long.parseLong(number.group(1)))
                            : List.of(),
                    streams,
                    ofStreams,
                    hasHistory(bound));
        });
    }

    static boolean hasHistory(Service bound) throws SQLException {
        return !bound.query(HAS_HISTORY, row -> true).isEmpty();
    }

    List<Entry> history(Set<String> ids) throws SQLException {
        return ByIndex.read(service, bound -> bound.query(HISTORY, PostgresHistory::entry, Sought.array(ids)));
    }

    Rows rows(Sought sought) throws SQLException {
        var waiting = new LinkedHashSet<Waiting>();
        var sagas = new LinkedHashSet<SagaSummary>(ByIndex.read(service, bound -> {
            for (var table : OF_MESSAGES) waiting.addAll(WaitingRows.of(table).quick(bound, sought));
            return sagas(bound, SAGAS_QUICK, sought);
        }));
        if (reach == Reach.FULL)
            for (var table : large) {
                if (timedOut.contains(table)) continue;
                try {
                    if (table == Table.SAGAS) sagas.addAll(sagas(service, SAGAS_FULL, sought));
                    else waiting.addAll(WaitingRows.of(table).full(service, sought));
                } catch (SQLException e) {
                    if (!TIMED_OUT.equals(e.getSQLState())) throw e;
                    timedOut.add(table);
                }
            }
        return new Rows(waiting, sagas, waiting.size() >= WaitingRows.MOST || sagas.size() >= MOST_SAGAS);
    }

    List<Gap> gaps() {
        return (reach == Reach.FULL ? timedOut : large)
                .stream().map(table -> new Gap(table, reach == Reach.FULL)).toList();
    }

    private static List<SagaSummary> sagas(Service service, String sql, Sought sought) throws SQLException {
        return service.query(sql, SagaSummary::read, Sought.array(sought.ids()), Sought.array(sought.subjects()));
    }

    private static Letter letter(ResultSet row) throws SQLException {
        return new Letter(row.getLong(1), row.getString(2), row.getString(3), row.getString(4), row.getString(5));
    }
}
