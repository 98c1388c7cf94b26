package dev.tidings.internal.healing;

import dev.tidings.Subscription;
import dev.tidings.Trouble;
import dev.tidings.internal.archive.ArchiveKeeper;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.broker.SideChannel;
import dev.tidings.internal.change.ChangeWatch;
import dev.tidings.internal.consumer.Consumers;
import dev.tidings.internal.cursor.KnownCursors;
import dev.tidings.internal.inbox.LinkedInbox;
import dev.tidings.internal.publish.PublishedTypes;
import dev.tidings.internal.store.ServiceRecords;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The entry point of this package: the asks of an instance's queues, and its answers as a publisher. Thread-safe. */
public final class Healing {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final Duration LOGS_EVERY = Duration.ofSeconds(10);

    private final Broker broker;
    private final Environment environment;
    private final Runnable declare;
    private final Healer healer;
    private final @Nullable Answerer answerer;
    private final Map<String, Integer> unlogged = new TreeMap<>();
    private final AtomicBoolean isRefused = new AtomicBoolean();
    private long logsAt;

    /**
     * This instance.
     *
     * @param heals false if it neither asks nor answers
     * @param described in the order of the subscriptions
     */
    public record Instance(
            String name,
            boolean heals,
            List<Subscription> subscriptions,
            List<ServiceRecords.Queue> described,
            MessageTypes types,
            PublishedTypes published) {}

    /**
     * The other parts of the instance.
     *
     * @param changes tells whether a queue waits for a move, and declares the bindings again
     */
    public record Surroundings(
            Broker broker,
            StoreParts store,
            LinkedInbox inbox,
            KnownCursors known,
            Consumers consumers,
            ChangeWatch changes,
            ArchiveKeeper archive,
            Environment environment) {}

    /** @param healed takes a queue and the number of messages that it has just fetched */
    record Parts(
            StoreParts store,
            LinkedInbox inbox,
            KnownCursors known,
            Predicate<String> hasRandomIds,
            BiConsumer<String, Integer> healed) {}

    public Healing(Instance instance, Surroundings around) {
        this.broker = around.broker();
        this.environment = around.environment();
        this.declare = around.changes()::declareAgain;
        this.logsAt = environment.nanoTime();
        var queues = new ArrayList<HealedQueue>();
        for (int i = 0; i < instance.described().size(); i++) {
            var described = instance.described().get(i);
            var subscription = QueueSubscription.from(instance.subscriptions().get(i));
            if (described.isLasting()) queues.add(HealedQueue.of(subscription, described, instance.heals()));
        }
        this.healer = new Healer(
                instance.name(),
                queues,
                new Watermarks(broker, around.consumers(), around.changes()::isSettled, environment),
                new Parts(
                        around.store(),
                        around.inbox(),
                        around.known(),
                        instance.published()::hasRandomIds,
                        this::healed));
        var ofArchive =
                new Inquiry.Parts(around.store().archive(), around.archive().settings(), instance.types());
        this.answerer = instance.heals() ? new Answerer(around.archive(), ofArchive, broker, environment) : null;
    }

    public void addTo(Housekeeper housekeeper) {
        healer.addTo(housekeeper);
        if (answerer != null) answerer.addTo(housekeeper);
        housekeeper.add("healing-rights", () -> {
            logRefusal();
            return LOGS_EVERY;
        });
    }

    /** Call it after the declaration of the queues, and before the consumers start. */
    public void start() {
        healer.start();
    }

    /** The cause may be a binding that is gone, so the instance declares its bindings again. */
    private void healed(String queue, int count) {
        unlogged.merge(queue, count, Integer::sum);
        if (environment.nanoTime() - logsAt < 0) return;
        logsAt = environment.nanoTime() + LOGS_EVERY.toNanos();
        unlogged.forEach((name, messages) ->
                log.info("fetched messages that the broker has not brought, queue={} count={}", name, messages));
        unlogged.clear();
        declare.run();
    }

    private void logRefusal() {
        var troubles = troubles();
        if (isRefused.getAndSet(!troubles.isEmpty())) return;
        for (var each : troubles) log.warn("lost messages cannot be healed: {}", each.reason());
    }

    /** Returns one trouble with all grants, if the broker refuses an ask or an answer. */
    public List<Trouble> troubles() {
        var refusal = healer.mailbox.refusal();
        if (refusal == null && answerer != null) refusal = answerer.mailbox.refusal();
        if (refusal == null) return List.of();
        var read = new TreeSet<>(healer.mailbox.exchanges());
        var written = new TreeSet<>(answerer == null ? Set.<String>of() : answerer.answersOn());
        boolean asks = !read.isEmpty();
        if (!written.isEmpty()) read.add(SideChannel.ASKS);
        if (asks) written.add(SideChannel.ASKS);
        var reason = broker.admin().sideChannel().grants(read, written)
                + " To run without healing, set tidings.store.heal=false, or call withoutHealing() on the builder. The"
                + " broker says: " + refusal;
        return List.of(TroubleKind.HEALING_REFUSED.at("", 1, reason));
    }
}
