package dev.tidings.spring.internal.console;

import dev.tidings.console.Console;
import dev.tidings.operations.services.Services;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/** Runs the console with the application, so that bulk jobs continue before anybody opens a page. */
final class ConsoleLifecycle implements SmartLifecycle {

    /** Below the phases of the web server: the console starts before the first request, and stops after the last. */
    private static final int PHASE = DEFAULT_PHASE - 4096;

    private final Supplier<Services> services;
    private volatile @Nullable Console console;

    ConsoleLifecycle(Supplier<Services> services) {
        this.services = services;
    }

    /** Returns null before the start and after the stop. */
    @Nullable
    Console console() {
        return console;
    }

    @Override
    public void start() {
        if (console == null) console = Console.start(services.get());
    }

    @Override
    public void stop() {
        var running = console;
        console = null;
        if (running != null) running.close();
    }

    @Override
    public boolean isRunning() {
        return console != null;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
