package dev.tidings.rabbitmq;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.testkit.rabbit.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import org.apache.commons.io.FileUtils;
import org.jspecify.annotations.Nullable;

/** The embedded broker for all tests of this module. It ends with the JVM. */
final class SharedBroker {

    private static final Path DIRECTORY = temporaryDirectory();
    private static final int PORT = FreePort.take();

    private static @Nullable EmbeddedBroker running;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stop();
            FileUtils.deleteQuietly(DIRECTORY.toFile());
        }));
    }

    private SharedBroker() {}

    /** Returns the broker. Starts it if it is not running, always with the same port and data. */
    static synchronized EmbeddedBroker started() {
        if (running == null) running = EmbeddedBroker.at(DIRECTORY).port(PORT).start();
        return running;
    }

    static synchronized void stop() {
        if (running != null) running.close();
        running = null;
    }

    /** Opens a connection without a supervisor. The caller closes it. */
    static Connection connect() throws IOException, TimeoutException {
        var factory = new ConnectionFactory();
        factory.setPort(started().port());
        factory.setAutomaticRecoveryEnabled(false);
        return factory.newConnection();
    }

    private static Path temporaryDirectory() {
        try {
            return Files.createTempDirectory("tidings-broker");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
