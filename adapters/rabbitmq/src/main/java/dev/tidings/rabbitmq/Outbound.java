package dev.tidings.rabbitmq;

import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import dev.tidings.MessageProperties;
import dev.tidings.internal.background.FaultLog;
import dev.tidings.spi.PublishOutcome;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The publishes of one channel that wait to be written, in order. Separate threads write them. So a blocked socket does
 * not block callers, and an interrupted caller does not close the socket.
 *
 * <p>There are two writers, of which one writes at a time. Virtual callers use a virtual thread, which runs on the same
 * carrier as soon as the caller waits. Other callers use a platform thread, which does not need a free carrier.
 */
final class Outbound {

    private static final Logger log = LoggerFactory.getLogger(Outbound.class);

    private static final PublishOutcome CLOSED = new PublishOutcome.NotSent("the connection closed before it was sent");
    private static final PublishOutcome LATE = new PublishOutcome.NotSent("the broker accepts no data");

    private final Channel channel;
    private final Gathering socket;
    private final PendingConfirms confirms;
    private final Duration timeout;
    private final ConcurrentLinkedQueue<Publish> waiting = new ConcurrentLinkedQueue<>();
    private final ReentrantLock writing = new ReentrantLock();
    private final Writer virtual = new Writer(Thread.ofVirtual().name("tidings-writer-virtual"));
    private final Writer platform = new Writer(Thread.ofPlatform().daemon().name("tidings-writer"));
    private volatile long writingSince; // 0 while nobody writes
    private @Nullable Publish interrupted; // written when the channel closed; guarded by writing
    private volatile @Nullable Consumer<Publish> successor; // gets the unwritten publishes

    /** @param timeout how long a write may take before the socket is closed */
    Outbound(Channel channel, Gathering socket, PendingConfirms confirms, Duration timeout) {
        this.channel = channel;
        this.socket = socket;
        this.confirms = confirms;
        this.timeout = timeout;
    }

    void start() {
        virtual.thread.start();
        platform.thread.start();
    }

    void add(Publish publish) {
        waiting.add(publish);
        // A running writer checks the queue again before it ends.
        if (!writing.isLocked()) (Thread.currentThread().isVirtual() ? virtual : platform).asked.release();
        if (!channel.isOpen()) passOn();
    }

    /** Ends the writers. Unwritten publishes wait for a successor. */
    void channelClosed() {
        virtual.asked.release();
        platform.asked.release();
    }

    /** Waits until no writer is running. No other begins, because the channel is closed. */
    void awaitWriter() {
        lockWriting();
        writing.unlock();
    }

