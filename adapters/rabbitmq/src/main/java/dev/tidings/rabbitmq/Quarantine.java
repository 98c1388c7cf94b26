package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AlreadyClosedException;
import dev.tidings.internal.background.FaultLog;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The publishes that the broker will probably refuse by closing their channel. It did so recently for the same exchange
 * and routing key, or for a message of this size.
 *
 * <p>One publish at a time is tried on a separate channel. If the broker refuses it, waiting ones with the same
 * exchange and routing key are refused as well, without being sent. If the broker accepts it, they go to the shared
 * channel, in order. Thread-safe.
 */
final class Quarantine {

    private static final Logger log = LoggerFactory.getLogger(Quarantine.class);

    /** Enough for the types and exchanges of one application. Beyond that, the oldest routes are forgotten. */
    private static final int MOST_ROUTES = 1_000;

    private static final int NOTHING_TOO_LARGE = Integer.MAX_VALUE;

    private final Trial trial;
    private final Consumer<Publish> ordinaryWay;
    private final Set<Route> refusedRoutes = new LinkedHashSet<>(); // guarded by this
    private final ArrayDeque<Publish> waiting = new ArrayDeque<>(); // guarded by this
    private int refusedSize = NOTHING_TOO_LARGE; // guarded by this
    private boolean working; // guarded by this
    private volatile boolean inUse; // false if there are no suspects; avoids the lock

    /** Sends one publish on a separate channel. */
    interface Trial {
        /** @return the refusal if the broker closed the channel because of the publish; null if it has a verdict */
        Isolation.@Nullable Refusal of(Publish publish) throws IOException;
    }

    private record Route(String exchange, String routingKey) {

        static Route of(OutgoingMessage message) {
            return new Route(message.exchange(), message.routingKey());
        }
    }

    Quarantine(Trial trial, Consumer<Publish> ordinaryWay) {
        this.trial = trial;
        this.ordinaryWay = ordinaryWay;
    }

    /** Returns whether the quarantine takes this publish. It then also settles it. */
    boolean takes(Publish publish) {
        if (!inUse) return false;
        synchronized (this) {
            if (!suspects(publish)) return false;
            waiting.add(publish);
            if (!working) {
                Thread.ofVirtual().name("tidings-quarantine").start(this::work);
                working = true; // only after the thread has started
            }
            return true;
        }
    }

    /** Remembers a refused message, if the broker will probably refuse similar ones. */
    synchronized void refused(Publish publish, Isolation.Refusal refusal) {
        var message = publish.message();
        switch (refusal.code()) {
            case AMQP.ACCESS_REFUSED, AMQP.NOT_FOUND -> {
                refusedRoutes.add(Route.of(message));
                if (refusedRoutes.size() > MOST_ROUTES) removeFirst(refusedRoutes.iterator());
            }
            case AMQP.PRECONDITION_FAILED -> {
                if (refusal.reason().contains("message size"))
                    refusedSize = Math.min(refusedSize, message.body().length);
            }
            default -> {}
        }
        noteUse();
    }

    private static void removeFirst(Iterator<Route> routes) {
        routes.next();
        routes.remove();
    }

    @SuppressWarnings("CatchingUnchecked") // only this thread settles the waiting publishes
    private void work() {
        for (var publish = next(); publish != null; publish = next()) {
            try {
                var refusal = trial.of(publish);
                if (refusal != null) settleThoseLike(publish, refusal);
                else if (wasTaken(publish)) release(publish);
            } catch (IOException | AlreadyClosedException e) { // the connection is lost, so none can be sent
                var notSent = new PublishOutcome.NotSent(Reason.of(e));
                publish.settle(notSent);
                for (var each : take(any -> true)) each.settle(notSent);
            } catch (Throwable e) {
                FaultLog.tell(() -> log.error("internal error; cannot try a publish", e));
                publish.settle(new PublishOutcome.NotSent(Reason.of(e)));
            }
        }
    }

    private synchronized @Nullable Publish next() {
        var next = waiting.poll();
        if (next == null) working = false;
        return next;
    }

    private static boolean wasTaken(Publish publish) {
        var outcome = publish.settled().getNow(null);
        return outcome instanceof PublishOutcome.Confirmed || outcome instanceof PublishOutcome.Unroutable;
    }

    private void settleThoseLike(Publish culprit, Isolation.Refusal refusal) {
        refused(culprit, refusal);
        culprit.settle(refusal.outcome());
        for (var each : take(faresAs(culprit, refusal))) each.settle(refusal.outcome());
    }

    private static Predicate<Publish> faresAs(Publish culprit, Isolation.Refusal refusal) {
        var route = Route.of(culprit.message());
        return switch (refusal.code()) {
            case AMQP.ACCESS_REFUSED, AMQP.NOT_FOUND ->
                each -> Route.of(each.message()).equals(route);
            default -> each -> false;
        };
    }

    /** Sends waiting publishes on the shared channel. The lock keeps later ones from overtaking them. */
    private synchronized void release(Publish publish) {
        refusedRoutes.remove(Route.of(publish.message()));
        if (publish.message().body().length >= refusedSize) refusedSize = NOTHING_TOO_LARGE;
        for (var each : take(waits -> !suspects(waits))) ordinaryWay.accept(each);
        noteUse();
    }

    private synchronized List<Publish> take(Predicate<Publish> wanted) {
        var taken = new ArrayList<Publish>();
        waiting.removeIf(each -> wanted.test(each) && taken.add(each));
        return taken;
    }

    /** Needs the lock. */
    private boolean suspects(Publish publish) {
        return publish.message().body().length >= refusedSize || refusedRoutes.contains(Route.of(publish.message()));
    }

    /** Needs the lock. */
    private void noteUse() {
        inUse = !refusedRoutes.isEmpty() || refusedSize != NOTHING_TOO_LARGE;
    }
}
