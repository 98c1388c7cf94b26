package dev.tidings.e2e.upgrade;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.Checkout;
import dev.tidings.testkit.rabbit.RabbitNode;
import dev.tidings.torture.process.KillableProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.awaitility.core.ThrowingRunnable;

/** A virtual host, a database and the processes of one test. Their logs stay in {@code target/rehearsal}. */
final class Stage implements AutoCloseable {

    private static final String LOG_SETTINGS = "-Dlogback.configurationFile="
            + Checkout.ROOT.resolve("development/torture/src/main/resources/logback.xml");

    /** PostgreSQL fails a statement once if its result gains a column. Tidings repeats the work. */
    private static final Pattern NEW_COLUMN =
            Pattern.compile("does not match function result type|cached plan must not change result type");

    private final String name;
    private final Path logs;
    private final RabbitNode rabbit = RabbitNode.shared();
    private final String broker;
    private final com.rabbitmq.client.Connection connection;
    private final HikariDataSource pool = new HikariDataSource();
    private final Ledger ledger;
    private final Map<String, KillableProcess> running = new ConcurrentHashMap<>();

    Stage(String name, EmbeddedDatabase server) throws Exception {
        this.name = name;
        logs = Tools.emptied(Path.of("target/rehearsal", name));
        try (var admin = DriverManager.getConnection(server.jdbcUrl(), server.user(), server.password());
                var statement = admin.createStatement()) {
            statement.execute("create database " + name);
        }
        pool.setJdbcUrl("jdbc:postgresql://127.0.0.1:%d/%s?user=%s&password=%s"
                .formatted(server.port(), name, server.user(), server.password()));
        pool.setMinimumIdle(1);
        ledger = new Ledger(pool);

        broker = rabbit.uri().resolve("/" + name).toString();
        var factory = new ConnectionFactory();
        factory.setUri(broker);
        rabbit.ctl("add_vhost", name);
        rabbit.ctl("set_permissions", "-p", name, factory.getUsername(), ".*", ".*", ".*");
        connection = factory.newConnection();
        collect("stock.commands", "stock.inspect");
    }

    Ledger ledger() {
        return ledger;
    }

    DataSource database() {
        return pool;
    }

    Channel channel() throws IOException {
        return connection.createChannel();
    }

    /** Returns a new queue without a consumer, which receives the messages of a type. */
    String collect(String exchange, String type) throws IOException {
        var channel = channel();
        var queue = channel.queueDeclare().getQueue();
        channel.exchangeDeclare(exchange, "topic", true);
        channel.queueBind(queue, exchange, type);
        return queue;
    }

    /** Starts a process, and returns the location from which it has loaded Tidings. */
    String start(String instance, Program program, String... arguments) throws IOException {
        // The last -cp counts.
        var words = new ArrayList<>(List.of(
                LOG_SETTINGS,
                "-cp",
                String.join(File.pathSeparator, program.classPath()),
                program.main().getName()));
        words.addAll(List.of(arguments));
        var process = new KillableProcess(
                instance,
                logs,
                Map.of("NAME", instance, "BROKER", broker, "DATABASE", pool.getJdbcUrl()),
                words.toArray(String[]::new));
        running.put(instance, process);
        process.start();
        var library = "select library from started where instance = ?";
        eventually(() -> assertThat(ledger.rows(library, instance))
                .as("the start of " + instance)
                .isNotEmpty());
        return ledger.rows(library, instance).getFirst();
    }

    void stop(String instance) {
        try (var process = requireNonNull(running.remove(instance))) {
            process.requireAlive();
            process.terminate();
        }
    }

    void kill(String instance) {
        try (var process = requireNonNull(running.remove(instance))) {
            process.requireAlive();
        }
    }

    /** Waits until an assertion holds. Fails at once if a process has ended by itself. */
    void eventually(ThrowingRunnable assertion) {
        await().pollInterval(Duration.ofMillis(300)).untilAsserted(() -> {
            running.values().forEach(KillableProcess::requireAlive);
            assertion.run();
        });
    }

    /** Ends the load and the failures, waits until no work is left, and accounts for every order. */
    void finish(List<String> schemas, List<String> furtherEffects) throws IOException {
        ledger.placeUpTo(0);
        ledger.nextPhase();
        eventually(() -> {
            for (var schema : schemas)
                assertThat(ledger.waitingIn(schema)).as("work in " + schema).isEmpty();
            assertThat(ledger.violations(furtherEffects)).isEmpty();
            assertThat(rabbit.ctl("list_queues", "--silent", "-p", name, "name", "messages")
                            .lines())
                    .filteredOn(queue -> queue.matches("(saga|sales|warehouse)\\..*"))
                    .isNotEmpty()
                    .allMatch(queue -> queue.endsWith("\t0"), "empty");
        });
        // The last messages of a queue may have been duplicates.
        assertThat(ledger.violations(furtherEffects)).isEmpty();
        // Retries and the other instance would hide an error.
        for (var log : Tools.files(logs, ".log"))
            assertThat(Files.readAllLines(log))
                    .as(log.toString())
                    .filteredOn(
                            line -> !line.matches(".* migration of schema \\w+ waits\\b.*")) // it gives way to traffic
                    .noneMatch(line ->
                            line.contains("ERROR") && !NEW_COLUMN.matcher(line).find());
        System.out.println(name + ": " + ledger.report());
    }

    @Override
    public void close() {
        running.values().forEach(KillableProcess::close);
        connection.abort();
        pool.close();
    }
}
