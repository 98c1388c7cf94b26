package dev.tidings.spring.internal.messaging;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * The lifecycle of Tidings: starts last and stops consuming first. So handlers still have database and broker, and late
 * HTTP requests can still publish. Closing the {@link Tidings} bean stops the rest. Handlers begin when the application is
 * ready, because its runners may load what they need.
 */
public final class ConsumingLifecycle implements SmartLifecycle, ApplicationListener<AvailabilityChangeEvent<?>> {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final Tidings tidings;
    private final SubscribeMethods methods;
    private volatile boolean running;
    private volatile boolean stopped;
    private final boolean awaitsRunners;
    private final CountDownLatch waiting = new CountDownLatch(1);

    public ConsumingLifecycle(Tidings tidings, SubscribeMethods methods, boolean awaitsRunners) {
        this.awaitsRunners = awaitsRunners;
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
        if (awaitsRunners) {
            tidings.startWithoutConsuming();
            Thread.ofVirtual().name("tidings-runners").start(this::reportLongWait);
        } else {
            tidings.start();
        }
        running = true;
    }

    /** Tidings cannot tell a slow runner from one that waits for a handler. */
    private void reportLongWait() {
        try {
            while (!waiting.await(30, TimeUnit.SECONDS))
                log.warn(
                        "handlers wait until the application's runners and ready listeners have ended. If one waits for a"
                                + " handler, or never returns, set tidings.handle-before-runners=true");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        if (!running || !event.getState().equals(ReadinessState.ACCEPTING_TRAFFIC)) return;
        waiting.countDown();
        tidings.start();
    }

    @Override
    public void stop() {
        running = false;
        stopped = true;
        waiting.countDown();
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
