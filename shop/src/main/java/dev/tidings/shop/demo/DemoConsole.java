package dev.tidings.shop.demo;

import dev.tidings.console.standalone.StandaloneConsole;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.services.Services;
import java.io.IOException;
import java.net.URI;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The standalone console over all services. This is the only class of the shop that uses more than the public API. */
final class DemoConsole implements AutoCloseable {

    private final StandaloneConsole console;

    private DemoConsole(StandaloneConsole console) {
        this.console = console;
    }

    /**
     * @param broker null unless the transport is RabbitMQ
     * @param kafka null unless the transport is Kafka
     * @param printer shows the link that somebody asks for on the login page
     */
    static DemoConsole start(
            int port, DatabaseAccess database, @Nullable URI broker, @Nullable String kafka, Consumer<URI> printer) {
        try {
            var services = Services.builder().database(database.jdbcUrl(), database.user(), database.password());
            if (broker != null) services.broker(broker.toString());
            if (kafka != null) services.kafka(kafka);
            return new DemoConsole(StandaloneConsole.on(services.build())
                    .port(port)
                    .printLinks(printer)
                    .start());
        } catch (UnreachableException e) {
            throw new DemoException("The console cannot start: " + e.address() + " " + e.reason() + ". " + e.remedy());
        } catch (IOException e) {
            throw new DemoException(
                    "The console cannot start on port " + port + ": " + e.getMessage() + ". Use --console-port.", e);
        }
    }

    /** Returns a new link that logs in once. */
    URI loginLink() {
        return console.loginLink();
    }

    @Override
    public void close() {
        console.close();
    }
}
