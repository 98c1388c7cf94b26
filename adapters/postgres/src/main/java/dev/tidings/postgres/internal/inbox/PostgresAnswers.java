package dev.tidings.postgres.internal.inbox;

import dev.tidings.internal.store.Answers;
import dev.tidings.postgres.internal.jdbc.HeldWrites;
import dev.tidings.postgres.internal.jdbc.Jsonb;
import dev.tidings.postgres.internal.jdbc.Schema;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Rows of {@code saga_participation}, one for each step that was begun or answered. {@code open} locks the entry, even
 * before there is a row.
 */
public final class PostgresAnswers implements Answers {

    private static final String OPEN =
            "select begun, done_type, done, undone_type, undone, round from {schema}.saga_participation_lock(?, ?)";

    private static final String OPEN_AND_COUNT =
            "select * from (" + ChangedRows.IN_KNOWN_TABLES + ") counted left join (" + OPEN + ") entry on true";

    private static final String KEEP = """
        insert into {schema}.saga_participation (saga, step, begun, done_type, done, undone_type, undone, round)
        values (?, ?, ?, ?, ?::jsonb, ?, ?::jsonb, ?)
            on conflict (saga, step) do update
           set begun = excluded.begun, done_type = excluded.done_type, done = excluded.done,
               undone_type = excluded.undone_type, undone = excluded.undone, round = excluded.round""";

    private final String open;
    private final String openAndCount;
    private final String keep;
    private final ChangedRows changed;

    public PostgresAnswers(Schema schema) {
        this.open = schema.in(OPEN);
        this.openAndCount = schema.in(OPEN_AND_COUNT);
        this.changed = new ChangedRows(schema);
        this.keep = schema.in(KEEP);
    }

    @Override
    public Entry open(Connection transaction, String saga, String step) throws SQLException {
        try (var statement = transaction.prepareStatement(open)) {
            statement.setString(1, saga);
            statement.setString(2, step);
            try (var row = statement.executeQuery()) {
                return row.next() ? entry(row) : Entry.EMPTY;
            }
        }
    }

    @Override
    public Counted openAndCount(Connection transaction, String saga, String step) throws SQLException {
        var tables = changed.tables(transaction);
        try (var statement = transaction.prepareStatement(openAndCount)) {
            statement.setString(1, tables);
            statement.setString(2, saga);
            statement.setString(3, step);
            try (var row = statement.executeQuery()) {
                row.next();
                return new Counted(entry(row), row.getLong("changed_rows"));
            }
        }
    }

    @Override
    public long changedRows(Connection transaction) throws SQLException {
        return changed.inAllTables(transaction);
    }

    /** A row of nulls gives the empty entry. */
    private static Entry entry(ResultSet row) throws SQLException {
        return new Entry(row.getBoolean("begun"), answer(row, "done"), answer(row, "undone"), row.getInt("round"));
    }

    private static @Nullable Answer answer(ResultSet row, String column) throws SQLException {
        var type = row.getString(column + "_type");
        return type == null ? null : new Answer(type, Jsonb.read(row.getString(column)));
    }

    @Override
    public void keep(Connection transaction, String saga, String step, Entry entry) throws SQLException {
        HeldWrites.Binding binding = (statement, before) -> {
            statement.setString(before + 1, saga);
            statement.setString(before + 2, step);
            statement.setBoolean(before + 3, entry.begun());
            bind(statement, before + 4, entry.done());
            bind(statement, before + 6, entry.undone());
            statement.setInt(before + 8, entry.round());
            return before + 8;
        };
        var held = HeldWrites.of(transaction);
        if (held != null) {
            held.add(keep, binding, () -> "cannot store the answer to a saga");
            return;
        }
        try (var statement = transaction.prepareStatement(keep)) {
            var unused = binding.bind(statement, 0);
            statement.executeUpdate();
        }
    }

    private static void bind(PreparedStatement statement, int index, @Nullable Answer answer) throws SQLException {
        statement.setString(index, answer == null ? null : answer.type());
        statement.setString(index + 1, answer == null ? null : Jsonb.write(answer.data(), answer.type()));
    }
}
