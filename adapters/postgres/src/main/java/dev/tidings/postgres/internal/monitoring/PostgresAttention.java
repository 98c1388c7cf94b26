package dev.tidings.postgres.internal.monitoring;

import dev.tidings.internal.store.Attention;
import dev.tidings.internal.store.Attention.Count;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The work that waits for a person, read by one statement whose cost is bounded. */
public final class PostgresAttention {

    private static final String NEEDS_ATTENTION = "select kind, what, why, rows from {schema}.needs_attention(?)";

    /** Health checks do not wait longer for an answer. */
    private static final int SECONDS = 5;

    private final Database database;
    private final String needsAttention;

    public PostgresAttention(Database database, Schema schema) {
        this.database = database;
        this.needsAttention = schema.in(NEEDS_ATTENTION);
    }

    public Attention now() {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(needsAttention)) {
                statement.setQueryTimeout(SECONDS);
                statement.setInt(1, Attention.BOUND);
                try (var rows = statement.executeQuery()) {
                    return read(rows);
                }
            }
        });
    }

    private static Attention read(ResultSet rows) throws SQLException {
        var sagas = new ArrayList<Count>();
        var failing = new ArrayList<Count>();
        var dead = new ArrayList<Count>();
        var held = new ArrayList<Count>();
        while (rows.next()) {
            var count = new Count(rows.getString("what"), rows.getString("why"), rows.getLong("rows"));
            switch (rows.getString("kind")) {
                case "saga" -> sagas.add(count);
                case "failing" -> failing.add(count);
                case "dead" -> dead.add(count);
                default -> held.add(count);
            }
        }
        List.of(sagas, failing, dead, held).forEach(each -> each.sort(null));
        return new Attention(sagas, failing, dead, held);
    }
}
