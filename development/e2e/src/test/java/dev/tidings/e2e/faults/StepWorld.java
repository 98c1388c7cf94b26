package dev.tidings.e2e.faults;

import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.e2e.faults.StepWorker.Habit;
import dev.tidings.e2e.faults.StepWorker.Kind;
import dev.tidings.e2e.faults.StepWorker.Stepped;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.testkit.rabbit.RabbitNode;
import dev.tidings.torture.process.KillableProcess;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/** Broker, database and publisher of steps, with the processes that handle them. */
final class StepWorld implements AutoCloseable {

    /**
     * Uses the versions, which are written under a lock on the walker's row. Clocks and the order of commits do not
     * matter.
     */
    private static final String REORDERED = """
        select walker || ': ' || number || ' came as ' || version || ', after ' || before
          from (select *, lag(number) over (partition by walker order by version) as before from step) one
         where number <= before
         order by walker, version""";

    private static final String MISSING = """
        select p.walker || ' ' || n.number
          from pace p, generate_series(1, p.number) n(number)
         where not exists (select from step s where s.walker = p.walker and s.number = n.number)
         order by p.walker, n.number""";

    private final RabbitNode node = RabbitNode.start();
    private final EmbeddedDatabase database;
    private final HikariDataSource pool;
    private final Tidings publisher;
    private final Path directory;

    private StepWorld(Path directory) throws SQLException {
        this.directory = directory;
        database = EmbeddedDatabase.at(directory.resolve("data"))
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        pool = StepWorker.pool(database.jdbcUrl(), database.user(), database.password());
        execute(Migrations.script("tidings"));
        execute(StepWorker.TABLES);
        execute("create table pace (walker text primary key, number int not null)");
        publisher = Tidings.builder()
                .source("urn:tidings:walkers")
                .broker(RabbitBroker.builder(node.uri()).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(pool))
                .types(Stepped.class)
                .build();
    }

    /** Starts broker, database and publisher, but no worker. */
    static StepWorld start(Path directory) throws SQLException {
        var walkers = new StepWorld(directory);
        walkers.publisher.start();
        return walkers;
    }

    /** Returns a worker that is not started yet. */
    KillableProcess worker(String name, int attempts, Habit... habits) {
        var words = new ArrayList<>(List.of(
                StepWorker.class.getName(),
                name,
                node.uri().toString(),
                database.jdbcUrl(),
                database.user(),
                database.password(),
                String.valueOf(attempts)));
        for (var habit : habits) words.add(habit.name());
        return new KillableProcess(name, directory, Map.of(), words.toArray(String[]::new));
    }

    /** Waits until a worker has declared the queue and handles messages. */
    void awaitWorker() {
        var probes = new AtomicInteger();
        await().pollInterval(Duration.ofMillis(200)).until(() -> {
            publish(new Stepped("probe", probes.incrementAndGet(), Kind.EASY));
            return count("select count(*) from step where walker = 'probe'") > 0;
        });
    }

    /** Waits until the broker has this number of consumers. */
    void awaitSubscribed(int workers) {
        await().until(() -> node.ctl("list_consumers", "queue_name")
                        .lines()
                        .filter(StepWorker.QUEUE::equals)
                        .count()
                == workers);
    }

    DeadLetters deadLetters() {
        return publisher.deadLetters();
    }

    void publish(Stepped step) {
        publisher.inTransaction(tx -> tx.publish(step));
    }

    /** Publishes the next step of a walker. A lock on the walker's row orders concurrent writers. */
    void step(String walker, IntFunction<Kind> kindOf) {
        publisher.inTransaction(tx -> publishNext(tx, walker, kindOf));
    }

    /** Publishes the next step of each of these walkers, in one transaction. */
    void stepAll(List<String> walkers) {
        publisher.inTransaction(tx -> {
            for (var walker : walkers) publishNext(tx, walker, number -> Kind.EASY);
        });
    }

    private static void publishNext(Transaction tx, String walker, IntFunction<Kind> kindOf) throws SQLException {
        try (var next = tx.connection()
                .prepareStatement("insert into pace as p values (?, 1)"
                        + " on conflict (walker) do update set number = p.number + 1 returning number")) {
            next.setString(1, walker);
            try (var row = next.executeQuery()) {
                row.next();
                int number = row.getInt(1);
                tx.publish(new Stepped(walker, number, kindOf.apply(number)));
            }
        }
    }

    void execute(String sql) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the number in the first column of the first row. */
    long count(String sql) throws SQLException {
        return Long.parseLong(texts(sql).getFirst());
    }

    /** Returns the steps that were handled after a later step of their walker, or twice. */
    List<String> reordered() throws SQLException {
        return texts(REORDERED);
    }

    /** Returns the published steps that have no effect, as walker and number. */
    List<String> missing() throws SQLException {
        return texts(MISSING);
    }

    /** Returns the first column. */
    private List<String> texts(String sql) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            var all = new ArrayList<String>();
            while (rows.next()) all.add(rows.getString(1));
            return all;
        }
    }

    @Override
    public void close() {
        publisher.close();
        pool.close();
        database.close();
        node.close();
    }
}
