package dev.tidings.spring.internal.messaging;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * The lifecycle of Tidings: starts last and stops consuming first. So handlers still have database and broker, and late
 * HTTP requests can still publish. Closing the {@link Tidings} bean stops the rest.
 */
public final class ConsumingLifecycle implements SmartLifecycle, ApplicationListener<AvailabilityChangeEvent<?>> {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final Tidings tidings;
    private final SubscribeMethods methods;
    private volatile boolean running;
    private volatile boolean stopped;
    private volatile boolean wasReady;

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

    /** Handlers cannot wait for the application's work at the start, because that work may wait for a handler. */
    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        if (!event.getState().equals(ReadinessState.ACCEPTING_TRAFFIC) || wasReady) return;
        wasReady = true;
        var early = methods.all().stream().filter(SubscribeMethod::hasRun).toList();
        var work = early.isEmpty() ? List.of() : methods.startupWork();
        if (!work.isEmpty())
            log.warn(
                    "handlers have run before the work at the start had ended, handlers={} work={}; if that work loads"
                            + " something that a handler needs, load it in a @PostConstruct method instead",
                    early,
                    work);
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
