package dev.tidings.operations.find;

import dev.tidings.operations.Service;
import dev.tidings.operations.audit.Archive;
import dev.tidings.operations.find.Hit.Field;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A table that a search reads row by row, in the order of an index. A position is the key of a row as text. */
record ScannedTable(Place place, String name, Order order, String since, List<Content> contents) {

    /** A slice ends after so many rows, or with the row that reaches {@link #BYTES}. */
    private static final int ROWS = 1_000;

    private static final int BYTES = 2 << 20;

    static final int LONGEST_BODY_MIB = 4;

    /**
     * Returns the rows of a slice that may have the text, and always the slice's last row. The sizes come from the rows'
     * headers, so only the values within the slice are read.
     */
    private static final String SLICE = """
        select {names}, position, since, n, is_in_time, is_last and n < {rows} as is_end {values}
          from (select r.*, row_number() over w as n, sum(size) over w as bytes, lead(false, 1, true) over w as is_last
                  from (select r.*, {ages} as is_in_time, case when {ages} then {size} else 0 end as size
                          from (select {columns}, {position} as position, {since} as since {contents}
                                  from {schema}.{table} t where {after} order by {order} limit {rows}) r ({names})) r
                window w as (rows unbounded preceding)) r,
               (select ?::text as pattern) p
         where case when bytes - size >= {bytes} then false
                    when is_last or bytes >= {bytes} then true
                    when is_in_time then lower(concat_ws(' ', id, correlation_id, subject, type, queue, error) collate "C") like pattern
                                         {tests} end
         limit 200""";

    private static final Content BODY = new Content(Field.BODY, "t.body");

    static final List<ScannedTable> ALL = List.of(
            new ScannedTable(
                    Place.FAILED,
                    "unhandled",
                    new Order("t.id desc", "t.id::text", "\\d{1,18}", "t.id < ?::bigint"),
                    "t.came_at",
                    List.of(
                            BODY,
                            new Content(Field.EDITED_BODY, "t.edited_body"),
                            new Content(Field.HEADERS, "t.properties -> 'headers'"),
                            new Content(Field.STACK_TRACE, "t.stack"))),
            new ScannedTable(
                    Place.OUTBOX,
                    "outbox",
                    new Order(
                            "t.lane, t.id",
                            "t.lane || '_' || t.id",
                            "\\d{1,4}_\\d{1,18}",
                            "(t.lane, t.id) > (?::smallint, ?::bigint)"),
                    "null::timestamptz",
                    List.of(BODY)),
            new ScannedTable(
                    Place.SCHEDULED,
                    "scheduled",
                    new Order(
                            "t.due_at, t.seq",
                            "trunc(extract(epoch from t.due_at) * 1000000) || '_' || t.seq",
                            "-?\\d{1,18}_\\d{1,18}",
                            "(t.due_at, t.seq) > (timestamptz 'epoch' + (? || ' microseconds')::interval, ?::bigint)"),
                    "null::timestamptz",
                    List.of(BODY)),
            new ScannedTable(
                    Place.SAGAS,
                    "saga",
                    new Order(
                            "t.id desc",
                            "t.id::text",
                            "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}",
                            "t.id < ?::uuid"),
                    "t.begun_at",
                    List.of(new Content(Field.SAGA_STATE, "t.state"))),
            new ScannedTable(
                    Place.ARCHIVE,
                    "archive",
                    new Order(
                            "t.sent_at desc, t.lane desc, t.id desc",
                            "trunc(extract(epoch from t.sent_at) * 1000000) || '_' || t.lane || '_' || t.id",
                            "\\d{1,18}_-?\\d{1,4}_[0-8]?\\d{1,18}",
                            "(t.sent_at, t.lane, t.id) < (timestamptz 'epoch' + (? || ' microseconds')::interval, ?::smallint, ?::bigint)"),
                    "t.created_at",
                    List.of(BODY)));

    /**
     * @param position the expression for a row's position
     * @param syntax the regular expression of a position
     * @param after the condition for the following rows, with a parameter for each part of a position
     */
    record Order(String by, String position, String syntax, String after) {}

    /** A column that only readers may search. */
    record Content(Field field, String source) {

        private String value() {
            return field.isBytes()
                    ? "substring(" + field.column() + " for " + (LONGEST_BODY_MIB << 20) + ")"
                    : field.column() + "::text";
        }

        /** JSON has only a compressed size, so this is an estimate. */
        private String size() {
            return "coalesce("
                    + (field.isBytes() || field == Field.STACK_TRACE ? "octet_length(" : "4::bigint * pg_column_size(")
                    + field.column() + "), 0)";
        }

        /** The escapes of JSON and the zero bytes of UTF-16 can hide any character from the pattern. */
        private String test() {
            return field.isBytes()
                    ? "lower(encode(" + value()
                            + ", 'escape') collate \"C\") like any (array[pattern, '%\\\\u00%', '%\\\\000%'])"
                    : "lower(" + value() + " collate \"C\") like pattern";
        }
    }

    static Optional<ScannedTable> of(Place place) {
        return ALL.stream().filter(each -> each.place() == place).findFirst();
    }

    /** Most of these tables are empty, and this question costs less than the plans of a look-up and a slice. */
    boolean isEmpty(Service bound) throws SQLException {
        if (place == Place.ARCHIVE && !Archive.mayRead(bound, name)) return true;
        return bound.query("select true from {schema}." + name + " t order by " + order.by() + " limit 1", row -> true)
                .isEmpty();
    }

    /** A viewer's statement names no content, so neither its hits nor the end of a slice depend on one. */
    List<Content> contentsFor(Search.Query query) {
        return query.readsBodies() ? contents : List.of();
    }

    /** Returns the query of a slice. Its parameters are the parts of the position, if any, and the rough pattern. */
    String slice(Search.Query query, boolean isFirst) {
        var read = contentsFor(query);
        return SLICE.replace("{names}", Hit.COLUMNS)
                .replace("{columns}", place.columns())
                .replace("{table}", name)
                .replace("{position}", order.position())
                .replace("{order}", order.by())
                .replace("{after}", isFirst ? "true" : order.after())
                .replace("{since}", since)
                .replace("{ages}", query.ages().sql("at"))
                .replace(
                        "{contents}",
                        joined(
                                read,
                                each -> ", " + each.source() + " as "
                                        + each.field().column()))
                .replace(
                        "{values}",
                        joined(
                                read,
                                each -> ", " + each.value() + " as "
                                        + each.field().column()))
                .replace("{size}", "0::bigint" + joined(read, each -> " + " + each.size()))
                .replace("{tests}", joined(read, each -> " or " + each.test()))
                .replace("{rows}", String.valueOf(ROWS))
                .replace("{bytes}", String.valueOf(BYTES));
    }

    private static String joined(List<Content> contents, Function<Content, String> part) {
        return contents.stream().map(part).collect(Collectors.joining());
    }
}
