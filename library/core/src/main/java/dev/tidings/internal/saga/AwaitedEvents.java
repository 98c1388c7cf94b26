package dev.tidings.internal.saga;

import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.Ordering;
import dev.tidings.Place;
import dev.tidings.PublishOptions;
import dev.tidings.Transaction;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.saga.WaitSignal.Spread;
import dev.tidings.internal.saga.WaitSignal.TimeIsUp;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.SagaWaits.Match;
import dev.tidings.internal.store.SagaWaits.Waiter;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.subscription.Subtypes;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Keeps the events that the versions of one saga wait for, and tells the waiting sagas. Each saga then applies the event
 * like a reply: in its own transaction, context and version (ADR 35). Thread-safe.
 */
final class AwaitedEvents {

    /** The most sagas that one transaction tells. */
    private static final int PAGE = 100;

    /** The store locks keys, so all transactions take them in one order. */
    static final Comparator<Match> LOCK_ORDER = Comparator.comparing(Match::key).thenComparing(Match::step);

    private final String name;
    private final OtherVersions others;
    private final EventShelf shelf;
    private final EventTurns turns;
    private final List<VersionWaits> versions;
    private final MessageTypes events;

    private final SagaWaits store;

    /** @param processes the newest last */
    AwaitedEvents(List<SagaProcess<?>> processes, VersionWaits.Parts parts) {
        this.name = processes.getLast().saga().name();
        var known = processes.stream().map(each -> each.saga().version()).toList();
        this.others = new OtherVersions(name, known, parts.store());

        this.shelf = new EventShelf(name, parts.store(), this::tellWaiters);
        this.turns = new EventTurns(processes, others, this::setAside);
        this.versions = processes.stream().map(SagaProcess::waits).toList();
        this.events = Subtypes.withoutInherited(
                parts.types(),
                processes.stream()
                        .flatMap(each -> each.saga().awaited().stream())
                        .toList());

        this.store = parts.store();
    }

    /** A dead letter blocks no later event, because a timeout would not wait for it. */
    SagaQueue queue() {
        var subscription = QueueSubscription.of(SagaQueues.events(name))
                .own()
                .ordered(Ordering.SKIP)
                .keptBy(Spread.class, (message, incoming, tx) -> spread((Spread) message.data(), message, tx))
                .keptBy(TimeIsUp.class, (message, incoming, tx) -> passOn((TimeIsUp) message.data(), tx));
        subscription = subscription.keptBy(
                events.all().stream().map(MessageType::javaClass).toList(), this::keep);
        if (events.all().stream().anyMatch(MessageType::isEventClass))
            subscription = subscription.toleratingBare(Place.header(BinaryHeaders.TYPE_ID));
        return new SagaQueue(subscription, turns);
    }

    /** Restores one event that was set aside for a version of this instance. Returns false if none is behind. */
    boolean catchUp(UnitOfWork unitOfWork) throws Exception {
        for (var version : versions) {
            if (!version.isBehind()) continue;
            version.setBehind(unitOfWork.call(null, tx -> shelf.restoreNext(version, tx)));
            return true;
        }
        return false;
    }

    static SagaWaits.Event event(Message<?> message, IncomingMessage incoming) {
        return new SagaWaits.Event(message.source(), message.id(), message.type(), incoming);
    }

    private void setAside(Message<?> message, IncomingMessage incoming, Transaction tx) throws SQLException {
        shelf.setAside(others.awaiting(message.type()), event(message, incoming), tx);
    }

    private void keep(Message<?> message, IncomingMessage incoming, Transaction tx) throws SQLException {
        setAside(message, incoming, tx);
        var times = new TreeMap<Match, Duration>(LOCK_ORDER);
        for (var version : versions)
            version.matchesOf(message, incoming)
                    .forEach((match, time) -> times.merge(match, time, BinaryOperator.maxBy(Duration::compareTo)));
        for (var each : times.entrySet()) {
            store.keep(tx.connection(), each.getKey(), event(message, incoming), each.getValue());
            tellWaiters(each.getKey(), message, tx);
        }
    }

    private void tellWaiters(Match match, Message<?> message, Transaction tx) throws SQLException {
        var waiters = store.waiters(tx.connection(), match, null, PAGE);
        // A saga takes a key under its own lock. So this transaction, which has the key, must lock no saga.
        if (waiters.size() < PAGE && waiters.stream().allMatch(Waiter::isOpen))
            for (var waiter : waiters) tell(waiter, match.step(), message, tx);
        else tx.publish(new Spread(match.step(), match.key(), null), toOwnQueue());
    }

    /** Notes a late event here, because the version of an ended saga may have no consumer any more. */
    private void spread(Spread spread, Message<?> message, Transaction tx) throws SQLException {
        if (spread.key().isEmpty()) {
            shelf.retry(spread.step(), versions, tx);
            return;
        }
        var match = new Match(name, spread.step(), spread.key());
        var waiters = store.waiters(tx.connection(), match, spread.after(), PAGE);
        for (var waiter : waiters) {
            if (waiter.isOpen()) tell(waiter, spread.step(), message, tx);
            else store.close(tx.connection(), waiter.saga(), spread.step(), 0);
        }
        if (waiters.size() == PAGE)
            tx.publish(new Spread(spread.step(), spread.key(), waiters.getLast().saga()), toOwnQueue());
    }

    /** The saga's next messages keep its correlation id, and join the trace of the event. */
    private void tell(Waiter waiter, String step, Message<?> cause, Transaction tx) {
        var trace = cause.correlation();
        var correlation = new Correlation(waiter.correlationId(), cause.id(), trace.traceparent(), trace.tracestate());
        tx.publish(
                new WaitSignal.Look(),
                WaitSignal.toStep(name, waiter.version(), waiter.saga(), step).correlation(correlation));
    }

    private void passOn(TimeIsUp signal, Transaction tx) {
        tx.publish(signal, WaitSignal.toStep(name, signal.version(), signal.saga(), signal.step()));
    }

    private PublishOptions toOwnQueue() {
        return WaitSignal.toQueue(SagaQueues.events(name));
    }
}
