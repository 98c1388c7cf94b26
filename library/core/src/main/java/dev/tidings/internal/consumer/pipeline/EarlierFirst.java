package dev.tidings.internal.consumer.pipeline;

import dev.tidings.Message;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets a delivery wait for the earlier ones that it {@linkplain JointHandler#mustFollow must follow}. A batch leaves
 * messages over, and its thread handles them one by one, while other threads go on with later ones.
 *
 * <p>Each thread handles its deliveries in the order of their arrival. So the earliest one never waits. Thread-safe.
 */
final class EarlierFirst implements DeliveryOrder {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    private final JointHandler handler;
    private final boolean decodesAtOnce;
    private final Consumer<InboundMessage> workers;
    private final Environment environment;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition someEnded = lock.newCondition();
    private final Set<InboundMessage> unfinished = new LinkedHashSet<>(); // guarded by lock

    /** @param decodesAtOnce whether most messages follow others, and would wait for each undecoded one */
    EarlierFirst(
            JointHandler handler, boolean decodesAtOnce, Consumer<InboundMessage> workers, Environment environment) {
        this.decodesAtOnce = decodesAtOnce;
        this.workers = workers;
        this.handler = handler;
        this.environment = environment;
    }

    /** Passes a delivery on under the lock, so that the workers see the same order. */
    @Override
    public void submit(InboundMessage delivery) {
        if (decodesAtOnce) delivery.content();
        lock.lock();
        try {
            unfinished.add(delivery);
            workers.accept(delivery);
        } finally {
            lock.unlock();
        }
    }

    /** Later deliveries wait on threads, which must end too. */
    @Override
    public void left(InboundMessage delivery) {
        ended(delivery);
    }

    @Override
    public void ended(InboundMessage delivery) {
        lock.lock();
        try {
            if (unfinished.remove(delivery)) someEnded.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the message may be handled. An interrupt does not end the wait; a shutdown ends the earlier ones. */
    @Override
    public void awaitTurn(InboundMessage inbound) {
        var earlier = inbound.claim() == null ? mustFollow(inbound) : null;
        if (earlier == null) return;
        lock.lock();
        try {
            while (isBehind(inbound, earlier)) awaitAnEnd();
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("CatchingUnchecked") // its attempt decodes it again, and reports the failure
    private @Nullable Predicate<Message<?>> mustFollow(InboundMessage inbound) {
        try {
            var message = inbound.content().message();
            return message == null ? null : handler.mustFollow(message);
        } catch (RuntimeException | Error e) {
            return null;
        }
    }

    /** Only its own thread may decode a delivery. Until then, it may be any message. */
    private boolean isBehind(InboundMessage inbound, Predicate<Message<?>> earlier) {
        for (var other : unfinished) {
            if (other.equals(inbound)) return false;
            var message = other.decoded();
            if (message == null || earlier.test(message)) return true;
        }
        return false;
    }

    private void awaitAnEnd() {
        try {
            var unused = environment.awaitNanos(someEnded, LOOK_AGAIN.toNanos());
        } catch (InterruptedException e) {
            // The last handler has left it, or the consumer stops. Then no attempt begins after the wait.
        }
    }
}
