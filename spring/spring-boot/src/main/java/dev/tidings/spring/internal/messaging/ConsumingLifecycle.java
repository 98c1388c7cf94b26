package dev.tidings.spring.internal.messaging;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * The lifecycle of Tidings: starts last and stops consuming first. So handlers still have database and broker, and late
 * HTTP requests can still publish. Closing the {@link Tidings} bean stops the rest.
 */
public final class ConsumingLifecycle implements SmartLifecycle, ApplicationListener<ApplicationReadyEvent> {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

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

    /** Handlers cannot wait for the runners, because a runner may wait for a handler. */
    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        var runners = Stream.<Class<?>>of(ApplicationRunner.class, CommandLineRunner.class)
                .flatMap(type -> Stream.of(methods.beans().getBeanNamesForType(type, true, false)))
                .toList();
        var early = methods.all().stream().filter(SubscribeMethod::hasRun).toList();
        if (!runners.isEmpty() && !early.isEmpty())
            log.warn(
                    "handlers have run before the runners had ended, handlers={} runners={}; if a runner loads something"
                            + " that a handler needs, load it in a @PostConstruct method instead",
                    early,
                    runners);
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
