package dev.tidings.shop.demo;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.rabbitmq.RabbitAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tells when a part of the demo stops answering, and when it is back. One thread calls {@link #look}. */
final class PartWatch implements AutoCloseable {

    static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final List<Part> WATCHED = List.of(
            Part.DATABASE,
            Part.BROKER,
            Part.KAFKA,
            Part.SMTP,
            Part.GATEWAY,
            Part.USERS,
            Part.EMAILS,
            Part.ORDERS,
            Part.INVENTORY,
            Part.PAYMENTS);

    private static final int PATIENCE_SECONDS = 5;
    private static final int PATIENCE_MILLIS = PATIENCE_SECONDS * 1000;

    /** One miss may be a busy machine, or a connection that somebody has ended. */
    private static final int MISSES_TO_TELL = 2;

    private final DemoSettings settings;
    private final DatabaseAccess access;
    private final @Nullable RabbitAddress brokerAddress;
    private final Consumer<Change> listener;
    private final Map<Part, Integer> misses = new EnumMap<>(Part.class);

    // Both stay open, because each new one costs its server a login and lines in its log.
    private volatile java.sql.@Nullable Connection database;
    private volatile @Nullable Connection broker;

    record Change(boolean isBack, String text) {}

    PartWatch(DemoSettings settings, DatabaseAccess database, @Nullable URI broker, Consumer<Change> listener) {
        this.settings = settings;
        this.access = database;
        this.brokerAddress = broker == null ? null : RabbitAddress.of(broker);
        this.listener = listener;
    }

    void look() throws InterruptedException {
        for (var part : WATCHED) {
            boolean answers = answers(part);
            if (Thread.interrupted()) throw new InterruptedException();
            int missed = misses.getOrDefault(part, 0);
            misses.put(part, answers ? 0 : Math.min(missed + 1, MISSES_TO_TELL));
            if (answers && missed == MISSES_TO_TELL) listener.accept(new Change(true, nameOf(part) + " is back."));
            if (!answers && missed == MISSES_TO_TELL - 1)
                listener.accept(new Change(
                        false, nameOf(part) + " has stopped answering. " + effectOf(part) + " " + remedyOf(part)));
        }
    }

    private boolean answers(Part part) {
        try {
            switch (part) {
                case DATABASE -> askDatabase();
                case BROKER -> askBroker();
                case KAFKA -> {
                    if (settings.kafka() != null) askPort(part);
                }
                default -> askPort(part);
            }
            return true;
        } catch (IOException | SQLException | TimeoutException e) {
            return false;
        }
    }

    private void askDatabase() throws SQLException {
        var kept = database;
        if (kept != null && kept.isValid(PATIENCE_SECONDS)) return;
        if (kept != null) kept.close();
        var login = new Properties();
        login.putAll(Map.of(
                "user", access.user(),
                "password", access.password(),
                "ApplicationName", "tidings demo: watch",
                "connectTimeout", String.valueOf(PATIENCE_SECONDS),
                "socketTimeout", String.valueOf(PATIENCE_SECONDS)));
        database = DriverManager.getConnection(access.jdbcUrl(), login);
    }

    private void askBroker() throws IOException, TimeoutException {
        if (brokerAddress == null) return; // another transport
        var kept = broker;
        if (kept != null && kept.isOpen()) return;
        var factory = brokerAddress.configure(new ConnectionFactory());
        factory.setAutomaticRecoveryEnabled(false);
        factory.setRequestedHeartbeat(PATIENCE_SECONDS);
        broker = factory.newConnection(brokerAddress.hosts(), "tidings demo: watch");
    }

    private void askPort(Part part) throws IOException {
        var address = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), settings.ports().of(part));
        try (var socket = new Socket()) {
            socket.connect(address, PATIENCE_MILLIS);
            if (part != Part.SMTP) return;
            // Without a farewell, the mail server logs an error.
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write("QUIT\r\n".getBytes(US_ASCII));
            if (socket.getInputStream().readAllBytes().length == 0) throw new IOException("no greeting");
        }
    }

    private static String nameOf(Part part) {
        return switch (part) {
            case DATABASE -> "The database";
            case BROKER, SMTP, GATEWAY -> "The " + part.label();
            default -> part.label();
        };
    }

    private static String effectOf(Part part) {
        return switch (part) {
            case DATABASE -> "Requests get 503, and messages wait in their queues.";
            case BROKER, KAFKA -> "Events wait in the outboxes.";
            case SMTP -> "Mails wait.";
            case GATEWAY -> "Payments wait.";
            default -> "Its messages wait.";
        };
    }

    private String remedyOf(Part part) {
        if (part == Part.DATABASE && settings.database() != null) return "Start the server of TIDINGS_DATABASE_URL.";
        if (part == Part.BROKER && settings.broker() != null) return "Start the server of TIDINGS_BROKER_URI.";
        return "If it does not come back, press Ctrl-C and start the demo again.";
    }

    @Override
    public void close() throws SQLException {
        var keptBroker = broker;
        if (keptBroker != null) keptBroker.abort(2000);
        var keptDatabase = database;
        if (keptDatabase != null) keptDatabase.close();
    }
}
