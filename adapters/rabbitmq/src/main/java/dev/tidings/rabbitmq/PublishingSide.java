package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.internal.background.FaultLog;
import dev.tidings.spi.Environment;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The publishing connection: the topology, and one confirming channel after the other.
 *
 * <p>If the broker refuses a message, it closes the whole channel. {@link Isolation} then finds that message and sends
 * the others again, so only the culprit is refused. Unwritten publishes wait for the next channel. Messages like the
 * ones that were refused recently go through {@link Quarantine}, which uses its own channels.
 */
final class PublishingSide implements ConnectionSupervisor.Wanted {

    private static final Logger log = LoggerFactory.getLogger(PublishingSide.class);

    /** The shortest time between two replacements of a channel because of a nack. */
    private static final Duration RENEWAL = Duration.ofSeconds(5);

    /** How long a new channel, and with it all publishing, waits for the confirms of the last one. */
    private static final Duration LONGEST_BREAK = Duration.ofMillis(250);

    private final DeclaredTopology topology;
    private final Duration timeout;
    private final int maxInFlight;
    private final Semaphore window;
    private final Supplier<BrokerStatus> status;
    private final Ended ended;
    private final Environment environment;
    private final Quarantine quarantine = new Quarantine(this::tryAlone, this::forward);
    private volatile @Nullable Connection connection;
    private volatile @Nullable ConfirmingChannel channel;
    private volatile boolean closed;
    private volatile Shared listener = new Shared(); // for the current channel
    private volatile @Nullable CountDownLatch renewal; // publishing waits for its end
    private long renewedAt; // only for the supervisor's thread

    /** Called when the channel has closed or must be replaced. */
    interface Ended {
        /** @param byAMessage true if the connection works, so that the next channel need not wait */
        void tell(boolean byAMessage);
    }

    /**
     * @param timeout how long a publish waits for room, and then for its confirm
     * @param maxInFlight how many publishes may wait for their confirms
     */
    record Limits(Duration timeout, int maxInFlight) {}

    PublishingSide(
            DeclaredTopology topology,
            Limits limits,
            Supplier<BrokerStatus> status,
            Ended ended,
            Environment environment) {
        this.topology = topology;
        this.timeout = limits.timeout();
        this.maxInFlight = limits.maxInFlight();
        this.window = new Semaphore(maxInFlight);
        this.status = status;
        this.ended = ended;
        this.environment = environment;
        this.renewedAt = environment.nanoTime() - RENEWAL.toNanos();
    }

    DeclaredTopology topology() {
        return topology;
    }

    CompletionStage<PublishOutcome> publish(OutgoingMessage message) {
        return publish(message, null);
    }

    CompletionStage<PublishOutcome> publish(OutgoingMessage message, @Nullable Integer priority) {
        if (closed) return notSent("this broker client is closed");
        if (status.get() instanceof BrokerStatus.Blocked(var reason)) return notSent(reason);
        var current = channel;
        if (current == null || !(status.get() instanceof BrokerStatus.Connected))
            return notSent("not connected to the broker");
        var misfit = Properties.misfit(message, current.frameMax());
        if (misfit != null) return CompletableFuture.completedStage(new PublishOutcome.Refused(misfit));
        try {
            var renewal = this.renewal;
            if (renewal != null) renewal.await(2 * LONGEST_BREAK.toNanos(), TimeUnit.NANOSECONDS);
            if (!window.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS))
                return notSent(maxInFlight + " publishes already wait for their confirms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return notSent("interrupted before it was sent");
        }
        var publish = new Publish(message, priority, window::release);
        if (!quarantine.takes(publish)) current.add(publish);
        return publish.verdict();
    }

    private static CompletionStage<PublishOutcome> notSent(String reason) {
        return CompletableFuture.completedStage(new PublishOutcome.NotSent(reason));
    }

