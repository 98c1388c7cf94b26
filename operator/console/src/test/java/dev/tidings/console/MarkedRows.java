package dev.tidings.console;

import static java.util.stream.Collectors.joining;

import dev.tidings.internal.cursor.Cursor;
import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.internal.cursor.Start;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.json.JsonMapper;

/**
 * Rows in every table of the service {@code orders}, with markup in every text. The columns come from the database, so
 * a new table or column is filled too. All names are equal, so the rows refer to each other.
 */
final class MarkedRows {

    /** Tries to leave an attribute, a text area and a title, and to be a link. */
    static final String MARKUP = "javascript:\" onx=\"' onx='</textarea></title><x-mark>&amp;";

    /** Is only in the columns that a viewer must not see. */
    static final String PRIVATE = "onlyforreaders";

    static final String UUID = "00000000-0000-7000-8000-000000000001";

    private static final Set<String> PRIVATE_COLUMNS = Set.of(
            "body", "edited_body", "stack", "properties", "state", "changed", "data", "done", "undone", "wrapped");

    private static final String OWN_ID = "id=gen_random_uuid()";
    private static final String LATER = "now() + interval '1 day'";
    private static final String NOT_DISCARDED = "discarded_at=null; discard_reason=null";
    private static final String UNFINISHED = "; attended=false; stop=null; per_second=1; due_at=" + LATER;

    /** A queue that waits for a person, and has lost a time in the archive. */
    private static final String CURSORS = literal(JsonMapper.shared().writeValueAsString(cursors()));

    /** For each row, the columns that need other values: {@code $M} is the markup. */
    private static final Map<String, List<String>> ROWS = Map.ofEntries(
            Map.entry(
                    "unhandled",
                    List.of(
                            "state='DEAD'; due_at=null; edited_body=null; " + NOT_DISCARDED,
                            "state='DEAD'; source=$M || 2; due_at=null; " + NOT_DISCARDED,
                            "state='RETRY'; source=$M || 3; " + NOT_DISCARDED,
                            "state='BEHIND'; source=$M || 4; blocks=true; due_at=null; " + NOT_DISCARDED,
                            "state='DISCARDED'; source=$M || 5; due_at=null")),
            Map.entry("outbox", List.of("given_up_at=null", "id=2; held_until=null")),
            Map.entry(
                    "saga",
                    List.of(
                            "status='STUCK'; request=null; request_reason=null",
                            "status='RUNNING'; request='CANCEL'; key=$M || 2; " + OWN_ID)),
            Map.entry("saga_transition", List.of("from_status='RUNNING'; to_status='STUCK'")),
            Map.entry("archive", List.of("is_promised=true; message_id=$M || 'lost'")),
            Map.entry("queue_cursor", List.of("state=" + CURSORS)),
            Map.entry("queue_progress", List.of("queues='[]'")),
            Map.entry("archive_state", List.of("singleton=true")),
            Map.entry("saga_wait", List.of("is_open=true")),
            Map.entry("message_history", List.of("event='PUBLISHED'", "event='HANDLED'")),
            Map.entry("event_projection", List.of("shard=0; is_live=true; position=0")),
            Map.entry("event_stream", List.of("type='order'")),
            Map.entry("event_parked", List.of("shard=0")),
            Map.entry("service_instance", List.of("source='urn:tidings:app:\" onx=\"<x-mark>'; seen_at=" + LATER)),
            Map.entry("service_trend", List.of("since=date_trunc('minute', now())")),
            Map.entry("service_queue", List.of("is_lasting=true")),
            Map.entry("service_publication", List.of("kind='event'", "type=$M || 2")),
            Map.entry(
                    "operator_job",
                    List.of(
                            "verb='REPLAY'; state='COUNTED'" + UNFINISHED,
                            "verb='DISCARD'; state='RUNNING'; " + OWN_ID + UNFINISHED,
                            "verb='REPLAY'; state='DONE'; " + OWN_ID + UNFINISHED)),
            // The migrations fill this one, and the next two are partitions of the inbox.
            Map.entry("inbox_horizon", List.of()),
            Map.entry("service_revision", List.of()),
            Map.entry("service_owner", List.of()),
            Map.entry("inbox_rest", List.of()),
            Map.entry("inbox_untimed", List.of()));

