package dev.tidings.kafka.internal.consumer;

import dev.tidings.BrokerCondition;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.cluster.Cluster;
import java.time.Duration;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The loop that fetches for one queue, and reports why it cannot. Only its own thread calls the methods of a pass. */
public abstract sealed class QueueReader implements BackgroundTask.Pass permits GroupReader, TemporaryReader {
    static final Duration SOON = Duration.ofMillis(100);

    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(3);

    public final String queue;
    final Cluster cluster;
    public final Dispatcher dispatcher;
    public final BackgroundTask task;

    QueueReader(String queue, Cluster cluster) {
        this.queue = queue;
        this.cluster = cluster;
        this.dispatcher = new Dispatcher(queue);
        this.task = Calls.loop(queue + "-fetch", this);
    }

    /** Fetches once, and returns the sleep until the next time. */
    abstract Duration fetch();

    /** Closes the consumer and its deliveries, if there is one. */
    abstract void leave();

    abstract String rights();

    @Override
    public final Duration run() {
        try {
            return fetch();
        } catch (KafkaException e) {
            leave();
            if (!Calls.isOutage(e)) {
                report(
                        Calls.reasonOf(e),
                        e instanceof AuthorizationException ? rights() : "Check the properties of the consumer.");
                return AFTER_REFUSAL;
            }
            if (!task.isStopping()) log.warn("cannot fetch, queue={}; retrying: {}", queue, Calls.reasonOf(e));
            return Duration.ofSeconds(1);
        }
    }

    @Override
    public final void failed() {
        leave();
    }

    @Override
    public final void end(boolean interrupted) {
        leave();
        resolve();
    }

    final void report(String reason, String remedy) {
        cluster.state().report(new BrokerCondition("consumer of " + queue, reason, remedy));
    }

    final void resolve() {
        cluster.state().resolve("consumer of " + queue);
    }

    public final void stop() {
        task.stop();
        dispatcher.stop();
    }
}
