package dev.tidings.internal.consumer;

import static java.util.Objects.requireNonNull;

import dev.tidings.BrokerStatus;
import dev.tidings.Ordering;
import dev.tidings.StoreException;
import dev.tidings.Subscription;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.DueWatch;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.consumer.intake.QueueOrder;
import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.OrderRecords;
import dev.tidings.internal.store.OrderRecords.Wish;
import dev.tidings.spi.Broker;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the store and the queues of one instance in step about their order: their starts, their turns, and the waits for
 * predecessors that do not come. An idle instance that takes no turns sends no statement for that. Thread-safe.
 */
final class OrderWatch implements Announcer {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);
    private static final Duration EVERY = Duration.ofSeconds(1);
    private static final Duration RENEWS_EVERY = QueueTurn.LEASE.dividedBy(4);
    private static final Duration JUDGES_EVERY = Duration.ofSeconds(10);
    private static final Duration REFRESHES_EVERY = Duration.ofMinutes(1);
    private static final Duration FIRST_LOOK = Duration.ofSeconds(5);
    private static final Duration UNTIL_WOKEN = Duration.ofHours(1);

    private final List<Watched> queues;
    private final Consumers.StorePorts store;
    private final Broker broker;
    private final Environment environment;
    private final QueueLag lag;
    private final BackgroundTask task;
    private final CountDownLatch firstLook = new CountDownLatch(1);
    private volatile DueWork.Found found = new DueWork.Found(Set.of(), false, false, false);
    private volatile long judgedAt;
    private volatile Set<String> unbound = Set.of();

    // For the task's thread.
    private long refreshedAt;
    private long knownStarts;

    /** A queue that has an order. */
    private static final class Watched {
        final QueueConsumer consumer;
        final QueueOrder order;
        final QueueTurn turn;
        boolean hasBegun;
        boolean wasReading;

        Watched(QueueConsumer consumer) {
            this.consumer = consumer;
            this.order = consumer.ordering().order();
            this.turn = consumer.ordering().turn();
        }
    }

    OrderWatch(List<QueueConsumer> consumers, Consumers.StorePorts store, Broker broker, Environment environment) {
        this.queues = consumers.stream()
                .map(Watched::new)
                .filter(each -> each.order.ordering() != Ordering.NONE)
                .toList();
        this.store = store;
        this.broker = broker;
        this.environment = environment;
        this.lag = new QueueLag(broker, store.reports(), environment);
        this.task = BackgroundTask.of("tidings-order", environment, new FailurePauses(EVERY, EVERY), new Looks());
        this.judgedAt = environment.nanoTime();
        this.refreshedAt = judgedAt;
        for (var each : queues) each.turn.onNews(task::wake);
    }

    /** @param waits whether to wait for the first look, so that the consumers usually run when the start returns */
    void start(boolean waits) {
        if (queues.isEmpty()) return;
        task.start();
        try {
            if (waits && !task.isStopping()) environment.await(firstLook, FIRST_LOOK);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Set<String> linkedQueues() {
        return queues.stream()
                .filter(each -> each.order.predecessors() != null)
                .map(each -> each.consumer.queue())
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public void awaitBindingsOf(Set<String> names) {
        unbound = names;
        task.wake();
    }

    @Override
    public void announce() {
        try {
            boolean isNew = false;
            for (var each : queues) {
                var predecessors = each.order.predecessors();
                if (predecessors != null)
                    isNew |= store.order().announce(each.consumer.queue(), predecessors.bindings());
            }
            if (isNew) environment.await(new CountDownLatch(1), DueWatch.TRUSTED_FOR);
        } catch (SQLException e) {
            throw DatabaseOutage.unavailableOr(e, () -> new StoreException("cannot announce the bindings", e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Releases the turns. Call it when the consumers have left their queues. */
    void close(Duration timeout) {
        task.stop();
        try {
            task.awaitEnd(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The {@link DueWatch} is the clock of an instance that takes no turns. */
    void found(DueWork.Found work) {
        var before = found;
        found = work;
        for (var each : queues) {
            var predecessors = each.order.predecessors();
            if (predecessors != null) predecessors.heardFromStore();
        }
        boolean hasNewTurn = queues.stream()
                .anyMatch(each -> work.inTurns().contains(each.consumer.queue())
                        ? each.turn.reading() == QueueTurn.Reading.SHARED
                        : each.turn.standsBy());
        if (hasNewTurn || work.starts() != before.starts() || isDue(judgedAt, JUDGES_EVERY)) task.wake();
    }

    private boolean isDue(long last, Duration period) {
        return environment.nanoTime() - last >= period.toNanos();
    }

    private final class Looks implements BackgroundTask.Pass {

        @Override
        public Duration run() throws SQLException {
            try {
                var work = found;
                begin();
                if (work.starts() != knownStarts || isDue(refreshedAt, REFRESHES_EVERY)) refresh(work.starts());
                boolean takesTurns = takeTurns(each -> each.wish(work.inTurns().contains(each.queue())));
                if (isDue(judgedAt, JUDGES_EVERY)) {
                    judge(work);
                    forgetLeftOver();
                }
                if (!takesTurns) return UNTIL_WOKEN;
                return queues.stream().anyMatch(each -> each.turn.standsBy()) ? EVERY : RENEWS_EVERY;
            } catch (SQLException e) {
                if (!(DatabaseOutage.asUnavailable(e) instanceof UnavailableException)) throw e;
                log.debug("cannot read the order of the queues: {}", e.toString());
                return EVERY;
            } finally {
                firstLook.countDown();
            }
        }

        @Override
        public void end(boolean interrupted) {
            try {
                takeTurns(QueueTurn::lastWish);
            } catch (SQLException | RuntimeException e) {
                log.debug("turns not released; their leases will end: {}", e.toString());
            }
        }
    }

    private void begin() throws SQLException {
        for (var each : queues) {
            if (each.hasBegun || unbound.contains(each.consumer.queue())) continue;
            var predecessors = each.order.predecessors();
            if (predecessors != null || each.order.isDefault())
                store.order()
                        .begin(
                                each.consumer.queue(),
                                predecessors == null ? Set.of() : predecessors.bindings(),
                                each.order.isDefault() && each.turn.isOfStore()
                                        ? each.consumer.doubtedExchanges()
                                        : null);
            if (predecessors != null) predecessors.refresh();
            each.hasBegun = true;
            each.turn.storeHasQueue();
        }
    }

    private void refresh(long starts) throws SQLException {
        for (var each : queues) {
            var predecessors = each.order.predecessors();
            if (predecessors != null && (predecessors.takeUse() || starts != knownStarts)) predecessors.refresh();
        }
        knownStarts = starts;
        refreshedAt = environment.nanoTime();
    }

    /** A binding that comes back later needs a new start, because its events in between hold up nothing. */
    private void forgetLeftOver() throws SQLException {
        for (var each : queues) {
            var predecessors = each.order.predecessors();
            if (predecessors == null || !each.hasBegun) continue;
            if (predecessors.hasOtherBindings()) predecessors.refresh();
            if (!predecessors.hasLeftOver()) continue;
            store.order().begin(each.consumer.queue(), predecessors.bindings(), null);
            predecessors.refresh();
        }
    }

    private boolean takeTurns(Function<QueueTurn, @Nullable Wish> wishOf) throws SQLException {
        var wishes = new LinkedHashMap<Wish, QueueTurn>();
        for (var each : queues) {
            var wish = each.hasBegun ? wishOf.apply(each.turn) : null;
            if (wish != null) wishes.put(wish, each.turn);
        }
        if (wishes.isEmpty()) return false;
        for (var each : queues) if (each.turn.endsTrial()) each.consumer.noteOldest();
        long askedAt = environment.nanoTime();
        var turns = store
                .order()
                .takeTurns(store.instance(), broker.system(), List.copyOf(wishes.keySet()), QueueTurn.LEASE)
                .stream()
                .collect(Collectors.toMap(OrderRecords.Turn::queue, Function.identity()));
        for (var each : queues) {
            var turn = turns.get(each.consumer.queue());
            var predecessors = each.order.predecessors();
            // The former reader may have found older events.
            if (predecessors != null && turn != null && each.turn.beginsWith(turn)) predecessors.refresh();
        }
        wishes.forEach((wish, turn) -> turn.answered(wish, requireNonNull(turns.get(wish.queue())), askedAt));
        return true;
    }

    /** Reports the deliveries that have been here for long, and ends the waits for events that nobody can have. */
    private void judge(DueWork.Found work) throws SQLException {
        judgedAt = environment.nanoTime();
        var held = new HashMap<String, Duration>();
        for (var each : queues) {
            var longest = each.consumer.longestHeld();
            if (each.order.predecessors() != null && longest.compareTo(JUDGES_EVERY.dividedBy(2)) > 0)
                held.put(each.consumer.queue(), longest);
        }
        if (!held.isEmpty()) store.followers().hold(store.instance(), held, JUDGES_EVERY.multipliedBy(3));
        boolean isConnected = broker.status() instanceof BrokerStatus.Connected;
        for (var each : queues) {
            boolean wasReading = each.wasReading;
            each.wasReading = isConnected && each.consumer.isReading();
            var followers = each.consumer.ordering().followers();
            if (!wasReading || !each.wasReading || followers == null) continue;
            if (store.cursors().isBehind(each.consumer.queue())) continue;
            var behind = work.queues().contains(each.consumer.queue()) ? lag.of(each.consumer.queue()) : null;
            if (behind != null) followers.stopWaiting(behind);
        }
    }
}