    private static final String COLUMNS = """
        select table_name || ' ' || column_name || ' ' || udt_name from information_schema.columns
         where table_schema = 'orders' and is_identity = 'NO' and is_generated = 'NEVER' order by ordinal_position""";

    private MarkedRows() {}

    static void fill(TestDatabase database) {
        var columns = database.strings(COLUMNS);
        var script = new ArrayList<String>();
        for (var table : StoreInspection.tables())
            for (var changes : ROWS.getOrDefault(table, List.of(""))) script.add(insert(table, columns, changes));
        database.execute(String.join(";\n", script));
    }

    private static String insert(String table, List<String> columns, String changes) {
        var values = new LinkedHashMap<String, String>();
        for (var column : columns) {
            var words = column.split(" ", -1);
            if (words[0].equals(table)) values.put(words[1], value(words[1], words[2]));
        }
        for (var change : changes.split("; ", -1))
            if (!change.isEmpty()) values.put(change.split("=", 2)[0], change.split("=", 2)[1]);
        // Only the table of lanes has rows already.
        return "insert into orders.%s (%s) values (%s) on conflict do nothing"
                .formatted(
                        table,
                        values.keySet().stream().map(name -> '"' + name + '"').collect(joining(", ")),
                        String.join(", ", values.values()).replace("$M", literal(MARKUP)));
    }

    private static String value(String column, String type) {
        if (column.equals("stream_type")) return "'order'"; // the event store accepts only a word
        var text = PRIVATE_COLUMNS.contains(column) ? MARKUP + PRIVATE : MARKUP;
        return switch (type) {
            case "text" -> literal(column.equals("data") ? json(column, text) : text);
            case "_text" -> "array[" + literal(text) + "]";
            case "json", "jsonb" -> literal(json(column, text));
            case "bytea" -> "convert_to(" + literal(json(column, text)) + ", 'UTF8')";
            case "int2", "int4", "int8", "float8" -> "1";
            case "_int8" -> "array[1]";
            case "interval" -> "'7 days'";
            case "tstzmultirange" -> "multirange(tstzrange(now() - interval '1 day', null))";
            case "bool" -> "false";
            case "date" -> "current_date";
            case "xid8" -> "null";
            case "uuid" -> literal(UUID);
            case "timestamptz" -> column.equals("expires_at") ? LATER : "now() - interval '1 hour'";
            default -> throw new IllegalArgumentException("no value for the type " + type + " of " + column);
        };
    }

    private static String json(String column, String text) {
        var step = Map.of("name", text, "phase", "DONE", "commands", 1);
        return JsonMapper.shared()
                .writeValueAsString(
                        switch (column) {
                            case "properties" -> Map.of("headers", Map.of(text, text), "contentType", MARKUP);
                            case "progress" -> Map.of("reason", text, "stuck_reason", text, "steps", List.of(step));
                            default -> Map.of(text, text);
                        });
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private static QueueCursors cursors() {
        var now = Instant.now();
        var heard = new Cursor.Heard(now, 0, now, true, 1, new Cursor.Gap(now, now, true));
        return new QueueCursors(
                new QueueCursors.Role(MARKUP, MARKUP, ""),
                List.of(Start.pending(MARKUP, MARKUP).from(now, null)),
                List.of(new Cursor(
                        MARKUP, java.util.UUID.fromString(UUID), List.of(MARKUP), Map.of(MARKUP, now), heard)),
                new QueueCursors.Past(now, true, now, false, MARKUP, now, null),
                QueueCursors.Consent.NONE);
    }
}
