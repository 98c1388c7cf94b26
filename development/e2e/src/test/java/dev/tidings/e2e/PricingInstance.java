package dev.tidings.e2e;

import static dev.tidings.e2e.Pricing.PATIENT;

import dev.tidings.RelaySettings;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.e2e.BroadcastTest.PriceChanged;
import dev.tidings.e2e.Pricing.AskQuote;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.postgresql.ds.PGSimpleDataSource;

/** An instance in a process of its own, which a test kills. It tells of its progress by files. */
final class PricingInstance {

    private PricingInstance() {}

    static Process start(String role, URI broker, String jdbcUrl, Path directory) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        PricingInstance.class.getName(),
                        role,
                        broker.toString(),
                        jdbcUrl,
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "pricing-" + role + ".log").toFile())
                .start();
    }

    static Tidings.Builder builder(URI broker) {
        return Tidings.builder()
                .source("urn:test:pricing")
                .broker(RabbitBroker.builder(broker).confirmTimeout(PATIENT).build())
                .startTimeout(PATIENT)
                .format(CloudEventsJson.format())
                .types(AskQuote.class, PriceChanged.class);
    }

    static void note(Transaction tx, String article) throws SQLException {
        try (var statement = tx.connection().prepareStatement("insert into mail values (?)")) {
            statement.setString(1, article);
            statement.executeUpdate();
        }
    }

    public static void main(String[] arguments) throws IOException {
        var builder = builder(URI.create(arguments[1]));
        var directory = Path.of(arguments[3]);
        if (arguments[0].equals("owner")) own(builder, arguments[2], directory);
        else call(builder, directory);
        System.in.read(); // the end of the test's JVM closes it
        Runtime.getRuntime().halt(0);
    }

    private static void call(Tidings.Builder builder, Path directory) {
        var tidings = builder.subscribe(Subscription.of("prices.cache")
                        .broadcast(
                                () -> directory.resolve("subscribed").toFile().mkdir())
                        .on(
                                PriceChanged.class,
                                (message, tx) -> Files.createDirectories(
                                        directory.resolve(message.data().article()))))
                .build();
        tidings.start();
        var unused = Pricing.meanwhile(() -> tidings.requester().request(new AskQuote("slow"), PATIENT));
    }

    private static void own(Tidings.Builder builder, String jdbcUrl, Path directory) throws IOException {
        var database = new PGSimpleDataSource();
        database.setUrl(jdbcUrl);
        builder.store(PostgresStore.of(database))
                .relay(RelaySettings.DEFAULT.lease(Duration.ofSeconds(2))) // the test waits for its lanes
                .subscribe(Subscription.of(Pricing.QUEUE).answer(AskQuote.class, (message, tx) -> {
                    note(tx, message.data().article());
                    Files.createDirectories(directory.resolve("begun"));
                    Thread.currentThread().join();
                    throw new IllegalStateException("the process outlived its kill");
                }))
                .build()
                .start();
        Files.createDirectories(directory.resolve("subscribed"));
    }
}
