package dev.tidings.internal.consumer;

import dev.tidings.Subscription;
import dev.tidings.internal.background.AllSteps;
import dev.tidings.internal.background.FaultLog;
import dev.tidings.internal.consumer.concurrency.FairQueue;
import dev.tidings.internal.consumer.concurrency.Gates;
import dev.tidings.internal.consumer.concurrency.Workers;
import dev.tidings.internal.consumer.intake.Followers;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.consumer.intake.MessageReader;
import dev.tidings.internal.consumer.intake.Postponement;
import dev.tidings.internal.consumer.intake.QueueOrder;
import dev.tidings.internal.consumer.intake.ReturnReader;
import dev.tidings.internal.consumer.intake.StoredCopies;
import dev.tidings.internal.consumer.pipeline.BatchRunner;
import dev.tidings.internal.consumer.pipeline.DeliveryOrder;
import dev.tidings.internal.consumer.pipeline.QueueKind;
import dev.tidings.internal.consumer.pipeline.SubjectLines;
import dev.tidings.internal.monitoring.ConsumerState;
import dev.tidings.internal.monitoring.HeldMessage;
import dev.tidings.internal.monitoring.LastEmpty;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Consumes one queue: fetches messages, hands them to worker threads, and shuts down in order. */
final class QueueConsumer {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final QueueSubscription subscription;
    private final Parts parts;
    private final DeliveryOrder order;
    private final Workers<InboundMessage> workers;
    private final Fetching fetching;
    private final LastEmpty lastEmpty = new LastEmpty();
    private final Environment environment;
    private final ReentrantLock lifecycle = new ReentrantLock();
    private boolean isStarted; // guarded by lifecycle
    private volatile CountDownLatch postponed = new CountDownLatch(0);

    /** The parts that a message passes, in that order. */
    record Parts(
            Source source,
            StoredCopies copies,
            MessageReader reader,
            FairQueue<InboundMessage> waiting,
            QueueKind kind,
            Gates gates,
            BatchRunner batches,
            MessageProcessor processor,
            OrderParts ordering) {}

    /** @param followers null without a store */
    record OrderParts(
            QueueOrder order, QueueTurn turn, @Nullable Followers followers) {}

    QueueConsumer(QueueSubscription subscription, Broker broker, Parts parts, Environment environment) {
        this.subscription = subscription;
        this.environment = environment;
        this.parts = parts;
        this.workers = new Workers<>(
                subscription.queue(),
                parts.waiting(),
                parts.batches().canShare() ? this::handleWithOthers : this::handleInTurn,
                environment);
        this.order = parts.kind()
                .rules()
                .orderOf(new SubjectLines.Parts(
                        subscription.queue(),
                        parts.ordering().order(),
                        parts.kind().deduplication(),
                        workers::submit,
                        this::starves,
                        this::movedToStore,
                        environment));
        this.fetching = new Fetching(subscription, broker, parts, this::receive, environment);
    }

    ConsumerState state() {
        var breaker = subscription.circuitBreaker();
        var state = breaker == null ? null : breaker.state();
        boolean isShut = parts.gates().areShut();
        int busy = isShut ? 0 : workers.busy(); // the threads only wait then
        return new ConsumerState(
                subscription.queue(), busy, state, subscription.ageBudget(), held(), lastEmpty, isShut);
    }

    OrderParts ordering() {
        return parts.ordering();
    }

    boolean isReading() {
        return !parts.gates().areShut() && fetching.isConsuming();
    }

    /** Returns for how long the oldest delivery has been here. */
    Duration longestHeld() {
        long now = environment.nanoTime();
        long longest = 0;
        for (var each : workers.unfinished()) {
            var cameAt = each.cameAt();
            if (cameAt != null) longest = Math.max(longest, now - cameAt);
        }
        return Duration.ofNanos(longest);
    }

    /** Tells the store of the oldest events that are here, so that other instances wait for them. */
    void noteOldest() throws SQLException {
        for (var each : workers.unfinished()) parts.ordering().order().received(each);
    }

