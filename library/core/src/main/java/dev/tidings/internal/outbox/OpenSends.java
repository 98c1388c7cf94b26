package dev.tidings.internal.outbox;

import dev.tidings.RelaySettings;
import dev.tidings.internal.publish.PublishStrategy.Commit;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Reservation;
import dev.tidings.internal.store.Reservation.Purpose;
import dev.tidings.internal.text.OrderKey;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The messages that this instance means to send itself, from before their insert until their rows are deleted or released.
 * It decides what leaves next, and waits for nothing. Thread-safe.
 */
final class OpenSends {

    private static final Logger log = LoggerFactory.getLogger(Relay.class);

    /** The relay sends the messages of a larger transaction with less work. */
    private static final int MOST_AT_ONCE = 100;

    /** Bounds the memory, and the statement that releases the rows. */
    private static final int MOST_WITHHELD = 10_000;

    /** With an older message, broker or database are behind, and the relay's batches serve them better. */
    private static final long BEHIND_AFTER = Duration.ofMillis(250).toNanos();

    /** A later message might meet the end of its reservation. */
    private static final long LEAVES_WITHIN = Outbox.LASTS.toNanos() / 2;

    private static final long EXTENDED_EVERY = Outbox.LASTS.toNanos() / 4;
    private static final long LONGEST_WAIT = Duration.ofMinutes(1).toNanos();
    private static final long PAUSE_AFTER_FAILURE = Duration.ofSeconds(1).toNanos();

    private final RelaySettings settings;
    private final Environment environment;
    private final Set<Send> all = new LinkedHashSet<>();
    private final Set<Send> unsent = new LinkedHashSet<>();
    private final Map<String, Send> lastOfLine = new HashMap<>();
    private final Map<Send, Long> sendsAgainAt = new LinkedHashMap<>();
    private long bytes;
    private long pausedUntil;

    private enum Stage {
        IN_TRANSACTION,
        WAITING,
        SENT,
        CONFIRMED,
        LEFT_TO_RELAY
    }

    /** One message. Its fields are guarded by the enclosing object. */
    static final class Send {

        final Reservation row;
        private final boolean hasNewId;
        private volatile boolean isDoubted;
        private final String line;
        private final long openedAt;
        private @Nullable Send previous; // of its line, until this one leaves
        private Stage stage = Stage.IN_TRANSACTION;
        private long reservedAt;

        private Send(Reservation row, boolean hasNewId, @Nullable Send previous, long now) {
            this.row = row;
            this.hasNewId = hasNewId;
            this.line = Reservation.line(row.message());
            this.previous = previous;
            this.openedAt = now;
            this.reservedAt = now;
        }

        boolean isFirstCopy() {
            return hasNewId && !isDoubted;
        }

        /** Returns whether an unconfirmed copy may still arrive. */
        boolean isDoubted() {
            return isDoubted;
        }

        /** As on the relay's way, only a real subject waits for confirms. */
        private boolean hasTurn() {
            return previous == null
                    || previous.stage == Stage.CONFIRMED
                    || (previous.stage == Stage.SENT && OrderKey.realSubject(line) == null);
        }
    }

    /** The work for one statement. */
    record Settlement(List<Send> confirmed, List<Send> released, List<Send> extended, long at) {

        boolean isEmpty() {
            return confirmed.isEmpty() && released.isEmpty() && extended.isEmpty();
        }
    }

    OpenSends(RelaySettings settings, Environment environment) {
        this.settings = settings;
        this.environment = environment;
        this.pausedUntil = environment.nanoTime();
    }

    /** Puts messages at the ends of their lines, before their insert. Returns none if they must take the relay's way. */
    synchronized List<Send> open(List<PendingMessage> messages, Commit commit) {
        long now = environment.nanoTime();
        if (now - pausedUntil < 0 || isBehind(now) || !hasRoomFor(messages)) return List.of();
        var purpose = commit.hasCallbacks() ? Purpose.SEND_OR_WITHHOLD : Purpose.SEND;
        var sends = new ArrayList<Send>(messages.size());
        for (var message : messages) {
            var previous = lastOfLine.get(Reservation.line(message));
            long ticket = previous == null ? newTicket() : previous.row.ticket() + 1;
            var row = new Reservation(message, previous == null ? ticket : previous.row.firstTicket(), ticket, purpose);
            var send = new Send(row, commit.hasNewId().test(message), previous, now);
            all.add(send);
            bytes += sizeOf(message);
            unsent.add(send);
            lastOfLine.put(send.line, send);
            sends.add(send);
        }
        return sends;
    }

    /** Returns messages whose rows only wait for the end of the callbacks, and then go to the relay. None if they are too many. */
    synchronized List<Send> withhold(List<PendingMessage> messages) {
        if (all.size() + messages.size() > MOST_WITHHELD || bytes > settings.batchBytes()) return List.of();
        long now = environment.nanoTime();
        long ticket = newTicket();
        return messages.stream()
                .map(each -> new Send(new Reservation(each, ticket, ticket, Purpose.WITHHOLD), false, null, now))
                .toList();
    }

    private long newTicket() {
        return environment.random().nextLong(1, 1L << 62);
    }

    private boolean isBehind(long now) {
        for (var oldest : all) if (oldest.stage != Stage.IN_TRANSACTION) return now - oldest.openedAt > BEHIND_AFTER;
        return false;
    }

    private boolean hasRoomFor(List<PendingMessage> messages) {
        long needed = bytes;
        for (var message : messages) needed += sizeOf(message);
        return messages.size() <= Math.min(MOST_AT_ONCE, settings.batch() - all.size())
                && needed <= settings.batchBytes();
    }

