package dev.tidings.spring.internal.messaging;

import dev.tidings.Tidings;
import org.springframework.context.SmartLifecycle;

/**
 * The lifecycle of Tidings: starts last and stops consuming first. So handlers still have database and broker, and late
 * HTTP requests can still publish. Closing the {@link Tidings} bean stops the rest.
 */
public final class ConsumingLifecycle implements SmartLifecycle {

    private final Tidings tidings;
    private final SubscribeMethods methods;
    private volatile boolean running;
    private volatile boolean stopped;

    public ConsumingLifecycle(Tidings tidings, SubscribeMethods methods) {
        this.tidings = tidings;
        this.methods = methods;
    }

    @Override
    public void start() {
        if (stopped)
            throw new IllegalStateException(
                    "Tidings cannot consume again after a stop. Close this context, and create a new one.");
        methods.requireComplete();
        methods.all().forEach(SubscribeMethod::requireReachable);
        methods.watchRetries();
        tidings.start();
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        stopped = true;
        tidings.stopConsuming();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Returns the highest phase, which stops before the web server's graceful shutdown. */
    @Override
    public int getPhase() {
        return DEFAULT_PHASE;
    }

    /** Returns false, because consuming cannot start again after a stop. */
    @Override
    public boolean isPauseable() {
        return false;
    }
}
