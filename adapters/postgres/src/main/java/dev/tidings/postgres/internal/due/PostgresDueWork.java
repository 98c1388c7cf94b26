package dev.tidings.postgres.internal.due;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.SagaStore.Definition;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The search of one instance for work that is due. Thread-safe. */
public final class PostgresDueWork implements DueWork {
    private static final String FIND = """
        select w.*,
               array(select t.queue from {schema}.queue_turn t
                      where t.queue = any(own.queues) and (t.needed_until > now() or cardinality(t.unproven) > 0)) as in_turns,
               (select (sum(s.oldest) % 1e18)::bigint from {schema}.queue_start s where s.queue = any(own.queues)) as starts
          from (select ?::text[]) own (queues), {schema}.store_due_work(own.queues, ?, ?, ?, ?, ?) w""";
    private static final Found NOTHING = new Found(Set.of(), false, false, false);

    private final Database database;
    private final String find;
    private final Map<Question, Search> searches = new ConcurrentHashMap<>();

    public PostgresDueWork(Database database, Schema schema) {
        this.database = database;
        this.find = schema.in(FIND);
    }

    private record Question(Set<String> queues, Set<Definition> sagas) {}

    @Override
    public Found find(Set<String> queues, Set<Definition> sagas, Duration within) throws SQLException {
        var question = new Question(Set.copyOf(queues), Set.copyOf(sagas));
        var search = searches.computeIfAbsent(question, any -> new Search());
        return database.call(connection -> search.run(connection, question, within));
    }

    /**
     * The floor rises even past rows that are left, because one paused queue would hold it down for all. So a place
     * stays in the answer until a search from the lowest time finds nothing in it.
     */
    private final class Search {
        private final DueFloor floor = new DueFloor();
        private volatile Found found = NOTHING;

        Found run(Connection connection, Question question, Duration within) throws SQLException {
            var look = floor.look();
            try (var statement = connection.prepareStatement(find)) {
                statement.setArray(1, SqlArrays.of(connection, "text", question.queues(), queue -> queue));
                SqlTimes.setTime(statement, 2, look.from());
                statement.setLong(3, within.toMillis());
                statement.setBoolean(4, look.atAll());
                statement.setArray(5, SqlArrays.of(connection, "text", question.sagas(), Definition::name));
                statement.setArray(6, SqlArrays.of(connection, "int4", question.sagas(), Definition::version));
                try (var row = statement.executeQuery()) {
                    row.next();
                    var answer = read(row, look.atAll() ? NOTHING : found);
                    found = answer;
                    floor.found(look, requireNonNull(SqlTimes.instant(row, "looked_at")), null);
                    return answer;
                }
            }
        }
    }

    private static Found read(ResultSet row, Found earlier) throws SQLException {
        var queues = new HashSet<>(earlier.queues());
        queues.addAll(List.of((String[]) row.getArray("queues").getArray()));
        return new Found(
                queues,
                earlier.sagas() || row.getBoolean("has_sagas"),
                earlier.schedule() || row.getBoolean("has_scheduled"),
                row.getBoolean("has_outbox"),
                Set.of((String[]) row.getArray("in_turns").getArray()),
                row.getLong("starts"));
    }
}
