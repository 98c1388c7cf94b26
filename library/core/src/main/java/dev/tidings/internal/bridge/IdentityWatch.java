package dev.tidings.internal.bridge;

import dev.tidings.Subscription;
import dev.tidings.Trouble;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.spi.DatabaseOutage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports accepted messages whose times or ids would mislead the inbox. Ids that begin anew repeat by the thousand, so it
 * checks only a sample, and after the call has returned. Thread-safe.
 */
public final class IdentityWatch implements Chore {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** A broker stamps a repeated send with a new time. */
    private static final Duration REPEATED_SEND = Duration.ofMinutes(10);

    private static final Duration EVERY = Duration.ofSeconds(5);
    private static final Duration AT_REST = Duration.ofHours(1);
    private static final int SAMPLE = 200;

    private final Inbox inbox;
    private final BlockingQueue<InboxKey> sample = new ArrayBlockingQueue<>(SAMPLE);
    private final List<InboxKey> due = new ArrayList<>();
    private final AtomicBoolean isResting = new AtomicBoolean(true);
    private final Map<String, Trouble> withoutTime = new ConcurrentHashMap<>();
    private final Map<String, Trouble> repeatedIds = new ConcurrentHashMap<>();
    private volatile Runnable wake = () -> {};

    public IdentityWatch(Inbox inbox) {
        this.inbox = inbox;
    }

    public void addTo(Housekeeper housekeeper) {
        wake = housekeeper.add("accepted ids", this);
    }

    void acceptedWithoutTime(String queue, String source) {
        if (withoutTime.containsKey(queue)) return;
        report(
                withoutTime,
                queue,
                "It accepts messages of " + LogText.of(source)
                        + " without a time. So a copy that comes after the inbox's"
                        + " retention takes effect again. Give the time of the original send with ForeignMessage.time(…). If"
                        + " the sender has none, pass Message.UNKNOWN_TIME.");
    }

    void accepted(InboxKey key) {
        if (sample.offer(key) && isResting.compareAndSet(true, false)) wake.run();
    }

    /** A key waits for one round, so that the message with its id that came just before has been handled. */
    @Override
    public Duration run() {
        try {
            if (!due.isEmpty())
                DatabaseOutage.ask(() -> inbox.knownFromAnotherTime(due, REPEATED_SEND))
                        .forEach(this::reportRepeated);
        } catch (UnavailableException e) { // other parts report the outage
            return EVERY;
        }
        due.clear();
        isResting.set(true);
        if (sample.drainTo(due) == 0) return AT_REST;
        isResting.set(false);
        return EVERY;
    }

    private void reportRepeated(InboxKey key) {
        report(
                repeatedIds,
                key.consumer(),
                "A message of " + LogText.of(key.source().toString()) + " was skipped as a duplicate of id="
                        + LogText.of(key.id()) + ", but its time " + key.time()
                        + " is far from that of the first. If it is"
                        + " another message, it is lost. Kafka's offsets, for example, begin anew in a recreated topic."
                        + " Give accept an id that never comes again, and the time of the original send.");
    }

    private static void report(Map<String, Trouble> byQueue, String queue, String reason) {
        var trouble = TroubleKind.RISKY_SETUP.at(queue, 1, reason);
        if (byQueue.putIfAbsent(queue, trouble) == null) log.warn("{}, queue={}: {}", trouble.code(), queue, reason);
    }

    /** They last until the instance stops. */
    public List<Trouble> troubles() {
        var all = new ArrayList<>(withoutTime.values());
        all.addAll(repeatedIds.values());
        return all;
    }
}