    @Override
    @SuppressWarnings("CatchingUnchecked") // the publishes of the closed channel need a verdict
    public void mend(Connection connection) throws IOException, TimeoutException {
        this.connection = connection;
        var current = channel;
        var closed = current == null || current.isOpen() ? null : current;
        try {
            // Somebody may have deleted an exchange.
            if (closed != null && closed.closedBecauseOf() == AMQP.NOT_FOUND) topology.forget();
            topology.declareOn(connection);
            if (closed != null) isolate(connection, closed);
            if (closed != null || current == null) {
                var next = open(connection);
                if (closed != null) closed.handOverTo(next);
                channel = next;
            } else {
                renewAfterRefusal(connection, current);
            }
        } catch (Throwable e) {
            if (closed != null) closed.giveUp();
            throw e;
        }
    }

    @Override
    public void mended() {
        topology.tell(); // callers that waited for the topology may publish now
    }

    @Override
    public long untilRetry(long now) {
        long untilRenewal = listener.hasRefused ? Math.max(0, renewedAt + RENEWAL.toNanos() - now) : Long.MAX_VALUE;
        return Math.min(untilRenewal, topology.untilRetry(now));
    }

    /**
     * Replaces the channel after a refusal. RabbitMQ tells a channel that a queue is full, but not that there is room
     * again. A new channel learns the current state.
     */
    private void renewAfterRefusal(Connection connection, ConfirmingChannel current) throws IOException {
        long now = environment.nanoTime();
        if (!listener.hasRefused || now - renewedAt < RENEWAL.toNanos()) return;
        renewedAt = now;
        if (!(status.get() instanceof BrokerStatus.Connected)) return; // a blocked broker opens no channel
        var last = listener;
        var next = open(connection);
        awaitConfirms();
        last.isRetired = true;
        channel = next;
        current.retire(next);
    }

    /** Waits until the last channel's publishes have their verdicts, to keep the order of each thread's messages. */
    private void awaitConfirms() {
        var over = new CountDownLatch(1);
        renewal = over;
        try {
            awaitVerdicts(LONGEST_BREAK);
        } finally {
            renewal = null;
            over.countDown();
        }
    }

    @Override
    public void refused(BrokerCondition connection) {
        topology.tellRefused(connection);
    }

    private ConfirmingChannel open(Connection connection, ConfirmingChannel.Listener listener) throws IOException {
        return ConfirmingChannel.open(connection, timeout, listener);
    }

    private ConfirmingChannel open(Connection connection) throws IOException {
        var shared = new Shared();
        var opened = open(connection, shared);
        listener = shared;
        return opened;
    }

    /** The listener to the shared publishing channel. */
    private final class Shared implements ConfirmingChannel.Listener {

        private volatile boolean hasRefused;
        private volatile boolean isRetired;

        @Override
        public void closed(ShutdownSignalException signal) {
            if (!isRetired) ended.tell(ConfirmingChannel.isBecauseOfAMessage(signal));
        }

        @Override
        public void refused() {
            if (hasRefused || isRetired) return;
            hasRefused = true;
            ended.tell(true);
        }
    }

    private void isolate(Connection connection, ConfirmingChannel current) throws IOException {
        var suspects = current.suspects();
        if (suspects.isEmpty()) return;
        FaultLog.tell(() -> log.warn(
                "publishing: the broker closed the channel: {}; sending {} messages again to find the cause",
                current.reason(),
                suspects.size()));
        new Isolation(each -> open(connection, each), quarantine::refused).resolve(suspects);
    }

    private Isolation.@Nullable Refusal tryAlone(Publish publish) throws IOException {
        var current = connection;
        if (current == null) throw new IOException("not connected to the broker");
        return Isolation.alone(each -> open(current, each), publish);
    }

    private void forward(Publish publish) {
        var current = channel;
        if (current == null) publish.settle(new PublishOutcome.NotSent("the connection was lost before it was sent"));
        else current.add(publish);
    }

    @Override
    public void lost() {
        var last = channel;
        channel = null;
        connection = null;
        if (last != null) last.giveUp();
        topology.forget();
    }

    /** Accepts no more publishes, and waits until all have their verdicts, at most for {@code atMost}. */
    void stop(Duration atMost) {
        closed = true;
        awaitVerdicts(atMost);
    }

    private void awaitVerdicts(Duration atMost) {
        try {
            if (environment.tryAcquire(window, maxInFlight, atMost)) window.release(maxInFlight);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Settles all remaining publishes, after the last connection has closed. */
    void end() {
        var last = channel;
        if (last != null) last.giveUp();
    }
}
