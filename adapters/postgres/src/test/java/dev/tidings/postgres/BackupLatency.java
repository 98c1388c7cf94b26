package dev.tidings.postgres;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.inbox.InboxKeeper;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.spi.Environment;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/**
 * A measurement, not a test: the time to look up and store a message while a backup locks the inbox and a day waits to
 * be dropped. Arguments: JDBC URL of an empty database, user, password, seconds for each turn.
 */
final class BackupLatency {

    private static final String SCHEMA = "backup_latency";
    private static final int THREADS = 4;
    private static final int INSTANCES = 6;
    private static final int TURNS = 3;
    private static final long PAUSE_NANOS = 5_000_000;

    private BackupLatency() {}

    public static void main(String[] arguments) throws Exception {
        long seconds = Long.parseLong(arguments[3]);
        try (var pool = OwnSchema.pool(arguments[0], arguments[1], arguments[2])) {
            pool.setMaximumPoolSize(THREADS + INSTANCES + 2);
            execute(pool, Migrations.script(SCHEMA));
            try {
                measure(pool, 5); // warm-up
                for (int turn = 0; turn < TURNS; turn++) {
                    report("without a backup", measure(pool, seconds));
                    execute(pool, "select " + SCHEMA + ".inbox_add_day(current_date - 30)");
                    try (var backup = backup(pool)) {
                        report("with a backup", measure(pool, seconds));
                        backup.rollback();
                    }
                }
            } finally {
                execute(pool, "drop schema " + SCHEMA + " cascade");
            }
        }
    }

    private static Connection backup(HikariDataSource pool) throws SQLException {
        var connection = pool.getConnection();
        connection.setAutoCommit(false);
        try (var statement = connection.createStatement()) {
            statement.execute("lock table " + SCHEMA + ".inbox in access share mode");
        }
        return connection;
    }

    /** Measures while some instances maintain the inbox. */
    private static long[] measure(HikariDataSource pool, long seconds) throws Exception {
        var keepers = new ArrayList<Housekeeper>();
        for (int i = 0; i < INSTANCES; i++) {
            var keeper = new InboxKeeper(PostgresStore.of(pool, SCHEMA).parts().inbox(), Duration.ofDays(7));
            keeper.handled(key());
            keepers.add(new Housekeeper(Environment.system()));
            keepers.getLast().add("inbox-keeper", keeper);
            keepers.getLast().start();
        }
        try (var threads = Executors.newFixedThreadPool(THREADS)) {
            var inbox = PostgresStore.of(pool, SCHEMA).parts().inbox();
            long end = System.nanoTime() + seconds * 1_000_000_000;
            Callable<List<Long>> using = () -> use(pool, inbox, end);
            var all = new ArrayList<Long>();
            for (var times : threads.invokeAll(Collections.nCopies(THREADS, using))) all.addAll(times.get());
            return all.stream().mapToLong(Long::longValue).sorted().toArray();
        } finally {
            keepers.forEach(Housekeeper::close);
        }
    }

    private static List<Long> use(HikariDataSource pool, Inbox inbox, long end) throws Exception {
        var times = new ArrayList<Long>();
        while (System.nanoTime() < end) {
            var key = key();
            long began = System.nanoTime();
            inbox.look(List.of(Inbox.Sought.of(key)));
            try (var connection = pool.getConnection()) {
                inbox.add(connection, List.of(key), Map.of());
            }
            times.add(System.nanoTime() - began);
            Thread.sleep(Duration.ofNanos(PAUSE_NANOS));
        }
        return times;
    }

    private static InboxKey key() {
        return new InboxKey(
                "moves.queue",
                URI.create("urn:tidings:test"),
                UUID.randomUUID().toString(),
                Instant.now().truncatedTo(ChronoUnit.MICROS));
    }

    private static void report(String turn, long[] sorted) {
        var parts = Arrays.stream(new double[] {0.5, 0.9, 0.99, 0.999})
                .mapToObj(part -> "p%s %.1f ms".formatted(part * 100, sorted[(int) (sorted.length * part)] / 1e6))
                .toList();
        System.out.println(turn + ": " + sorted.length + " messages, " + String.join(", ", parts) + ", max "
                + sorted[sorted.length - 1] / 1_000_000 + " ms");
    }

    private static void execute(HikariDataSource pool, String sql) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
