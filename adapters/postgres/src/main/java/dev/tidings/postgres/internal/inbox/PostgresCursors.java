package dev.tidings.postgres.internal.inbox;

import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.Statements;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The tables {@code queue_cursor} and {@code queue_progress}. Their records are stored as JSON. */
public record PostgresCursors(Database database, Schema schema) implements CursorRecords {

    private static final String REPORT = "select {schema}.queue_report(?, ?::jsonb)";

    private static final String ADD = """
        insert into {schema}.queue_cursor (revision, state, missing, saga, holds_saga_until, queue)
        select ?, ?::jsonb, ?, ?, ?::timestamptz, ? where ? = 0 and {schema}.queue_server() = ?
            on conflict do nothing returning true""";

    private static final String REPLACE = """
        update {schema}.queue_cursor
           set revision = ?, state = ?::jsonb, missing = ?, saga = ?, holds_saga_until = ?::timestamptz, unbound = '{}'
         where queue = ? and revision = ? and {schema}.queue_server() = ? returning true""";

    @Override
    public Snapshot report(String instance, List<Progress> queues) throws SQLException {
        return snapshot(instance, JsonMapper.shared().writeValueAsString(queues));
    }

    @Override
    public Snapshot read() throws SQLException {
        return snapshot(null, null);
    }

    private Snapshot snapshot(@Nullable String instance, @Nullable String progress) throws SQLException {
        var json = JsonMapper.shared()
                .readTree(Statements.rows(database, schema.in(REPORT), row -> row.getString(1), instance, progress)
                        .getFirst());
        return new Snapshot(
                valueOf(json.path("now"), Instant.class),
                json.path("server").asString(),
                json.path("queues").valueStream().map(PostgresCursors::stored).toList(),
                json.path("reports")
                        .valueStream()
                        .map(each -> valueOf(each, Report.class))
                        .toList());
    }

    private static Stored stored(JsonNode row) {
        var state = valueOf(row.path("state"), QueueCursors.class);
        var unbound = row.path("unbound").valueStream().map(JsonNode::asString).toList();
        var starts = state.starts().stream()
                .map(each -> unbound.contains(each.name()) ? each.unbound() : each)
                .toList();
        return new Stored(
                state.withStarts(starts),
                row.path("revision").asLong(),
                valueOf(row.path("holds_saga_until"), Instant.class));
    }

    private static <T> T valueOf(JsonNode json, Class<T> type) {
        return JsonMapper.shared().treeToValue(json, type);
    }

    @Override
    public boolean write(Stored next, long revision, String server) throws SQLException {
        var state = next.state();
        return !Statements.rows(
                        database,
                        schema.in(revision == 0 ? ADD : REPLACE),
                        row -> true,
                        next.revision(),
                        JsonMapper.shared().writeValueAsString(state),
                        state.missing(),
                        state.role().saga(),
                        SqlArrays.time(next.holdsTimersUntil()),
                        state.queue(),
                        revision,
                        server)
                .isEmpty();
    }
}
