package dev.tidings.internal.consumer.pipeline;

import static java.util.Objects.requireNonNull;

import dev.tidings.Subscription;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.consumer.concurrency.SubjectOrder;
import dev.tidings.internal.consumer.intake.Deduplication;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.consumer.intake.QueueOrder;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One message of a subject at a time. The others wait without a thread. If linked events wait so long that they keep the
 * broker from delivering other subjects, they move to the store. Thread-safe.
 */
public final class SubjectLines implements DeliveryOrder {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);
    private static final Duration EVERY = Duration.ofMillis(50);

    /** A line that moves faster is quicker in memory than in the store. */
    private static final int FEWEST_STEPS = 5;

    private static final Duration UNTIL_WOKEN = Duration.ofHours(1);

    private final Parts parts;
    private final SubjectOrder<InboundMessage> lines;
    private final BackgroundTask task;
    private final AtomicBoolean isWatching = new AtomicBoolean();

    /**
     * @param starves whether workers are idle, although the consumer holds much of its prefetch
     * @param stored hears of each delivery that has moved to the store
     */
    public record Parts(
            String queue,
            QueueOrder order,
            Deduplication deduplication,
            Consumer<InboundMessage> workers,
            BooleanSupplier starves,
            Consumer<InboundMessage> stored,
            Environment environment) {}

    SubjectLines(Parts parts) {
        this.parts = parts;
        this.lines =
                new SubjectOrder<>(parts.order()::lineOf, each -> each.claim() == null && each.open(), parts.workers());
        this.task = BackgroundTask.of(
                parts.queue() + "-lines",
                parts.environment(),
                new FailurePauses(EVERY, Duration.ofSeconds(1)),
                this::watch);
    }

    @Override
    public void submit(InboundMessage delivery) {
        boolean mayMove = isLinked(delivery);
        if (!lines.submit(delivery) || !mayMove || isWatching.get() || isWatching.getAndSet(true)) return;
        task.start();
        task.wake();
    }

    @Override
    public boolean submitStored(InboundMessage message) {
        lines.submit(message);
        return true;
    }

    /** The events behind a stored follower must wait too, and can share a transaction. */
    @Override
    public void ended(InboundMessage message) {
        try {
            if (message.isStoredAsFollower()) moveToStore(requireNonNull(message.subject()));
        } finally {
            lines.ended(message);
        }
    }

    @Override
    public void left(InboundMessage message) {
        lines.left(message);
    }

    @Override
    public List<InboundMessage> drain() {
        task.stop();
        return lines.drain();
    }

    private Duration watch() {
        for (var subject : lines.slowSubjects(FEWEST_STEPS)) if (parts.starves().getAsBoolean()) moveToStore(subject);
        if (lines.hasWaiting()) return EVERY;
        isWatching.set(false);
        return lines.hasWaiting() && !isWatching.getAndSet(true) ? EVERY : UNTIL_WOKEN;
    }

    private boolean isLinked(InboundMessage message) {
        return parts.order().linkOf(message) != null;
    }

    /** After a failure, the events stay in their line, and their attempts meet the failure again. */
    @SuppressWarnings("CatchingUnchecked") // an Error must not cost the line its messages
    private void moveToStore(String subject) {
        var loan = lines.lend(subject, this::isLinked);
        if (loan == null) return;
        var rest = new ArrayList<>(loan.messages());
        try {
            var deliveries = rest.stream()
                    .filter(each -> each.claim() == null && each.open() && !each.isRecalled())
                    .toList();
            for (var stored : parts.deduplication().storeFollowers(deliveries)) {
                stored.done();
                rest.remove(stored);
                parts.stored().accept(stored);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            log.debug("followers stay in memory, queue={}: {}", parts.queue(), LogText.of(e));
        } finally {
            lines.takeBack(loan, rest);
        }
    }
}
