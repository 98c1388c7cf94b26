package dev.tidings.postgres;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The search of one instance for queues with stored messages that are due. Thread-safe. */
final class DueQueues {

    private static final String FIND = "select looked_at, queues from {schema}.unhandled_due_queues(?, ?, ?, ?)";

    private final String find;
    private final List<String> queues;
    private final DueFloor floor = new DueFloor();
    private volatile Set<String> found = Set.of();

    DueQueues(Schema schema, Set<String> queues) {
        this.find = schema.in(FIND);
        this.queues = List.copyOf(queues);
    }

    /**
     * The floor rises even past rows that are left, because one paused queue would hold it down for all. So a queue
     * stays in the answer until a search from the lowest time finds nothing in it.
     */
    Set<String> find(Connection connection, Duration within) throws SQLException {
        var look = floor.look();
        try (var statement = connection.prepareStatement(find)) {
            statement.setArray(1, SqlArrays.of(connection, "text", queues, queue -> queue));
            PostgresOutbox.setTime(statement, 2, look.from());
            statement.setLong(3, within.toMillis());
            statement.setBoolean(4, look.atAll());
            try (var row = statement.executeQuery()) {
                row.next();
                var due =
                        new HashSet<>(List.of((String[]) row.getArray("queues").getArray()));
                if (!look.atAll()) due.addAll(found);
                var answer = Set.copyOf(due);
                found = answer;
                floor.found(look, requireNonNull(PostgresSagaStore.instant(row, "looked_at")), null);
                return answer;
            }
        }
    }
}
