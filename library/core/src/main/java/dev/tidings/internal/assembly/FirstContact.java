package dev.tidings.internal.assembly;

import dev.tidings.BrokerRefusalException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.change.ChangeWatch;
import dev.tidings.internal.change.OwnedQueues;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.Topology;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first calls to the database and the broker. A wrong configuration fails the start, and an outage does not. Only
 * the starting thread uses it.
 */
final class FirstContact {

    /** Users know this logger by its name. */
    private static final Logger log = LoggerFactory.getLogger("dev.tidings.Tidings");

    private final Blueprint.Settings settings;
    private final Environment environment;
    private boolean isDatabaseUp;
    private boolean hasClaimed;

    FirstContact(Blueprint.Settings settings, Environment environment) {
        this.settings = settings;
        this.environment = environment;
    }

    void verify(StoreParts store, KeyedFormat format) {
        try {
            store.verify();
            format.verify();
            isDatabaseUp = true;
        } catch (UnavailableException e) {
            log.warn("database not available yet, starting without it: {}", e.getMessage());
        }
    }

    boolean isDatabaseUp() {
        return isDatabaseUp;
    }

    void connect(Broker broker, Topology topology, OwnedQueues queues, ChangeWatch changes) {
        changes.start(isDatabaseUp, topology, part -> connect(broker, part, queues));
    }

    /** Returns whether the broker has answered. A foreign queue must not get this service's bindings. */
    boolean connect(Broker broker, Topology topology, OwnedQueues queues) {
        broker.start();
        if (!hasClaimed && !topology.queues().isEmpty()) {
            hasClaimed = true;
            if (!declare(broker, Topology.empty())) {
                var unused = broker.declare(topology); // a refusal becomes a condition
                return false;
            }
            queues.claim(broker.admin().queues());
        }
        if (!declare(broker, topology)) return false;
        broker.admin().types().requireAgreed();
        broker.admin().queues().requireLossless();
        return true;
    }

    /** Returns whether the broker has answered. */
    @SuppressWarnings("FutureReturnValueIgnored") // the first future has the result
    private boolean declare(Broker broker, Topology topology) {
        var declared = broker.declare(topology).toCompletableFuture();
        var settled = new CountDownLatch(1);
        declared.whenComplete((done, failure) -> settled.countDown());
        try {
            if (environment.await(settled, settings.startTimeout())) declared.get();
            else log.warn("broker not available yet, starting without it: {}", broker.status());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof BrokerRefusalException && !settings.failFast())
                log.warn("starting without the parts that the broker refuses (logged above); trying them again");
            else if (e.getCause() instanceof RuntimeException failure) throw failure;
            else throw new IllegalStateException(e.getCause());
        }
        return declared.isDone();
    }
}
