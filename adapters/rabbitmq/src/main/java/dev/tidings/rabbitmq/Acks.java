package dev.tidings.rabbitmq;

import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import dev.tidings.internal.background.FaultLog;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The acks of one channel. Acks cost the broker more than deliveries, so one frame acks all messages up to the first
 * that is still being handled. An ack waits until a quarter of the prefetch is ready, but at most 10 ms.
 * Thread-safe.
 */
final class Acks {

    private static final Logger log = LoggerFactory.getLogger(Acks.class);
    private static final int MOST_TO_WAIT_FOR = 64;
    private static final long LONGEST_WAIT_MICROS = 10_000;

    private final Channel channel;
    private final Gathering socket;
    private final ScheduledExecutorService clock;
    private final Runnable finished;
    private final Runnable acked;
    private final int prefetch;
    private final int enough;
    private long last; // the client delivers one message at a time
    private boolean hasGap;

    /**
     * Always taken before {@link #lock}. It keeps the order: the broker must not get an ack for several messages after
     * an ack with a higher tag.
     */
    private final ReentrantLock writing = new ReentrantLock();

    private final ReentrantLock lock = new ReentrantLock(); // guards the fields below; never held during a write
    private final Tag ends = new Tag(0); // end of the ring of unsettled tags; the lowest comes next
    private long[] waiting;
    private int count;
    private boolean scheduled;
    private boolean hurried;
    private boolean finishing;
    private int unacked; // as the broker will count them
    private boolean fills;
    private boolean isHeld;

    /**
     * @param finished called once, when no more acks can come; called with the lock held, so it must not wait for the
     *     broker
     */
    Acks(Channel channel, int prefetch, ScheduledExecutorService clock, Runnable finished) {
        this(channel, prefetch, clock, finished, () -> {});
    }

    /** @param acked called after each {@link #ack} */
    Acks(Channel channel, int prefetch, ScheduledExecutorService clock, Runnable finished, Runnable acked) {
        this.acked = acked;
        this.channel = channel;
        this.socket = Gathering.of(channel.getConnection());
        this.clock = clock;
        this.finished = finished;
        this.prefetch = prefetch;
        this.enough = Math.clamp(prefetch / 4, 1, MOST_TO_WAIT_FOR);
        this.waiting = new long[enough];
    }

    /** An unsettled delivery, linked to its neighbours. */
    static final class Tag {

        private final long number;
        private Tag before = this;
        private Tag after = this;

        private Tag(long number) {
            this.number = number;
        }
    }

    /**
     * Returns false if the client has dropped an earlier delivery, which an ack for several would include. It then closes
     * the channel, and the broker delivers the rest again in its order.
     */
    boolean admits(long number) {
        if (number == last + 1) return true;
        if (hasGap) return false;
        abort();
        hasGap = true;
        FaultLog.tell(() -> log.warn("the client has dropped a delivery; closing its channel, so that it comes again"));
        return false;
    }

    /** @param number one that {@link #admits} */
    Tag delivered(long number) {
        var tag = new Tag(number);
        lock.lock();
        try {
            tag.before = ends.before;
            tag.after = ends;
            ends.before.after = tag;
            ends.before = tag;
            isHeld |= ++unacked == prefetch && fills && !hurried;
        } finally {
            lock.unlock();
        }
        last = number;
        return tag;
    }

