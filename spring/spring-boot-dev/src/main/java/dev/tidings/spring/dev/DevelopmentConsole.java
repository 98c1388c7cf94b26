package dev.tidings.spring.dev;

import dev.tidings.console.standalone.StandaloneConsole;
import dev.tidings.operations.services.Services;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.internal.console.OwnService;
import dev.tidings.spring.internal.properties.TidingsProperties;
import dev.tidings.spring.internal.transaction.DatabaseSelection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;

/** The console for the database for development. It has its own port on loopback and its own login. */
final class DevelopmentConsole implements ApplicationListener<ApplicationEvent> {

    private final ConfigurableApplicationContext context;
    private volatile @Nullable StandaloneConsole console;

    DevelopmentConsole(ConfigurableApplicationContext context) {
        this.context = context;
    }

    /** The events of child contexts come here too. */
    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        var running = console;
        if (event instanceof ApplicationReadyEvent ready && context.equals(ready.getApplicationContext())) start();
        else if (event instanceof ContextClosedEvent && context.equals(event.getSource()) && running != null)
            running.close();
    }

    private void start() {
        var properties = context.getBeanProvider(TidingsProperties.class).getIfAvailable();
        var database = context.getBeanProvider(DatabaseSelection.class).getIfAvailable();
        if (properties == null || database == null || properties.console().enabled()) return;
        if (context.getBeanProvider(Store.class).getIfAvailable() == null) return;
        var services = OwnService.of(properties, database.dataSource(), context);
        // The server's thread is a daemon if its starter is one. So a program without other work still ends.
        var started = CompletableFuture.supplyAsync(() -> serve(services.get()), Thread::startVirtualThread)
                .join();
        console = started;
        print(started.loginLink());
    }

    private static StandaloneConsole serve(Services services) {
        try {
            return StandaloneConsole.on(services)
                    .port(0)
                    .printLinks(DevelopmentConsole::print)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("The console for development cannot start", e);
        }
    }

    /** The link logs in, so it goes to the terminal and stays out of the log. */
    private static void print(URI link) {
        System.out.println("Tidings console: " + link);
    }
}
