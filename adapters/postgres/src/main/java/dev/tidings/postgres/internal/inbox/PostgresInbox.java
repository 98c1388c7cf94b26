package dev.tidings.postgres.internal.inbox;

import dev.tidings.Message;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.HeldWrites;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.postgres.internal.jdbc.Statements;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;

/** The inbox: one partition for each day of the messages' own times. */
public final class PostgresInbox implements Inbox {

    /** The error of an insert that waited for {@code inbox_rest} while its day got a partition. */
    private static final String MEANWHILE_ANOTHER_PARTITION = "23514";

    /** Tells the caller to retry. */
    private static final String SERIALIZATION_FAILURE = "40001";

    /** For the usual case: one message that needs no search. */
    private static final String LOOK = "select {schema}.inbox_lookup(?, ?, ?, ?, ?)";

    private static final String LOOK_FOR_ALL =
            "select {schema}.inbox_lookup_all(?::text[], ?::text[], ?::text[], ?::timestamptz[], ?::text[], ?::boolean[])";

    /** If another transaction is inserting the same key, this waits for its end. */
    private static final String ADD =
            "insert into {schema}.inbox (consumer, source, id, time, run, content) values (?, ?, ?, ?, ?, ?)";

    /**
     * Inserts in the order of the key. In different orders, two transactions with the same messages would deadlock. A row at
     * the epoch is deleted by {@code handled_at}, so a later value makes it last.
     */
    private static final String ADD_ALL = """
        insert into {schema}.inbox (consumer, source, id, time, run, content, handled_at)
        select consumer, source, id, time, run, content, clock_timestamp() + days * interval '1 day'
          from unnest(?::text[], ?::text[], ?::text[], ?::timestamptz[], ?::text[], ?::bigint[], ?::bigint[])
               k(consumer, source, id, time, run, content, days)
         order by 1, 2, 3, 4""";

    private static final String CONTENTS =
            "select content from {schema}.inbox where consumer = ? and source = ? and id = ? and content is not null";

    /** The expressions are those of the index {@code inbox_run}. */
    private static final String MARKED = """
        select source, id, run from {schema}.inbox
         where consumer = ? and run is not null and (length(run) > 28) = any('{f,t}'::boolean[]) and left(run, 18) = any(?)""";

    private static final String NAMED_RUNS = """
        select from {schema}.inbox where consumer = ? and run is not null and (length(run) > 28) > false
         order by length(run) > 28, left(run, 18) limit 1""";

    /** A held write lacks this, because a duplicate must keep the commit behind it from running. */
    private static final String UNLESS_KNOWN = " on conflict do nothing";

    private final Database database;
    private final Schema schema;
    private final InboxUpkeep upkeep;
    private final String look;
    private final String lookForAll;
    private final String add;
    private final String addAll;

    public PostgresInbox(Database database, Schema schema, boolean changesPartitions) {
        this.database = database;
        this.schema = schema;
        this.upkeep = new InboxUpkeep(database, schema, changesPartitions);
        this.look = schema.in(LOOK);
        this.lookForAll = schema.in(LOOK_FOR_ALL);
        this.add = schema.in(ADD);
        this.addAll = schema.in(ADD_ALL);
    }

