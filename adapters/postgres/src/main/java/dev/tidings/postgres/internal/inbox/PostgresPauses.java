package dev.tidings.postgres.internal.inbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.Pauses;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.postgres.internal.jdbc.StoredText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Rows of {@code subscription_pause}. */
public final class PostgresPauses implements Pauses {

    private static final String LIST = "select queue, why, since from {schema}.subscription_pause order by queue";

    private static final String PAUSE =
            "insert into {schema}.subscription_pause (queue, why) values (?, ?) on conflict do nothing";

    private static final String RESUME = "delete from {schema}.subscription_pause where queue = ?";

    /** The start of an instance waits for the answer. */
    private static final int SECONDS = 5;

    private final Database database;
    private final Schema schema;

    public PostgresPauses(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    private record Row(String queue, String why, Instant since) implements Pause {}

    @Override
    public List<Pause> list() {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(LIST))) {
                statement.setQueryTimeout(SECONDS);
                var rows = statement.executeQuery();
                var all = new ArrayList<Pause>();
                while (rows.next())
                    all.add(new Row(
                            rows.getString("queue"),
                            rows.getString("why"),
                            requireNonNull(SqlTimes.instant(rows, "since"))));
                return all;
            }
        });
    }

    @Override
    public boolean pause(String queue, String why) {
        return change(PAUSE, queue, StoredText.of(why));
    }

    @Override
    public boolean resume(String queue) {
        return change(RESUME, queue);
    }

    private boolean change(String sql, String... arguments) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(sql))) {
                for (int i = 0; i < arguments.length; i++) statement.setString(i + 1, arguments[i]);
                return statement.executeUpdate() > 0;
            }
        });
    }
}
