package dev.tidings.postgres.internal.retention;

import dev.tidings.internal.retention.Horizon;
import dev.tidings.postgres.internal.jdbc.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Deletes the rows whose primary key contains a UUIDv7 from before a horizon. Each query selects that key. */
final class IdSweep implements PostgresRetention.Sweep {

    private static final int PAGE = 1_000;

    /** The texts of UUIDv7 sort by their time, so the walk ends at the horizon. */
    private static final Table ANSWERS =
            new Table("""
        select saga, step from {schema}.saga_participation
         where (saga, step) > (?, ?) and saga < '{horizon}' order by saga, step limit ?""", "delete from {schema}.saga_participation where saga = ? and step = ?", 2, 0);

    private static final Table APPENDS = new Table(
            """
        select stream_type, stream_id, id from {schema}.event_appended
         where (stream_type, stream_id, id) > (?, ?, ?) order by stream_type, stream_id, id limit ?""", "delete from {schema}.event_appended where stream_type = ? and stream_id = ? and id = ?", 3, 2);

    /** @param id the index of the id among the columns of the key */
    private record Table(String next, String delete, int columns, int id) {}

    private final Table table;
    private final Instant horizon;
    private final String next;
    private final String delete;
    private List<String> last;

    private IdSweep(Table table, Schema schema, Instant horizon) {
        this.table = table;
        this.horizon = horizon;
        this.next = schema.in(table.next())
                .replace("{horizon}", PostgresRetention.firstIdAt(horizon).toString());
        this.delete = schema.in(table.delete());
        this.last = Collections.nCopies(table.columns(), "");
    }

    static IdSweep ofAnswers(Schema schema, Instant horizon) {
        return new IdSweep(ANSWERS, schema, horizon);
    }

    static IdSweep ofAppends(Schema schema, Instant horizon) {
        return new IdSweep(APPENDS, schema, horizon);
    }

    @Override
    public boolean next(Connection transaction) throws SQLException {
        var page = read(transaction);
        try (var statement = transaction.prepareStatement(delete)) {
            for (var key : page) {
                last = key;
                if (!Horizon.isBefore(key.get(table.id()), horizon)) continue;
                for (int i = 0; i < key.size(); i++) statement.setString(i + 1, key.get(i));
                statement.addBatch();
            }
            statement.executeBatch();
        }
        return page.size() == PAGE;
    }

    private List<List<String>> read(Connection transaction) throws SQLException {
        var page = new ArrayList<List<String>>();
        try (var statement = transaction.prepareStatement(next)) {
            for (int i = 0; i < last.size(); i++) statement.setString(i + 1, last.get(i));
            statement.setInt(last.size() + 1, PAGE);
            try (var rows = statement.executeQuery()) {
                while (rows.next()) {
                    var key = new ArrayList<String>();
                    for (int i = 1; i <= table.columns(); i++) key.add(rows.getString(i));
                    page.add(key);
                }
            }
        }
        return page;
    }
}
