package dev.tidings.e2e.upgrade;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.e2e.change.Transport;
import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.Checkout;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.rabbit.RabbitNode;
import dev.tidings.torture.process.KillableProcess;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/** A place on a broker, a database and the processes of one test. Their logs stay in {@code target/rehearsal}. */
final class Stage implements AutoCloseable {

    private static final String LOG_SETTINGS = "-Dlogback.configurationFile="
            + Checkout.ROOT.resolve("development/torture/src/main/resources/logback.xml");

    private final String name;
    private final Path logs;
    private final Transport transport;
    private final String broker;
    private com.rabbitmq.client.@Nullable Connection connection;
    private final HikariDataSource pool = new HikariDataSource();
    private final Ledger ledger;
    private final Map<String, KillableProcess> running = new ConcurrentHashMap<>();
    private final Set<Path> mayLogErrors = new HashSet<>();

    Stage(String name, EmbeddedDatabase server, Transport transport) throws Exception {
        this.name = name;
        this.transport = transport;
        logs = Tools.emptied(Path.of("target/rehearsal", name));
        try (var admin = DriverManager.getConnection(server.jdbcUrl(), server.user(), server.password());
                var statement = admin.createStatement()) {
            statement.execute("create database " + name);
        }
        pool.setJdbcUrl("jdbc:postgresql://127.0.0.1:%d/%s?user=%s&password=%s"
                .formatted(server.port(), name, server.user(), server.password()));
        pool.setMinimumIdle(1);
        ledger = new Ledger(pool);

        broker = switch (transport) {
            case POSTGRES -> "";
            case KAFKA -> SharedKafka.servers();
            case RABBITMQ -> newVirtualHost();
        };
        declareUnansweredCommand();
    }

    private String newVirtualHost() throws Exception {
        var rabbit = RabbitNode.shared();
        var uri = rabbit.uri().resolve("/" + name).toString();
        var factory = new ConnectionFactory();
        factory.setUri(uri);
        rabbit.ctl("add_vhost", name);
        rabbit.ctl("set_permissions", "-p", name, factory.getUsername(), ".*", ".*", ".*");
        connection = factory.newConnection();
        return uri;
    }

    /** The timeout of a command begins only when a queue has taken it. */
    private void declareUnansweredCommand() {
        try (var client = switch (transport) {
            case POSTGRES -> PostgresBroker.of(pool);
            case KAFKA -> KafkaBroker.builder(broker, "inspector").prefix(name).build();
            case RABBITMQ -> RabbitBroker.builder(URI.create(broker)).build();
        }) {
            client.start();
            client.declare(Topology.empty()
                            .exchange("stock.commands")
                            .queue("inspections")
                            .bind("stock.commands", "stock.inspect", "inspections"))
                    .toCompletableFuture()
                    .join();
        }
    }

    Ledger ledger() {
        return ledger;
    }

    DataSource database() {
        return pool;
    }

    Channel channel() throws IOException {
        return requireNonNull(connection).createChannel();
    }

    /** Returns a new queue without a consumer, which receives the messages of a type. */
    String collect(String exchange, String type) throws IOException {
        var channel = channel();
        var queue = channel.queueDeclare().getQueue();
        channel.exchangeDeclare(exchange, "topic", true);
        channel.queueBind(queue, exchange, type);
        return queue;
    }

    private KillableProcess launch(String instance, Program program, String... arguments) throws IOException {
        // The last -cp counts.
        var words = new ArrayList<>(List.of(
                LOG_SETTINGS,
                "-cp",
                String.join(File.pathSeparator, program.classPath()),
                program.main().getName()));
        words.addAll(List.of(arguments));
        var variables = Map.of(
                "NAME", instance,
                "TRANSPORT", transport.name(),
                "BROKER", broker,
                "PREFIX", name,
                "DATABASE", pool.getJdbcUrl() + "&ApplicationName=" + instance.replace(' ', '+'));
        var process = new KillableProcess(instance, logs, variables, words.toArray(String[]::new));
        process.start();
        return process;
    }

    /** Starts a process that must end by itself, and returns its log. */
    String failToStart(String instance, Program program, String... arguments) throws IOException {
        try (var process = launch(instance, program, arguments)) {
            mayLogErrors.add(process.log().toPath());
            eventually(
                    () -> assertThat(process.isAlive()).as(instance + " runs").isFalse());
            assertThat(ledger.rows("select instance from started union select instance from effect"))
                    .doesNotContain(instance);
            return Files.readString(process.log().toPath());
        }
    }

    /** Suspends a process, and ends its sessions, as a long break of the network does. */
    KillableProcess cutOff(String instance) throws IOException, InterruptedException {
        var process = requireNonNull(running.get(instance));
        mayLogErrors.add(process.log().toPath());
        process.pause();
        ledger.rows(
                "select pg_terminate_backend(pid) from pg_stat_activity where datname = ? and application_name = ?",
                name,
                instance);
        return process;
    }

    /** Starts a process, and returns the location from which it has loaded Tidings. */
    String start(String instance, Program program, String... arguments) throws IOException {
        running.put(instance, launch(instance, program, arguments));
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
            if (transport != Transport.RABBITMQ) return;
            assertThat(RabbitNode.shared()
                            .ctl("list_queues", "--silent", "-p", name, "name", "messages")
                            .lines())
                    .filteredOn(queue -> queue.matches("(saga|sales|warehouse)\\..*"))
                    .isNotEmpty()
                    .allMatch(queue -> queue.endsWith("\t0"), "empty");
        });
        // The last messages of a queue may have been duplicates.
        assertThat(ledger.violations(furtherEffects)).isEmpty();
        // Retries and the other instance would hide an error.
        for (var log : Tools.files(logs, ".log"))
            if (!mayLogErrors.contains(log))
                assertThat(Files.readAllLines(log)).as(log.toString()).noneMatch(line -> line.contains("ERROR"));
        System.out.println(name + ": " + ledger.report());
    }

    @Override
    public void close() {
        running.values().forEach(KillableProcess::close);
        if (connection != null) connection.abort();
        pool.close();
    }
}