    /** Returns the exchanges whose events may have a subject. */
    Set<String> doubtedExchanges() {
        var exchanges = new TreeSet<String>();
        var handled = parts.reader().handled();
        for (var type : handled.types().all())
            if (type.isOrdered()
                    && (type.declaresSubject() || subscription.bareRules().subject() != null))
                exchanges.addAll(handled.exchangesOf(type));
        for (var each : subscription.patterns()) exchanges.add(each.exchange());
        return exchanges;
    }

    private boolean starves() {
        var followers = parts.ordering().followers();
        return workers.busy() < subscription.concurrency()
                && fetching.held() >= fetching.prefetch() / 4
                && !parts.gates().areShut()
                && followers != null
                && !followers.isCrowded();
    }

    private void movedToStore(InboundMessage delivery) {
        delivery.ended();
        lookForFollowers(delivery);
    }

    private void lookForFollowers(InboundMessage ended) {
        var followers = parts.ordering().followers();
        if (followers != null) followers.ended(ended);
    }

    private List<HeldMessage> held() {
        return workers.unfinished().stream()
                .filter(message -> message.claim() == null)
                .map(InboundMessage::times)
                .toList();
    }

    void start() {
        lifecycle.lock();
        try {
            if (isStarted || isStopping()) return;
            isStarted = true;
            fetching.start();
            parts.copies().start(returning());
        } finally {
            lifecycle.unlock();
        }
    }

    private ReturnReader.Receiver returning() {
        return new ReturnReader.Receiver() {
            @Override
            public void submit(InboundMessage message) {
                if (!order.submitStored(message)) workers.submit(message);
            }

            @Override
            public void lookAgain() {
                workers.lookAgain();
            }

            @Override
            public List<InboundMessage> takeWaiting() {
                var taken = workers.takeReturned();
                taken.forEach(order::ended); // the store keeps their places
                return taken;
            }
        };
    }

    private boolean isStopping() {
        return parts.gates().stopping().begun();
    }

    /**
     * Stops fetching. Messages that no handler has begun go back to the broker the first time, and otherwise move to
     * the store.
     *
     * @param unbegun collects the claims of such messages from the store; the caller releases them
     */
    void stopFetching(Collection<Claimed> unbegun) {
        var gates = parts.gates();
        lifecycle.lock();
        try {
            var redelivered = isStopping() ? List.<InboundMessage>of() : fetching.reserveRedelivered();
            gates.stopping().begin();
            AllSteps.run(List.of(
                    fetching::stop,
                    gates.breaker()::lookAgain,
                    gates.breaker()::close,
                    () -> leave(unbegun),
                    () -> postpone(redelivered)));
        } finally {
            lifecycle.unlock();
        }
    }

    String queue() {
        return subscription.queue();
    }

    @Nullable
    String whyStandBack() {
        return parts.kind().rules().whyStandBack();
    }

    /** Returns whether the state has changed. */
    boolean setPaused(boolean paused) {
        boolean changes = parts.gates().pause().set(paused);
        if (changes) fetching.lookAgain();
        return changes;
    }

    void databaseIsSilent(boolean isSilent) {
        fetching.databaseIsSilent(isSilent);
    }

    /** Runs on its own thread, so that an outage of the database cannot hold up the caller. */
    private void postpone(List<InboundMessage> reserved) {
        if (reserved.isEmpty()) return;
        var postponement = new Postponement(parts.copies(), parts.kind().deduplication());
        var done = new CountDownLatch(1);
        postponed = done;
        Thread.ofVirtual().name("tidings-give-back").start(() -> {
            try {
                postponement.moveOrGiveBack(reserved);
            } finally {
                done.countDown();
            }
        });
    }

    private void leave(Collection<Claimed> unbegun) {
        var waiting = new ArrayList<>(workers.drainWaiting());
        waiting.addAll(order.drain());
        for (var message : waiting) {
            var claim = message.claim();
            if (claim == null) {
                order.left(message);
                message.giveBack();
            } else {
                message.done();
                unbegun.add(claim);
            }
        }
    }

