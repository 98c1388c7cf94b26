package dev.tidings.testkit.memory;

import dev.tidings.Trouble;
import dev.tidings.internal.store.Recurrences;
import dev.tidings.internal.trouble.TroubleKind;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The positions of recurring messages, in memory. Guarded by the database. */
final class MemoryRecurrences implements Recurrences {

    private final MemoryDatabase database;
    private final MemoryLocks<Key> locks = new MemoryLocks<>();
    private final Map<Key, Position> positions = new HashMap<>();

    MemoryRecurrences(MemoryDatabase database) {
        this.database = database;
    }

    private record Key(String source, String name) {}

    @Override
    public Reading read(URI source, String name) {
        database.lock();
        try {
            return new Reading(positions.get(new Key(source.toString(), name)), database.now());
        } finally {
            database.unlock();
        }
    }

    @Override
    public boolean replace(
            Connection connection, URI source, String name, @Nullable Position expected, Position position)
            throws SQLException {
        var key = new Key(source.toString(), name);
        return MemoryConnection.write(database, connection, transaction -> {
            locks.take(transaction, key);
            if (!Objects.equals(positions.get(key), expected)) return false;
            transaction.add(() -> positions.put(key, position));
            return true;
        });
    }

    Stream<Trouble> overdue(Instant now) {
        return positions.entrySet().stream()
                .flatMap(each -> MemoryTroubles.ifLate(
                        TroubleKind.TICK_OVERDUE,
                        each.getKey().name(),
                        each.getValue().next(),
                        now));
    }
}