    private static int sizeOf(PendingMessage message) {
        return message.message().body().length;
    }

    /** Notes the end of their transaction. Returns the messages that only the relay will send. */
    synchronized List<PendingMessage> ended(List<Send> sends, boolean hasCommitted) {
        var others = new ArrayList<PendingMessage>();
        for (var send : sends) {
            if (hasCommitted && send.row.isGranted() && send.stage == Stage.IN_TRANSACTION) {
                send.stage = Stage.WAITING;
                continue;
            }
            leave(send);
            others.add(send.row.message());
            if (!send.row.isReserved()) forget(send);
            else if (all.add(send)) bytes += sizeOf(send.row.message()); // withheld, or slow; it needs a release
        }
        return others;
    }

    /** Returns the messages that are said to be committed, without proof. */
    synchronized List<Send> unproven() {
        var some = new ArrayList<Send>();
        for (var send : unsent) if (send.stage == Stage.WAITING && !send.row.isCommitted()) some.add(send);
        return some;
    }

    /** Returns a message that must be sent now, or null. */
    synchronized @Nullable Send next() {
        long now = environment.nanoTime();
        for (var send : unsent) {
            if (send.stage != Stage.WAITING || !send.row.isCommitted() || !send.hasTurn() || isLate(send, now))
                continue;
            send.stage = Stage.SENT;
            send.previous = null;
            unsent.remove(send);
            return send;
        }
        return null;
    }

    private static boolean isLate(Send send, long now) {
        return now - send.openedAt > LEAVES_WITHIN;
    }

    /** Returns whether a committed message waits for the confirm of another. */
    synchronized boolean awaitsConfirm() {
        for (var send : unsent)
            if (send.stage == Stage.WAITING && send.previous != null && send.previous.stage == Stage.SENT) return true;
        return false;
    }

    /** Returns whether another message may follow it. */
    synchronized boolean confirmed(Send send) {
        if (send.stage == Stage.SENT) send.stage = Stage.CONFIRMED;
        return !send.equals(lastOfLine.get(send.line));
    }

    /** Keeps the message and its reservation, until a confirm or the longest wait. New messages go to the relay. */
    synchronized void doubted(Send send) {
        pausedUntil = environment.nanoTime() + PAUSE_AFTER_FAILURE;
        send.isDoubted = true;
        if (send.stage == Stage.SENT) sendsAgainAt.put(send, pausedUntil);
    }

    synchronized boolean hasDoubted() {
        return !sendsAgainAt.isEmpty();
    }

    /** Returns the doubted messages that must be sent again now. */
    synchronized List<Send> again() {
        long now = environment.nanoTime();
        var due = sendsAgainAt.entrySet().stream()
                .filter(each -> each.getValue() - now <= 0)
                .map(Map.Entry::getKey)
                .toList();
        due.forEach(sendsAgainAt::remove);
        return due;
    }

    /** Leaves the message to the relay, and for a moment all new ones: only the relay can hold a row. */
    synchronized void failed(Send send) {
        pausedUntil = environment.nanoTime() + PAUSE_AFTER_FAILURE;
        leave(send);
    }

    /** The next message of its line begins with other tickets, which the store refuses while this row is there. */
    private void leave(Send send) {
        send.stage = Stage.LEFT_TO_RELAY;
        sendsAgainAt.remove(send);
        send.previous = null;
        unsent.remove(send);
        var last = lastOfLine.get(send.line);
        if (last != null && last.row.firstTicket() == send.row.firstTicket()) lastOfLine.remove(send.line);
    }

    /** @param givesUp whether this instance stops. A copy that may still arrive then keeps its reservation for a while */
    synchronized Settlement due(boolean givesUp) {
        long now = environment.nanoTime();
        var due = new Settlement(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), now);
        for (var send : List.copyOf(all)) {
            boolean isUncommitted = send.stage == Stage.IN_TRANSACTION;
            if (givesUp && send.stage == Stage.SENT && OrderKey.realSubject(send.line) != null) {
                leave(send);
                forget(send);
                due.extended().add(send);
                continue;
            }
            if (send.stage == Stage.SENT && isStuck(send, now))
                log.warn(
                        "no confirm for a minute, {}; if this copy still arrives, it follows later messages of its subject",
                        send.row.message());
            if (send.stage != Stage.CONFIRMED && (givesUp || isStuck(send, now))) leave(send);
            if (send.stage == Stage.CONFIRMED) due.confirmed().add(send);
            else if (send.stage == Stage.LEFT_TO_RELAY && isUncommitted) forget(send);
            else if (send.stage == Stage.LEFT_TO_RELAY) due.released().add(send);
            else if (send.stage == Stage.SENT && now - send.reservedAt > EXTENDED_EVERY)
                due.extended().add(send);
        }
        return due;
    }

    private static boolean isStuck(Send send, long now) {
        if (send.stage == Stage.SENT) return now - send.openedAt > LONGEST_WAIT;
        return isLate(send, now) || (send.previous != null && send.previous.stage == Stage.LEFT_TO_RELAY);
    }

    synchronized void settled(Settlement done) {
        done.confirmed().forEach(this::forget);
        done.released().forEach(this::forget);
        for (var send : done.extended()) send.reservedAt = done.at();
    }

    private void forget(Send send) {
        if (all.remove(send)) bytes -= sizeOf(send.row.message());
        lastOfLine.remove(send.line, send);
    }

    synchronized boolean isEmpty() {
        return all.isEmpty();
    }
}