    @Override
    public List<DeduplicationResult> look(List<Sought> messages) throws SQLException {
        boolean isUsual = messages.size() == 1 && !needsSearch(messages.getFirst());
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(isUsual ? look : lookForAll)) {
                if (isUsual) bind(statement, messages.getFirst());
                else bind(statement, messages);
                var sightings = new ArrayList<DeduplicationResult>(messages.size());
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) sightings.add(DeduplicationResult.valueOf(rows.getString(1)));
                }
                return sightings;
            }
        });
    }

    @Override
    public List<Marked> markedWith(String consumer, Collection<String> origins) throws SQLException {
        return Statements.rows(
                database,
                schema.in(MARKED),
                row -> new Marked(row.getString(1), row.getString(2), row.getString(3)),
                consumer,
                origins.toArray(String[]::new));
    }

    @Override
    public boolean hasNamedRuns(String consumer) throws SQLException {
        return !Statements.rows(database, schema.in(NAMED_RUNS), row -> true, consumer)
                .isEmpty();
    }

    @Override
    public List<Long> contentsOf(InboxKey key) throws SQLException {
        return Statements.rows(
                database,
                schema.in(CONTENTS),
                row -> row.getLong(1),
                key.consumer(),
                key.source().toString(),
                key.id());
    }

    private static void bind(PreparedStatement statement, Sought message) throws SQLException {
        statement.setString(bindOne(statement, 0, message.key()) + 1, message.subject());
    }

    private static void bind(PreparedStatement statement, List<Sought> messages) throws SQLException {
        int i = bindAll(statement, 0, messages.stream().map(Sought::key).toList());
        statement.setArray(++i, SqlArrays.of(statement.getConnection(), "text", messages, Sought::subject));
        statement.setArray(++i, SqlArrays.of(statement.getConnection(), "bool", messages, PostgresInbox::needsSearch));
    }

    private static boolean needsSearch(Sought message) {
        return InboxRows.needsSearch(message.key());
    }

    @Override
    public boolean add(Connection transaction, List<InboxKey> keys, Map<String, Note> notes) throws SQLException {
        return add(transaction, keys, notes, "");
    }

    @Override
    public void addReceipts(Connection transaction, List<InboxKey> keys, Map<String, Note> notes) throws SQLException {
        add(transaction, keys, notes, UNLESS_KNOWN);
    }

    private boolean add(Connection transaction, List<InboxKey> keys, Map<String, Note> notes, String ifHeld)
            throws SQLException {
        var rows = new ArrayList<InboxKey>(keys.size());
        for (var key : keys) rows.addAll(InboxRows.of(key));
        var insert = rows.size() == 1 ? add : addAll;
        HeldWrites.Binding binding = (statement, before) -> rows.size() == 1
                ? bindNote(statement, bindOne(statement, before, rows.getFirst()), Note.of(rows.getFirst(), notes))
                : bindNotes(statement, bindAll(statement, before, rows), rows, notes);
        var held = HeldWrites.of(transaction);
        if (held != null) {
            held.add(insert + ifHeld, binding, () -> "the inbox refused a statement");
            return true;
        }
        try (var statement = transaction.prepareStatement(insert + UNLESS_KNOWN)) {
            var unused = binding.bind(statement, 0);
            return statement.executeUpdate() == rows.size();
        } catch (SQLException e) {
            throw asConflict(e);
        }
    }

    /** Returns the exception for held writes, among which an entry of the inbox may be. */
    public static RuntimeException failureOfHeld(String what, SQLException cause) {
        return isDuplicate(cause)
                ? new LastWrites.DuplicateException()
                : LastWrites.failure(what, PostgresOrder.asAnotherServer(asConflict(cause)));
    }

    /** Returns whether a held write has failed because the inbox has its key. */
    private static boolean isDuplicate(SQLException failure) {
        return PSQLState.UNIQUE_VIOLATION.getState().equals(failure.getSQLState()) && isOfInbox(failure);
    }

    /** Returns the failure of an insert as a conflict, if its repetition will succeed. */
    private static SQLException asConflict(SQLException failure) {
        return MEANWHILE_ANOTHER_PARTITION.equals(failure.getSQLState()) && isOfInbox(failure)
                ? new SQLTransactionRollbackException(
                        "the inbox has just got a new partition", SERIALIZATION_FAILURE, failure)
                : failure;
    }

    private static boolean isOfInbox(SQLException failure) {
        for (var each : failure) {
            var error = each instanceof PSQLException ofDriver ? ofDriver.getServerErrorMessage() : null;
            var table = error == null ? null : error.getTable();
            if (table != null) return table.startsWith("inbox");
        }
        return false;
    }

    private static int bindOne(PreparedStatement statement, int before, InboxKey key) throws SQLException {
        int i = before;
        statement.setString(++i, key.consumer());
        statement.setString(++i, key.source().toString());
        statement.setString(++i, key.id());
        SqlTimes.setTime(statement, ++i, key.time());
        return i;
    }

    private static int bindNote(PreparedStatement statement, int before, Note note) throws SQLException {
        statement.setString(before + 1, note.mark());
        statement.setObject(before + 2, note.content(), Types.BIGINT);
        return before + 2;
    }

    private static int bindNotes(PreparedStatement statement, int before, List<InboxKey> rows, Map<String, Note> notes)
            throws SQLException {
        var connection = statement.getConnection();
        int i = before;
        statement.setArray(
                ++i,
                SqlArrays.of(
                        connection, "text", rows, row -> Note.of(row, notes).mark()));
        statement.setArray(
                ++i,
                SqlArrays.of(
                        connection, "int8", rows, row -> Note.of(row, notes).content()));
        statement.setArray(++i, SqlArrays.of(connection, "int8", rows, row -> furtherDaysOf(row, Note.of(row, notes))));
        return i;
    }

    private static long furtherDaysOf(InboxKey row, Note note) {
        return note.isUntimed() && row.time().equals(Message.UNKNOWN_TIME) ? Note.UNTIMED_LASTS.toDays() : 0;
    }

    private static int bindAll(PreparedStatement statement, int before, List<InboxKey> keys) throws SQLException {
        var connection = statement.getConnection();
        int i = before;
        statement.setArray(++i, SqlArrays.of(connection, "text", keys, InboxKey::consumer));
        statement.setArray(++i, SqlArrays.of(connection, "text", keys, InboxKey::source));
        statement.setArray(++i, SqlArrays.of(connection, "text", keys, InboxKey::id));
        statement.setArray(++i, SqlArrays.of(connection, "timestamptz", keys, key -> SqlArrays.time(key.time())));
        return i;
    }

    @Override
    public void keep(Map<String, Instant> progress, Duration retention) throws SQLException {
        upkeep.keep(progress, retention);
    }
}