    /** Waits for the handlers, and interrupts those that do not end in time. */
    void awaitHandlers(Duration timeout) {
        long deadline = environment.nanoTime() + timeout.toNanos();
        if (!workers.awaitIdle(timeout)) {
            log.warn(
                    "interrupting handlers at shutdown, queue={} timeout={} s; their messages come again",
                    subscription.queue(),
                    timeout.toSeconds());
            parts.gates().stopping().callTime();
            workers.interrupt();
        }
        try {
            environment.await(postponed, Duration.ofNanos(Math.max(0, deadline - environment.nanoTime())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        fetching.handlersEnded();
        var followers = parts.ordering().followers();
        if (followers != null) followers.stop();
    }

    private void receive(InboundMessage message) {
        if (!message.redelivered()) message.publishedAfter(lastEmpty.time());
        if (isStopping()) {
            message.giveBack();
            return;
        }
        parts.ordering().turn().arrived(message, fetching.held() >= subscription.concurrency());
        order.submit(message);
    }

    /** During a stop, the message may have gone back to the broker, so nothing may follow it. */
    private void passTurn(InboundMessage message) {
        lookForFollowers(message);
        if (isStopping()) order.left(message);
        else order.ended(message);
    }

    private void handleInTurn(InboundMessage message) {
        try {
            if (!isStopping()) order.awaitTurn(message);
            handle(message);
        } catch (RuntimeException | Error e) {
            order.left(message);
            throw e;
        }
        passTurn(message);
    }

    private void handle(InboundMessage message) {
        if (isStopping()) { // a thread took it before the waiting messages were given back
            message.giveBack();
            return;
        }
        try {
            if (parts.ordering().turn().admits(message)) parts.processor().process(message);
        } finally {
            message.ended();
        }
    }

    /**
     * Handles the message in a batch with others that already wait. Messages that the batch leaves out are handled one
     * by one.
     */
    private void handleWithOthers(InboundMessage first) {
        var messages = new ArrayList<InboundMessage>();
        messages.add(first);
        try {
            handleTogether(messages);
        } finally {
            messages.forEach(order::left); // after an internal error, some have not ended
        }
    }

    private void handleTogether(List<InboundMessage> messages) {
        var batches = parts.batches();
        var first = messages.getFirst();
        var gates = parts.gates();
        if (first.claim() == null && gates.pause().pass()) messages.addAll(workers.takeFresh(largestBatch() - 1));
        var left = new LinkedHashSet<>(messages);
        for (var group : batches.groupsOf(
                messages.stream().filter(parts.ordering().turn()::admits).toList())) {
            if (!gates.rate().pass(group.size()) || !mayBegin()) break;
            for (var handled : gates.isolation().amongOthers(() -> batches.run(group, this::mayBegin)))
                if (isSettled(handled)) left.remove(handled);
        }
        for (var message : messages) if (!left.contains(message)) passTurn(message);
        handleEach(left);
    }

    /** A batch begins its messages at once, so it must not exceed the rate of a second. */
    private int largestBatch() {
        int perSecond = subscription.maxPerSecond();
        return perSecond == 0 ? subscription.batch() : Math.min(perSecond, subscription.batch());
    }

    private boolean mayBegin() {
        return !parts.gates().pause().isPaused() && !isStopping();
    }

    /** Settles a message. If that fails, the message is handled again and found to be a duplicate. */
    private boolean isSettled(InboundMessage handled) {
        try {
            handled.done();
            handled.ended();
            return true;
        } catch (RuntimeException | Error e) {
            FaultLog.tell(() -> log.error("internal error; cannot settle {}", handled, e));
            return false;
        }
    }

    /** Handles all messages, even if one causes an internal error. */
    private void handleEach(Collection<InboundMessage> messages) {
        AllSteps.run(messages.stream()
                .<Runnable>map(each -> () -> handleInTurn(each))
                .toList());
    }
}
