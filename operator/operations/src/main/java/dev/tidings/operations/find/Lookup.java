package dev.tidings.operations.find;

import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of a search that indexes answer, however large a table is: whole ids and their first characters. */
final class Lookup {

    /** The entries that one look-up reads from an index. */
    private static final int WINDOW = 60;

    /**
     * LIKE cannot use an index in the collation of a language. But there, too, the values with a prefix follow that
     * prefix. Values that differ in case or punctuation may lie between them, so a filter follows the limit.
     */
    private static final String BY_PREFIX = """
        select {columns} from {groups} g cross join unnest(p.spellings) spelling
         cross join lateral (select * from {schema}.{table} where {group} and {key} >= spelling order by {key} limit {window}) t
         where starts_with(lower(t.{key}), lower(spelling))""";

    private static final String QUEUES = ByIndex.distinct("unhandled", "queue", 200);

    /** The key of failed messages begins with queue and source. Both have few values. */
    private static final String SOURCES = """
        (with recursive seen (queue, source) as (
             select value, ''::text from {queues} q
             union all
             select queue, (select u.source from {schema}.unhandled u
                             where u.queue = s.queue and u.source > s.source order by u.source limit 1)
               from seen s where s.source is not null)
         select * from seen where source > '' limit 500)""".replace("{queues}", QUEUES);

    private static final String SAGAS_BY_ID = """
        select {columns} from (select * from {schema}.saga where id >= p.uuid order by id limit {window}) t
         where starts_with(t.id::text, lower(p.text))""";

    private static final String STREAM_BY_NAME = """
        select {columns} from {schema}.event_stream t
         where type = split_part(p.text, '/', 1) and id = substr(p.text, strpos(p.text, '/') + 1) and strpos(p.text, '/') > 0""";

    private static final String QUEUE_NAMES =
            "select {columns} from {schema}.service_queue t where strpos(lower(queue), lower(p.text)) > 0";

    private static final String TYPE_NAMES = """
        select {columns} from (select type from {schema}.service_publication union select type from {schema}.service_binding) t
         where strpos(lower(type), lower(p.text)) > 0""";

    /** Whole ids come first, so that the limit never cuts them off. */
    private static final String ALL = """
        select r.*, r.at is null or {ages} as is_in_time
          from (select ?::text as text, ?::text[] as spellings, ?::bigint as number, ?::uuid as uuid) p
         cross join lateral (select distinct * from ({rows}) r ({names})) r
         order by (lower(p.text) in (lower(r.id), lower(r.correlation_id), lower(r.subject)) or r.number::bigint = p.number) is true desc,
                  r.at desc, r.id
         limit {window}""";

    private Lookup() {}

    /** @param hasMore whether more ids may begin with the text */
    record Result(List<Hit> hits, boolean hasMore) {}

    /** Call it within {@link ByIndex}. */
    static Result in(Service bound, Place place, Search.Query query) throws SQLException {
        var sql = ALL.replace(
                        "{rows}",
                        rows(place).stream()
                                .map(each -> "select * from (" + each + ") b")
                                .collect(Collectors.joining(" union all ")))
                .replace("{columns}", place.columns())
                .replace("{names}", Hit.COLUMNS)
                .replace("{ages}", query.ages().sql("r.at"))
                .replace("{window}", String.valueOf(WINDOW));
        var text = query.text();
        var rows = bound.query(
                sql,
                row -> Optional.ofNullable(
                        row.getBoolean("is_in_time") ? Hit.of(bound.name(), place, row, text, List.of()) : null),
                text.toString(),
                text.spellings(),
                text.number(),
                text.lowestUuid());
        var seen = new HashSet<Object>();
        var hits = rows.stream()
                .flatMap(Optional::stream)
                .filter(hit -> seen.add(hit.identity()))
                .toList();
        return new Result(
                hits.stream().limit(Search.MOST_HITS).toList(),
                rows.size() == WINDOW || hits.size() > Search.MOST_HITS);
    }

    private static List<String> rows(Place place) {
        return switch (place) {
            case QUEUES -> List.of(QUEUE_NAMES);
            case TYPES -> List.of(TYPE_NAMES);
            case FAILED ->
                List.of(
                        "select {columns} from {schema}.unhandled t where id = p.number",
                        byPrefix("unhandled", "message_id", SOURCES, "queue = g.queue and source = g.source"),
                        byPrefix(
                                "unhandled", "subject", QUEUES, "queue = g.value and blocks and state <> 'DISCARDED'"));
            case OUTBOX -> List.of(byPrefix("outbox", "message_id", "(select)", "must_route"));
            case ARCHIVE -> List.of(byPrefix("archive", "message_id", "(select)", "true"));
            case SCHEDULED -> List.of(bySecondColumn("scheduled", "source", "message_id"));
            case SAGAS -> List.of(SAGAS_BY_ID, bySecondColumn("saga", "name", "key"));
            case HISTORY ->
                Stream.of("message_id", "correlation_id", "subject")
                        .map(key -> byPrefix("message_history", key, "(select)", "true"))
                        .toList();
            case STREAMS -> List.of(STREAM_BY_NAME, bySecondColumn("event_stream", "type", "id"));
        };
    }

    private static String bySecondColumn(String table, String first, String key) {
        return byPrefix(table, key, ByIndex.distinct(table, first, 200), first + " = g.value");
    }

    /** @param groups the values of the columns that precede the key in its index */
    private static String byPrefix(String table, String key, String groups, String group) {
        return BY_PREFIX
                .replace("{table}", table)
                .replace("{key}", key)
                .replace("{groups}", groups)
                .replace("{group}", group);
    }
}