    /**
     * Waits for the writers to stop. After the timeout, closes the socket, because nobody else does so for a closed
     * channel.
     */
    private void lockWriting() {
        if (writing.tryLock()) return;
        try {
            if (writing.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        socket.cut();
        writing.lock();
    }

    /** Returns the unwritten publishes, in their order. */
    List<Publish> unsent() {
        var unsent = new ArrayList<Publish>();
        becomeSucceededBy(unsent::add);
        return unsent;
    }

    void handOverTo(Outbound next) {
        becomeSucceededBy(next::add);
    }

    /** Settles all waiting and later publishes as not sent. */
    void giveUp() {
        becomeSucceededBy(publish -> {
            if (publish.claim()) publish.settle(CLOSED);
        });
    }

    private void becomeSucceededBy(Consumer<Publish> next) {
        lockWriting();
        try {
            if (interrupted != null) next.accept(interrupted);
            interrupted = null;
            for (var publish = waiting.poll(); publish != null; publish = waiting.poll()) next.accept(publish);
            successor = next;
        } finally {
            writing.unlock();
        }
        passOn(); // another thread may have added one before it saw the successor
    }

    private void passOn() {
        var next = successor;
        if (next == null) return;
        synchronized (waiting) { // keeps the order of each thread's messages
            passOnTo(next);
        }
    }

    private void passOnTo(Consumer<Publish> next) {
        for (var publish = waiting.poll(); publish != null; publish = waiting.poll()) next.accept(publish);
    }

    /**
     * Settles publishes that have waited too long, and closes a socket that is blocked. Also wakes the platform writer,
     * in case no carrier was free for the virtual one.
     */
    void look(long now) {
        for (var publish : waiting) if (publish.waitedLongerThan(timeout, now) && publish.claim()) publish.settle(LATE);
        if (!waiting.isEmpty()) platform.asked.release();
        long since = writingSince;
        if (since != 0 && now - since > timeout.toNanos()) socket.cut();
    }

    /**
     * Aborts the channel after an error. Without its writer it would never send anything, and the next channel has a
     * new one.
     */
    @SuppressWarnings("CatchingUnchecked")
    private void writeOrAbort() {
        try {
            writeWaiting();
        } catch (Throwable e) {
            FaultLog.tell(() -> log.error("internal error; closing the publishing channel", e));
            abort();
        }
    }

    private void writeWaiting() {
        while (channel.isOpen() && !waiting.isEmpty() && writing.tryLock()) {
            Unwritable unwritable;
            try {
                unwritable = writeAll();
            } finally {
                writingSince = 0;
                writing.unlock();
            }
            if (unwritable != null) giveUp(unwritable);
        }
    }

    /** Writes all waiting publishes in as few system calls as possible. */
    private @Nullable Unwritable writeAll() {
        socket.gather();
        try {
            while (channel.isOpen()) {
                var publish = waiting.poll();
                if (publish == null) break;
                if (!publish.claim()) continue; // it was too late
                var unwritable = writeOrSettle(publish);
                if (unwritable != null) return unwritable;
            }
            return null;
        } finally {
            flush();
        }
    }

    private @Nullable Unwritable writeOrSettle(Publish publish) {
        try {
            long now = System.nanoTime();
            writingSince = now | 1;
            publish.written(now);
            return write(publish);
        } catch (RuntimeException | Error e) { // claimed here, so only this method can settle it
            return new Unwritable(publish, Reason.of(e));
        }
    }

    @SuppressWarnings("CatchingUnchecked")
    private @Nullable Unwritable write(Publish publish) {
        var message = publish.message();
        long number = channel.getNextPublishSeqNo();
        try {
            var properties = Properties.outgoing(numbered(message.properties(), number));
            if (publish.priority() != null)
                properties = properties.builder().priority(publish.priority()).build();
            confirms.expect(number, publish);
            channel.basicPublish(message.exchange(), message.routingKey(), true, properties, message.body());
            return null;
        } catch (AlreadyClosedException e) { // nothing was written
            confirms.forget(number, publish);
            publish.unclaim();
            interrupted = publish;
            return null;
        } catch (IOException e) {
            confirms.lost(number); // a part may have been sent
            return null;
        } catch (Throwable e) { // this publish needs a verdict after any error
            confirms.forget(number, publish);
            return new Unwritable(publish, Reason.of(e));
        }
    }

    @SuppressWarnings("CatchingUnchecked")
    private void flush() {
        writingSince = System.nanoTime() | 1;
        try {
            socket.release();
        } catch (Throwable e) { // nobody knows how many messages were sent
            FaultLog.tell(() -> log.debug("cannot send all gathered messages: {}", Reason.of(e)));
            abort();
        }
    }

    /**
     * Aborts the channel. The client may have counted a message that the broker has not seen, which would make all
     * later numbers wrong.
     */
    private void giveUp(Unwritable unwritable) {
        abort();
        unwritable.publish().settle(new PublishOutcome.Refused(unwritable.reason()));
    }

    /** Closes the channel. Publishes in flight are unknown. */
    private void abort() {
        try {
            channel.abort();
        } catch (IOException e) {
            log.debug("the channel is gone: {}", Reason.of(e));
        } finally {
            confirms.channelClosed();
        }
    }

    /** Adds a number to a message without an id, so that a return can be matched. */
    private static MessageProperties numbered(MessageProperties properties, long number) {
        return properties.messageId() != null ? properties : PendingConfirms.numbered(properties, number);
    }

    /** A message for which the client threw an exception. */
    private record Unwritable(Publish publish, String reason) {}

    private final class Writer {

        private final Semaphore asked = new Semaphore(0);
        private final Thread thread;

        Writer(Thread.Builder builder) {
            this.thread = builder.unstarted(this::writeUntilClosed);
        }

        private void writeUntilClosed() {
            try {
                while (channel.isOpen()) {
                    asked.acquire();
                    asked.drainPermits();
                    writeOrAbort();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // never happens
            }
        }
    }
}
