package dev.tidings.rabbitmq;

import static java.util.Objects.requireNonNullElse;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.BrokerCondition;
import dev.tidings.internal.background.FaultLog;
import dev.tidings.internal.broker.PrefetchWindow;
import dev.tidings.internal.broker.ReaderTag;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.IncomingMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A consumer of one queue, which outlives its channels. Each consumer has its own channel, because some brokers count
 * the prefetch per channel and because a channel error then affects only one consumer.
 */
final class QueueReader {

    private static final Logger log = LoggerFactory.getLogger(QueueReader.class);
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);
    private static final Duration LASTING = Duration.ofSeconds(5);

    private static final Duration ASKS_AGAIN_AFTER = Duration.ofMillis(200);

    /** The broker drops a dead connection after two heartbeats. */
    private static final Duration OTHERS_LEAVE_WITHIN = Duration.ofMinutes(3);

    /** Each change of the prefetch needs a new channel, so bursts must not cause one each. */
    private static final Duration NARROWS_AFTER = Duration.ofSeconds(10);

    /**
     * At a consumer timeout, RabbitMQ 4.3 takes back only the expired deliveries, and the next consumer gets later ones
     * before the rest. This argument raises the timeout to 24 days. Earlier versions ignore it, and take back all.
     */
    private static final Map<String, Object> ORDERED = Map.of("x-consumer-timeout", Integer.MAX_VALUE);

    private final String queue;
    private final PrefetchWindow window;
    private final Consumer<Delivery> receiver;
    private final Runnable ended;
    private final ScheduledExecutorService clock;
    private final Conditions conditions;
    private final @Nullable TemporaryQueue temporary;
    private final Retry retry = new Retry(LONGEST_WAIT);
    private @Nullable Receiver current; // guarded by this
    private final List<Receiver> replaced = new ArrayList<>(); // guarded by this; their deliveries are still handled
    private volatile long since; // when the current channel was opened
    private String tag = ""; // guarded by this
    private @Nullable ReaderTag shown; // guarded by this
    private @Nullable Long waitsSince; // guarded by this
    private volatile boolean cancelled;

    /** @param ended called when the channel or its consumer has ended and must be replaced */
    QueueReader(
            String queue,
            int prefetch,
            Consumer<Delivery> receiver,
            Runnable ended,
            ScheduledExecutorService clock,
            Conditions conditions) {
        this(queue, PrefetchWindow.fixed(prefetch), receiver, ended, clock, conditions, null);
    }

    /** @param temporary creates a queue for each channel; null if the queue is durable */
    QueueReader(
            String queue,
            PrefetchWindow window,
            Consumer<Delivery> receiver,
            Runnable ended,
            ScheduledExecutorService clock,
            Conditions conditions,
            @Nullable TemporaryQueue temporary) {
        this.temporary = temporary;
        this.conditions = conditions;
        this.queue = queue;
        this.window = window;
        this.receiver = receiver;
        this.ended = ended;
        this.clock = clock;
    }

    /** The doctor reads it through the management plug-in. */
    synchronized void show(ReaderTag reader) {
        shown = reader;
    }

    String queue() {
        return queue;
    }

    boolean isTemporary() {
        return temporary != null;
    }

    /** Returns the broker's name for the queue. */
    String address() {
        return temporary == null ? queue : requireNonNullElse(temporary.address(), queue);
    }

    /** Returns whether the channel is lost and must be replaced now. Somebody may have deleted the queue. */
    synchronized boolean hasLostChannel() {
        return isMissing() && current != null && retry.waitAt(System.nanoTime()) == 0;
    }

    /** @return nanoseconds until the next attempt to open a channel; {@link Long#MAX_VALUE} if none is missing */
    synchronized long untilRetry(long now) {
        return isMissing() ? retry.waitAt(now) : Long.MAX_VALUE;
    }

    private boolean isMissing() {
        return !cancelled && (current == null || !current.getChannel().isOpen());
    }

    /**
     * Starts to read on this connection, unless it already does or must wait for its next attempt.
     *
     * @param ordered whether the queue has one active consumer
     * @param isAlone whether it must wait until the queue has no other consumer
     * @return false if the broker says that there is no such queue
     * @throws IOException if the connection fails, but not if the broker refuses the consumer
     */
    synchronized boolean readOn(Connection connection, boolean ordered, boolean isAlone) throws IOException {
        if (!isMissing() || retry.waitAt(System.nanoTime()) > 0) return true;
        try {
            if (isAlone && mustWait(connection)) return true;
            if (ordered || isAlone) openOrdered(connection);
            else open(connection, Map.of(), window.size());
            conditions.resolve(about());
            return true;
        } catch (IOException | ShutdownSignalException e) {
            var refusal = Refusal.of(e);
            if (refusal == null) throw e;
            retry.failed(System.nanoTime());
            conditions.report(
                    temporary == null
                            ? new BrokerCondition(about(), refusal.reason(), remedy(refusal.code()))
                            : new BrokerCondition(
                                    about(), temporary.reason(refusal), temporary.remedy(refusal.code())));
            if (!connection.isOpen()) throw e;
            return refusal.code() != AMQP.NOT_FOUND;
        }
    }

    /** An earlier consumer may hold older messages, also one of this instance whose connection the broker still keeps. */
    private boolean mustWait(Connection connection) {
        var depth = QueueDepths.ask(connection, List.of(queue), name -> name).get(queue);
        long now = System.nanoTime();
        if (depth == null || depth.consumers() == 0) {
            waitsSince = null;
            return false;
        }
        if (waitsSince == null) waitsSince = now;
        retry.reset();
        retry.failed(now + ASKS_AGAIN_AFTER.toNanos());
        if (now - waitsSince > OTHERS_LEAVE_WITHIN.toNanos())
            conditions.report(new BrokerCondition(
                    about(),
                    "the queue has another consumer, and the order of its messages needs a single one",
                    "Stop the other consumer. If both must read the queue, set the subscription's ordered to none"));
        return true;
    }

    /** From RabbitMQ 4.3.2 on, a classic queue refuses the argument, because it has no such timeout. */
    private void openOrdered(Connection connection) throws IOException {
        try {
            open(connection, ORDERED, window.wide());
        } catch (IOException e) {
            var refusal = Refusal.of(e);
            if (refusal == null || refusal.code() != AMQP.PRECONDITION_FAILED) throw e;
            open(connection, Map.of(), window.wide());
        }
    }

    @SuppressWarnings("CatchingUnchecked")
    private void open(Connection connection, Map<String, Object> arguments, int prefetch) throws IOException {
        conditions.forget(aboutOversized()); // the message comes again if it is still there
        var opened = Channels.open(connection);
        try {
            var reading = new Receiver(opened, prefetch);
            opened.basicQos(prefetch);
            if (temporary != null) tag = temporary.consumeOn(opened, reading);
            else if (shown == null) tag = opened.basicConsume(queue, false, arguments, reading);
            else tag = opened.basicConsume(queue, false, shown.text(), false, false, arguments, reading);
            current = reading;
            since = System.nanoTime();
            // It is called at once if the channel is already closed.
            opened.addShutdownListener(signal -> ended(signal, reading));
            if (prefetch > window.narrow()) narrowLater(reading);
        } catch (Throwable e) {
            opened.abort(); // an unknown consumer would keep messages
            throw e;
        }
    }

    /** Gives the queue a consumer with another prefetch, because a quorum queue cannot change that of a running one. */
    @SuppressWarnings("ReferenceEquality") // each channel has its own receiver
    private synchronized void replace(Receiver old, int prefetch) {
        var oldTag = tag;
        var channel = old.getChannel();
        try {
            if (cancelled || current != old || !channel.isOpen()) return;
            if (!window.keepsOrder()) open(channel.getConnection(), Map.of(), prefetch);
            old.isReplaced = true;
            replaced.removeIf(each -> !each.getChannel().isOpen());
            replaced.add(old);
            channel.basicCancel(oldTag);
            if (!window.keepsOrder()) return;
            giveBack(old); // two channels would return their messages in any order
            open(channel.getConnection(), Map.of(), prefetch);
        } catch (IOException | ShutdownSignalException e) {
            log.info("{}: cannot change the prefetch: {}", queue, Reason.of(e));
            if (old.isReplaced) giveBack(old);
        } finally {
            old.acks.hurry();
            if (isMissing()) ended.run();
        }
    }

    private void replaceSoon(Receiver old, int prefetch) {
        try {
            Thread.ofPlatform().daemon().name("tidings-prefetch").start(() -> replace(old, prefetch));
        } catch (OutOfMemoryError e) {
            old.acks.hurry();
        }
    }

    /** The broker takes back a delivery that is under way at the cancel. So a single handler, which keeps the order, stays wide. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task ends by itself
    private void narrowLater(Receiver wide) {
        if (window.keepsOrder()
                || cancelled
                || clock.isShutdown()
                || !wide.getChannel().isOpen()) return;
        Runnable look = () -> {
            if (window.wasQuickWithin(NARROWS_AFTER.toNanos()) || !wide.acks.isIdle()) narrowLater(wide);
            else replaceSoon(wide, window.narrow());
        };
        clock.schedule(look, NARROWS_AFTER.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Delays the replacement of a short-lived channel, so that a message that kills its channel does not cause a busy
     * loop. Runs on the connection's thread without a lock, because the lock's owner may wait for this thread.
     */
    private void ended(ShutdownSignalException signal, Receiver reading) {
        if (cancelled || (reading.isReplaced && signal.isInitiatedByApplication())) return;
        long now = System.nanoTime();
        if (now - since > LASTING.toNanos()) retry.reset();
        else if (!signal.isHardError()) retry.failed(now);
        if (!signal.isHardError() && !signal.isInitiatedByApplication())
            FaultLog.tell(() -> log.warn("{}: channel closed: {}", queue, Reason.of(signal)));
        ended.run();
    }

    private String about() {
        return "consumer of " + queue;
    }

    private String aboutOversized() {
        return "large message in " + queue;
    }

    private static String remedy(int code) {
        return switch (code) {
            case AMQP.ACCESS_REFUSED ->
                "Give the user read permission on the queue, and check that no other consumer uses it exclusively";
            case AMQP.NOT_FOUND -> "It begins as soon as the queue exists";
            case AMQP.RESOURCE_LOCKED -> "Close the other connection, which uses the queue exclusively";
            default -> "Tidings tries again; see the broker's log";
        };
    }

    /** Closes the channel if the queue has no consumer although this one seems to read. The next pass opens another. */
    synchronized void reopenIfForgotten(Connection connection) {
        if (temporary != null || cancelled || current == null || isMissing()) return;
        var depth = QueueDepths.ask(connection, List.of(queue)).get(queue);
        if (depth != null && depth.consumers() == 0) giveBack(current);
    }

    /** Ends new deliveries. Current ones can still be settled on their channel. */
    synchronized void cancel() {
        cancelled = true;
        conditions.forget(about());
        conditions.forget(aboutOversized());
        if (current == null || !current.getChannel().isOpen()) return;
        try {
            current.acks.hurry(); // before another consumer gets the next messages
            current.getChannel().basicCancel(tag);
        } catch (IOException | AlreadyClosedException e) {
            log.debug("{}: channel closed during the cancel: {}", queue, Reason.of(e));
        }
    }

    /** Closes the channel, with its consumer and all unsettled messages. For the broker this is one event. */
    synchronized void giveBack() {
        cancelled = true;
        conditions.forget(about());
        conditions.forget(aboutOversized());
        replaced.forEach(this::giveBack);
        if (current != null) giveBack(current);
    }

    private void giveBack(Receiver reading) {
        if (!reading.getChannel().isOpen()) return;
        try {
            reading.acks.hurry(); // before another consumer gets the next messages
            reading.getChannel().close();
        } catch (IOException | TimeoutException | AlreadyClosedException e) {
            log.debug("{}: channel closed during the return of its messages: {}", queue, Reason.of(e));
        }
    }

    /** Sends waiting acks before the connection closes. Runs on the thread that opens channels. */
    synchronized void sendAcks() {
        if (current != null) current.acks.hurry();
    }

    private final class Receiver extends DefaultConsumer {

        private final Acks acks;
        private final List<Delivery> oversized = new ArrayList<>(); // the client calls one method at a time

        private final AtomicBoolean mayWiden;
        private volatile int kept; // the number of oversized ones
        private volatile boolean isReplaced;

        Receiver(Channel channel, int prefetch) {
            super(channel);
            this.mayWiden = new AtomicBoolean(prefetch < window.wide());
            this.acks = new Acks(channel, prefetch, clock, this::close, this::acked);
        }

        private void acked() {
            window.ended();
            widenIfHeld();
        }

        /** A single handler first finishes the messages of this channel. */
        private void widenIfHeld() {
            if (mayWiden.get()
                    && acks.areHeldWith(window.keepsOrder() ? kept : Integer.MAX_VALUE)
                    && mayWiden.getAndSet(false)) replaceSoon(this, window.wide());
        }

        @Override
        public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
            if (!acks.admits(envelope.getDeliveryTag())) return;
            if (mayWiden.get()) // an oversized message keeps its place for good
            acks.holdWhenFull(window.size() == window.wide()
                    || !oversized.isEmpty()
                    || OversizedBodies.skippedSize(body) > 0);
            var open = acks.delivered(envelope.getDeliveryTag()); // before an ack for several can include it
            var message = new IncomingMessage(
                    queue, envelope.getExchange(), envelope.getRoutingKey(), Properties.incoming(properties), body);
            if (message.properties().headers().containsValue(HeaderFrame.INSTEAD))
                log.warn(
                        "{}: message id={} has a header that the client cannot read; it says {}",
                        queue,
                        message.properties().messageId(),
                        HeaderFrame.INSTEAD);
            var delivery = new ChannelDelivery(getChannel(), acks, open, message, envelope.isRedeliver());
            long skipped = OversizedBodies.skippedSize(body);
            if (skipped == 0) receiver.accept(delivery);
            else if (temporary == null) keep(delivery, skipped);
            else replaceQueue(skipped);
            widenIfHeld();
        }

        /** The consumer of a temporary queue learns of a missed message by its new queue. */
        private void replaceQueue(long size) {
            log.warn("{}: a message of {} bytes is too large; replacing the temporary queue", queue, size);
            close();
        }

        /** Leaves a message unsettled, because only the broker has its body. A return would bring it back at once. */
        private void keep(Delivery delivery, long size) {
            oversized.add(delivery);
            kept = oversized.size();
            var id = delivery.message().properties().messageId();
            if (!cancelled) conditions.report(OversizedBodies.condition(aboutOversized(), id, size));
        }

        /** Comes after the last delivery, so the channel stays open for deliveries that were under way at the cancel. */
        @Override
        public void handleCancelOk(String tag) {
            oversized.forEach(Delivery::requeue);
            acks.finish();
        }

        /** Closes the channel, so that many short-lived consumers do not use up the broker's channels. */
        private void close() {
            // The caller must not wait for the broker.
            Thread.startVirtualThread(() -> {
                try {
                    getChannel().abort();
                } catch (IOException | RuntimeException e) {
                    log.debug("{}: channel closed: {}", queue, Reason.of(e));
                }
            });
        }

        /**
         * The queue was deleted, or its leader moved. Closes the whole channel, so that the next consumer begins with a
         * new one.
         */
        @Override
        public void handleCancel(String tag) throws IOException {
            log.warn("{}: the broker cancelled the consumer; starting another", queue);
            acks.hurry();
            getChannel().abort();
        }
    }
}