    /**
     * Sets whether acks wait for their full time, and stop altogether once the whole prefetch is here. No delivery is under
     * way then, so the consumer can be replaced. {@link #hurry()} lets them go.
     */
    void holdWhenFull(boolean holds) {
        lock.lock();
        try {
            fills = holds;
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the acks have stopped, and at most this many deliveries are not settled yet. */
    boolean areHeldWith(int unsettled) {
        lock.lock();
        try {
            return isHeld && unacked - count <= unsettled;
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the broker has been told of each delivery. */
    boolean isIdle() {
        lock.lock();
        try {
            return unacked == 0;
        } finally {
            lock.unlock();
        }
    }

    /** Acks a delivery. Call it once for each tag. */
    void ack(Tag tag) {
        boolean now;
        lock.lock();
        try {
            settled(tag);
            if (count == waiting.length) waiting = Arrays.copyOf(waiting, 2 * count); // writers are slow
            waiting[count++] = tag.number;
            now = hurried || (count >= enough && !fills) || (!scheduled && !schedule());
        } finally {
            lock.unlock();
        }
        if (now) send();
        acked.run();
    }

    /** Returns a message to its queue at once. Call it instead of {@link #ack}. */
    void requeue(Tag tag) throws IOException {
        writing.lock();
        try {
            channel.basicNack(tag.number, false, true); // while unsettled: so no ack for several messages includes it
            lock.lock();
            try {
                settled(tag);
                unacked--;
            } finally {
                lock.unlock();
            }
            tellIfFinished();
        } finally {
            writing.unlock();
        }
    }

    /** Sends all waiting acks. Later acks do not wait for others. */
    void hurry() {
        hurry(false);
    }

    /** Does the same as {@link #hurry()}, and reports the end when all deliveries are settled and all acks are sent. */
    void finish() {
        hurry(true);
    }

    private void hurry(boolean finish) {
        lock.lock();
        try {
            hurried = true;
            isHeld = false;
            finishing |= finish;
        } finally {
            lock.unlock();
        }
        send();
    }

    private static void settled(Tag tag) {
        tag.before.after = tag.after;
        tag.after.before = tag.before;
    }

    /** @return false if the clock is shut down or out of memory */
    @SuppressWarnings("FutureReturnValueIgnored") // the task ends by itself
    private boolean schedule() {
        try {
            clock.schedule(this::sendLate, LONGEST_WAIT_MICROS, TimeUnit.MICROSECONDS);
            scheduled = true;
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            return false;
        }
    }

    private void sendLate() {
        lock.lock();
        try {
            scheduled = false;
        } finally {
            lock.unlock();
        }
        send();
    }

    private void send() {
        writing.lock();
        try {
            var batch = take();
            if (batch.tags().length > 0) write(batch);
            tellIfFinished();
        } finally {
            writing.unlock();
        }
    }

    /** @param unsettled the lowest unsettled tag; all lower tags are acked or in this batch */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares batches
    private record Batch(long[] tags, long unsettled) {}

    private Batch take() {
        lock.lock();
        try {
            var tags = Arrays.copyOf(waiting, isHeld ? 0 : count);
            count -= tags.length;
            unacked -= tags.length;
            return new Batch(tags, ends.after == ends ? Long.MAX_VALUE : ends.after.number);
        } finally {
            lock.unlock();
        }
    }

    private void write(Batch batch) {
        try {
            socket.gather();
            try {
                writeFrames(batch);
            } finally {
                socket.release();
            }
        } catch (IOException | AlreadyClosedException e) {
            // The connection's reader reports the loss.
            log.debug("acks not sent, messages come again: count={} reason={}", batch.tags().length, Reason.of(e));
        } catch (RuntimeException | Error e) {
            FaultLog.tell(() -> log.error("internal error; {} messages are delivered again", batch.tags().length, e));
            abort();
        }
    }

    /**
     * Closes the channel, because nobody knows which acks were sent. The broker delivers all others again on the next
     * channel.
     */
    private void abort() {
        // The caller must not wait for the broker.
        Thread.startVirtualThread(() -> {
            try {
                channel.abort();
            } catch (IOException | RuntimeException e) {
                log.debug("the channel is gone: {}", Reason.of(e));
            }
        });
    }

    private void writeFrames(Batch batch) throws IOException {
        var tags = batch.tags();
        Arrays.sort(tags);
        int together = 0;
        while (together < tags.length && tags[together] < batch.unsettled()) together++;
        if (together > 0) channel.basicAck(tags[together - 1], together > 1);
        for (int i = together; i < tags.length; i++) channel.basicAck(tags[i], false);
    }

    private void tellIfFinished() {
        boolean all;
        lock.lock();
        try {
            all = finishing && count == 0 && ends.after == ends;
            if (all) finishing = false; // a late call would find the same
        } finally {
            lock.unlock();
        }
        if (all) finished.run();
    }
}
