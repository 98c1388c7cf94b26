package dev.tidings.shop.demo;

import dev.tidings.ConfigurationException;
import dev.tidings.rabbitmq.RabbitAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the demo.
 *
 * @param directory data of the embedded parts, and the log
 * @param programs directory for the unpacked programs of PostgreSQL; later starts reuse it
 * @param broker a real broker; null means the embedded one, if the transport needs a broker
 * @param database a real database; null means the embedded one
 */
public record DemoSettings(
        Path directory,
        Path programs,
        Ports ports,
        @Nullable URI broker,
        @Nullable DatabaseAccess database,
        Transport transport) {

    public DemoSettings {
        if (transport != Transport.RABBITMQ && broker != null)
            throw new DemoException("TIDINGS_BROKER_URI is set, but the transport " + transport + " does not use it."
                    + " Unset the variable, or start with --transport rabbitmq.");
    }

    /** Uses the default transport. */
    public DemoSettings(
            Path directory, Path programs, Ports ports, @Nullable URI broker, @Nullable DatabaseAccess database) {
        this(directory, programs, ports, broker, database, Transport.RABBITMQ);
    }

    /**
     * Uses the broker of {@code TIDINGS_BROKER_URI} and the database of {@code TIDINGS_DATABASE_URL} if they are set.
     */
    static DemoSettings of(Path directory, Map<String, String> environment) {
        // The services would obey such a variable, but the event feed would not.
        for (var variable : environment.keySet())
            if (variable.startsWith("TIDINGS_BROKER_POSTGRES_"))
                throw new DemoException(variable + " is set, but the demo chooses the place of its queues. Unset it.");
        var programs = directory.resolve("programs");
        return new DemoSettings(directory, programs, Ports.DOCUMENTED, brokerOf(environment), databaseOf(environment));
    }

    /** Returns a copy with another data directory. */
    DemoSettings in(Path elsewhere) {
        return new DemoSettings(elsewhere, programs, ports, broker, database, transport);
    }

    DemoSettings withPort(Part part, int port) {
        return new DemoSettings(directory, programs, ports.with(part, port), broker, database, transport);
    }

    DemoSettings on(Transport chosen) {
        return new DemoSettings(directory, programs, ports, broker, database, chosen);
    }

    boolean embedsBroker() {
        return transport == Transport.RABBITMQ && broker == null;
    }

    /** Returns the address of the demo's Kafka, or null on another transport. */
    @Nullable
    String kafka() {
        return transport == Transport.KAFKA ? "127.0.0.1:" + ports.of(Part.KAFKA) : null;
    }

    boolean isOnRealParts() {
        return broker != null || database != null;
    }

    Path logDirectory() {
        return directory.resolve("log");
    }

    Path log() {
        return logDirectory().resolve("demo.log");
    }

    Path brokerDirectory() {
        return directory.resolve("broker");
    }

    Path observationDirectory() {
        return directory.resolve("prometheus");
    }

    Path databaseDirectory() {
        return directory.resolve("database");
    }

    private static @Nullable URI brokerOf(Map<String, String> environment) {
        var uri = environment.getOrDefault("TIDINGS_BROKER_URI", "").strip();
        if (uri.isEmpty()) return null;
        try {
            RabbitAddress.parse(uri);
            return URI.create(uri);
        } catch (ConfigurationException e) {
            throw new DemoException("Invalid TIDINGS_BROKER_URI. " + e.getMessage());
        } catch (IllegalArgumentException e) {
            // No cause: the exception quotes the value, which may contain a password.
            throw new DemoException("TIDINGS_BROKER_URI must look like amqp://user:password@127.0.0.1:5672.");
        }
    }

    private static @Nullable DatabaseAccess databaseOf(Map<String, String> environment) {
        var url = environment.getOrDefault("TIDINGS_DATABASE_URL", "").strip();
        if (url.isEmpty()) return null;
        var user = environment.get("TIDINGS_DATABASE_USER");
        var password = environment.get("TIDINGS_DATABASE_PASSWORD");
        if (!url.startsWith("jdbc:postgresql:"))
            throw new DemoException("TIDINGS_DATABASE_URL must look like jdbc:postgresql://127.0.0.1:5432/shop.");
        if (user == null || password == null)
            throw new DemoException("TIDINGS_DATABASE_URL is set: set TIDINGS_DATABASE_USER and"
                    + " TIDINGS_DATABASE_PASSWORD too, or unset it to use the embedded database.");
        return new DatabaseAccess(url, user, password);
    }
}
