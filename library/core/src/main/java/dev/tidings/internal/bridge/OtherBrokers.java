package dev.tidings.internal.bridge;

import dev.tidings.Subscription;
import dev.tidings.Trouble;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.AllSteps;
import dev.tidings.internal.broker.HostedService;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The brokers behind the sinks of one instance. It prepares each as for a service that only publishes. Thread-safe. */
final class OtherBrokers {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);
    private static final Duration DECLARES_WITHIN = Duration.ofSeconds(5);
    private static final Duration ASKS_EVERY = Duration.ofSeconds(10);

    private final MessageTypes types;
    private final Environment environment;

    // Guarded by this. A latch opens when the broker has answered the declaration of its exchange.
    private final IdentityHashMap<Broker, Map<String, CountDownLatch>> exchanges = new IdentityHashMap<>();
    private boolean isClosed;
    private List<Trouble> troubles = List.of();
    private @Nullable Long askedAt;
    private boolean isAsking;

    OtherBrokers(MessageTypes types, Environment environment) {
        this.types = types;
        this.environment = environment;
    }

    /** Starts the broker and declares the exchange, without waiting. */
    synchronized CountDownLatch declare(Broker broker, String exchange) {
        if (isClosed) throw new UnavailableException("Tidings is closed");
        return exchanges.computeIfAbsent(broker, this::start).computeIfAbsent(exchange, name -> {
            var answered = new CountDownLatch(1);
            var unused = broker.declare(Topology.empty().exchange(name)).whenComplete((done, failure) -> {
                // The exchange may be usable as it is. If not, each send says why.
                if (failure != null)
                    log.warn("exchange of a sink not declared, exchange={}: {}", name, LogText.of(failure));
                answered.countDown();
            });
            return answered;
        });
    }

    private Map<String, CountDownLatch> start(Broker broker) {
        broker.admin().types().declare(types);
        broker.admin().host().serve(new HostedService(null, Set.of(), Set.of(), Set.of(), true));
        broker.start();
        return new HashMap<>();
    }

    /** @throws UnavailableException if no event may leave yet */
    void awaitExchange(Broker broker, String exchange) throws InterruptedException {
        if (!environment.await(declare(broker, exchange), DECLARES_WITHIN))
            throw new UnavailableException("no connection to " + broker.system() + ": " + broker.status());
    }

    /** Returns the last answer of the brokers, and asks again on another thread, because a broker may be slow. */
    synchronized List<Trouble> troubles() {
        long now = environment.nanoTime();
        if (!isClosed
                && !isAsking
                && !exchanges.isEmpty()
                && (askedAt == null || now - askedAt >= ASKS_EVERY.toNanos())) {
            isAsking = true;
            askedAt = now;
            var brokers = List.copyOf(exchanges.keySet());
            Thread.ofVirtual().name("tidings-sink-troubles").start(() -> ask(brokers));
        }
        return troubles;
    }

    private void ask(List<Broker> brokers) {
        var found = new ArrayList<Trouble>();
        try {
            for (var each : brokers) found.addAll(each.troubles());
        } catch (RuntimeException e) {
            log.debug("troubles of a sink's broker not read: {}", e.toString());
        } finally {
            synchronized (this) {
                troubles = List.copyOf(found);
                isAsking = false;
            }
        }
    }

    void close() {
        List<Runnable> steps;
        synchronized (this) {
            isClosed = true;
            steps = exchanges.keySet().stream()
                    .<Runnable>map(each -> each::close)
                    .toList();
        }
        AllSteps.run(steps);
    }
}
