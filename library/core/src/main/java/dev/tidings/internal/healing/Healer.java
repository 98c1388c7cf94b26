package dev.tidings.internal.healing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.Subscription;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.broker.CreatedQueues;
import dev.tidings.internal.broker.SideChannel;
import dev.tidings.internal.cursor.CursorRecords.Progress;
import dev.tidings.internal.store.ArchiveRecords.Source;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The subscriber's part of healing. Every ten seconds it reports how far this instance has read, lets each queue ask,
 * and hands the answers to their queues.
 */
final class Healer implements Chore {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final Duration EVERY = Duration.ofSeconds(10);

    /** Nothing is old enough before, and the start has other work. */
    private static final Duration FIRST_ROUND = Duration.ofSeconds(5);

    private static final Duration SOON = Duration.ofSeconds(2);
    private static final Duration AGAIN = Duration.ofMillis(200);

    private final String instance;
    private final List<QueueHealer> queues;
    private final Watermarks watermarks;
    private final Healing.Parts parts;
    private final Environment environment;
    final Mailbox mailbox;
    private final DatabaseClock clock;
    private final long builtAt;
    private volatile boolean isCalled;
    private long roundAt;
    private long lastRoundAt;
    private boolean hasReported;

    Healer(String instance, List<HealedQueue> declared, Watermarks watermarks, Healing.Parts parts) {
        this.instance = instance;
        this.watermarks = watermarks;
        this.parts = parts;
        this.environment = watermarks.environment();
        this.clock = new DatabaseClock(environment);
        this.builtAt = environment.nanoTime();
        this.roundAt = builtAt;
        this.lastRoundAt = builtAt;
        this.queues = declared.stream()
                .map(each -> new QueueHealer(each, watermarks.consumers().fetchedOf(each.name()), clock, parts))
                .toList();
        var exchanges = new TreeSet<String>();
        for (var each : declared)
            for (var start : each.starts())
                if (each.heals()) exchanges.add(new Source(start.exchange(), each.name()).again());
        var key = HexFormat.of()
                .toHexDigits(UUID.nameUUIDFromBytes(instance.getBytes(UTF_8)).getLeastSignificantBits());
        this.mailbox = new Mailbox(watermarks.broker(), exchanges, key, environment);
    }

    void addTo(Housekeeper housekeeper) {
        if (queues.isEmpty()) return;
        var wake = housekeeper.add("healing", this);
        mailbox.whenLetter(wake);
        created().whenNew(() -> {
            isCalled = true;
            wake.run();
        });
    }

    private CreatedQueues created() {
        return watermarks.broker().admin().created();
    }

    /** Precedes the consumers, so that they know which history to wait for, and other instances know of them. */
    void start() {
        if (queues.isEmpty()) return;
        try {
            isCalled = false;
            report();
            boolean isUrgent = queues.stream().anyMatch(each -> each.awaitsAnswers(clock.now()));
            roundAt = environment.nanoTime() + (isUrgent ? 0 : FIRST_ROUND.toNanos());
        } catch (SQLException e) { // the chore tries again, and logs a lasting failure
            log.debug("cursors not read yet: {}", e.toString());
        }
    }

    @Override
    public Duration run() throws SQLException {
        try {
            var letter = mailbox.next();
            if (letter != null) receive(letter);
            if (isRoundDue()) round();
            boolean isDraining = false;
            for (var each : queues) {
                send(each.dueAsks());
                isDraining |= each.isDraining();
            }
            if (!mailbox.isEmpty()) return Duration.ZERO;
            return isDraining || isCalled ? AGAIN : Duration.ofNanos(Math.max(0, roundAt - environment.nanoTime()));
        } catch (SQLException e) {
            if (!(DatabaseOutage.asUnavailable(e) instanceof UnavailableException)) throw e;
            return afterOutage(e);
        } catch (UnavailableException e) {
            return afterOutage(e);
        }
    }

    private Duration afterOutage(Exception outage) {
        log.debug("healing waits for the database: {}", outage.toString()); // other parts log the outage
        roundAt = environment.nanoTime() + SOON.toNanos();
        return SOON;
    }

    private boolean isRoundDue() {
        return isCalled || environment.nanoTime() - roundAt >= 0;
    }

    private void round() throws SQLException {
        isCalled = false;
        lastRoundAt = environment.nanoTime();
        report();
        boolean isOpen = !mailbox.exchanges().isEmpty() && mailbox.open();
        if (isOpen) send(queues.stream().flatMap(each -> each.asks().stream()).toList());
        boolean isRefused = mailbox.refusal() != null;
        parts.known().refused(isRefused);
        boolean isUrgent = (!isOpen
                        && !mailbox.exchanges().isEmpty()
                        && watermarks.broker().takesMessages())
                || queues.stream().anyMatch(each -> each.awaitsAnswers(clock.now()));
        roundAt = environment.nanoTime() + (isUrgent && !isRefused ? SOON : EVERY).toNanos();
    }

    private void report() throws SQLException {
        var measuredAt = hasReported ? clock.now() : null;
        var own = watermarks.own(queues.stream()
                .filter(each -> each.queue.heals())
                .map(each -> each.queue.name())
                .toList());
        var routing = watermarks.broker().admin().routing();
        var progress = new ArrayList<Progress>();
        for (var each : queues)
            progress.add(
                    each.progress(own.getOrDefault(each.queue.name(), Watermarks.Own.UNKNOWN), measuredAt, routing));
        var store = parts.store().cursors().report(instance, progress);
        hasReported = true;
        clock.isNow(store.now());
        for (var each : queues) {
            var name = each.queue.name();
            boolean isCreated = created().contains(name);
            var mine = own.getOrDefault(name, Watermarks.Own.UNKNOWN);
            if (!each.update(store, instance, mine, isCreated, clock.at(builtAt))) isCalled = true;
            else if (isCreated) created().remove(name);
        }
    }

    private void receive(Mailbox.Letter letter) throws SQLException {
        if (letter.body().length == 0) { // a publisher has started
            roundAt = Math.min(roundAt, lastRoundAt + SOON.toNanos() / 2);
            return;
        }
        try {
            var answer = Answer.in(letter.body());
            // The rights on this exchange decide who may answer for it.
            if (!answer.source().again().equals(letter.exchange())) return;
            for (var each : queues)
                if (each.queue.name().equals(answer.source().queue())) each.receive(answer, clock.at(letter.at()));
        } catch (IllegalArgumentException e) {
            log.warn("answer ignored, exchange={}: {}", letter.exchange(), LogText.of(e));
        }
    }

    private void send(List<Ask> asks) {
        if (!asks.isEmpty())
            mailbox.send(SideChannel.ASKS, SideChannel.TO_ALL, new Ask.Batch(mailbox.key(), asks).bytes());
    }

    @Override
    public Duration longestPause() {
        return EVERY;
    }

    /** The deliveries of this instance are back on the broker, so its last report must not hold up the others. */
    @Override
    public void end() {
        try {
            var ended = queues.stream().map(each -> Progress.ended(each.queue.name()));
            if (hasReported) parts.store().cursors().report(instance, ended.toList());
        } catch (SQLException e) {
            log.debug("last report not stored; it expires: {}", e.toString());
        } finally {
            mailbox.close();
        }
    }
}
