package dev.tidings.internal.publish;

import dev.tidings.NoReplyException;
import dev.tidings.NotPublishedException;
import dev.tidings.Requester;
import dev.tidings.TidingsException;
import dev.tidings.UnroutableException;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.Environment;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.TemporaryConsumer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue for the replies to this instance, and the requests that wait for one. The first request creates it.
 * Thread-safe.
 */
final class ReplyQueue implements TemporaryConsumer {

    static final String NAME = "tidings.replies";

    private static final Logger log = LoggerFactory.getLogger(Requester.class);

    private static final int PREFETCH = 256;

    private final Broker broker;
    private final Environment environment;
    private final ReentrantLock consuming =
            new ReentrantLock(); // not the next lock: the broker calls back under its own
    private final ReentrantLock lock = new ReentrantLock(); // guards the fields below that are not volatile
    private final Condition changed = lock.newCondition();
    private final Map<String, Awaited> waiting = new HashMap<>();
    private @Nullable String address;
    private boolean isClosed;
    private volatile boolean isConsumed;

    ReplyQueue(Broker broker, Environment environment) {
        this.broker = broker;
        this.environment = environment;
    }

    /**
     * Waits until the queue exists, and notes that a reply will come. The caller closes the result.
     *
     * @param key the correlation id of the reply
     * @throws NotPublishedException if there is no queue at the deadline
     */
    Awaited expect(String key, PendingMessage command, long deadline) {
        if (!isConsumed) consume();
        lock.lock();
        try {
            var awaited = new Awaited(key, awaitAddress(command, deadline), command);
            if (waiting.putIfAbsent(key, awaited) != null)
                throw new IllegalArgumentException("request " + command + ": another request with this id waits");
            return awaited;
        } finally {
            lock.unlock();
        }
    }

    private void consume() {
        consuming.lock();
        try {
            if (!isConsumed) broker.consumeTemporary(NAME, Set.of(), PREFETCH, this); // ends with the broker's client
            isConsumed = true;
        } finally {
            consuming.unlock();
        }
    }

    private String awaitAddress(PendingMessage command, long deadline) {
        try {
            long left = deadline - environment.nanoTime();
            while (address == null && !isClosed && left > 0) left = environment.awaitNanos(changed, left);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw notSent(command, "interrupted");
        }
        if (isClosed) throw notSent(command, "Tidings is closed");
        if (address == null)
            throw notSent(
                    command,
                    "the broker is not connected, or has not created the queue " + NAME + " in time; see the log");
        return address;
    }

    private static NotPublishedException notSent(PendingMessage command, String why) {
        return new NotPublishedException("request " + command + ": not sent: " + why);
    }

    @Override
    public void created(String created) {
        locked(() -> {
            address = created;
            changed.signalAll();
        });
    }

    @Override
    public void delivered(Delivery delivery) {
        var reply = delivery.message();
        delivery.ack();
        locked(() -> {
            var awaited = waiting.get(reply.properties().correlationId());
            if (awaited == null || !awaited.complete(reply)) log.debug("dropped a late or duplicate reply, {}", reply);
        });
    }

    @Override
    public void lost(String lost) {
        locked(() -> {
            if (lost.equals(address)) address = null;
            for (var awaited : waiting.values())
                if (awaited.address.equals(lost)) awaited.end("the connection to the broker was lost");
        });
    }

    void close() {
        locked(() -> {
            isClosed = true;
            changed.signalAll();
            for (var awaited : waiting.values()) awaited.end("Tidings was closed");
        });
    }

    private void locked(Runnable change) {
        lock.lock();
        try {
            change.run();
        } finally {
            lock.unlock();
        }
    }

    /** One request that waits. The first outcome counts; the queue's lock guards it. */
    final class Awaited implements AutoCloseable {

        private final String key;
        private final String address;
        private final PendingMessage command;
        private final CountDownLatch ended = new CountDownLatch(1);
        private @Nullable IncomingMessage reply;
        private @Nullable TidingsException unsent;
        private @Nullable String why;

        private Awaited(String key, String address, PendingMessage command) {
            this.key = key;
            this.address = address;
            this.command = command;
        }

        String key() {
            return key;
        }

        String address() {
            return address;
        }

        private boolean isOpen() {
            return ended.getCount() > 0;
        }

        private boolean complete(IncomingMessage first) {
            if (!isOpen()) return false;
            reply = first;
            ended.countDown();
            return true;
        }

        private void end(String reason) {
            if (isOpen()) why = reason;
            ended.countDown();
        }

        /** Reports that no queue has the command. */
        void fail(TidingsException verdict) {
            locked(() -> {
                if (isOpen()) unsent = verdict;
                ended.countDown();
            });
        }

        /** Waits for the reply. Exceptions are made here, so that they have the caller's stack. */
        IncomingMessage reply(long deadline, Duration timeout) {
            try {
                if (!environment.await(ended, Duration.ofNanos(deadline - environment.nanoTime())))
                    locked(() -> end("the timeout of " + timeout.toMillis() + " ms is over"));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                locked(() -> end("the thread was interrupted"));
            }
            if (reply != null) return reply;
            if (unsent instanceof UnroutableException)
                throw new UnroutableException(String.valueOf(unsent.getMessage()));
            if (unsent != null) throw new NotPublishedException(String.valueOf(unsent.getMessage()));
            throw new NoReplyException(
                    "request " + command + ": no reply, " + why + "; the command may still take effect", null);
        }

        @Override
        public void close() {
            locked(() -> waiting.remove(key));
        }
    }
}
