package dev.tidings.internal.outbox;

import dev.tidings.RelaySettings;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.broker.LocalDelivery;
import dev.tidings.internal.outbox.OpenSends.Send;
import dev.tidings.internal.publish.Copy;
import dev.tidings.internal.publish.KeyedPublish;
import dev.tidings.internal.publish.PublishStrategy.Commit;
import dev.tidings.internal.publish.ReplyAddress;
import dev.tidings.internal.publish.UnroutableLog;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.Outbox.Found;
import dev.tidings.internal.store.Outbox.State;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Reservation;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.PublishOutcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the messages that this instance commits, from memory (ADR 43). Anybody may send a committed message once all
 * earlier messages of its subject are confirmed, and a granted reservation proves that no other instance has one. At any
 * doubt or failure, the row is left to the relay.
 *
 * <p>One thread calls the broker, and another deletes the rows. So a caller waits for neither, and reservations are extended
 * while the broker blocks. Thread-safe.
 */
final class Sender {

    private static final Logger log = LoggerFactory.getLogger(Relay.class);

    /** Confirmed rows stay in the outbox meanwhile, and a crash publishes them again. */
    private static final Duration SETTLES_EVERY = Duration.ofMillis(25);

    private static final Duration LOOKS_EVERY = Duration.ofMillis(250);
    private static final Duration UNTIL_WOKEN = Duration.ofHours(1);
    private static final Duration LONGEST_DRAIN = Duration.ofSeconds(2);

    private final Outbox outbox;
    private final Broker broker;
    private final UnroutableLog unroutable;
    private final LocalDelivery local;
    private final Consumer<List<PendingMessage>> wakeRelay;
    private final Environment environment;
    private final OpenSends open;
    private final BackgroundTask sending;
    private final BackgroundTask settling;
    private volatile boolean isRunning;
    private volatile boolean settlesSoon; // without being woken

    Sender(
            Outbox outbox,
            Dispatch dispatch,
            Consumer<List<PendingMessage>> wakeRelay,
            RelaySettings settings,
            Environment environment) {
        this.outbox = outbox;
        this.broker = dispatch.broker();
        this.unroutable = dispatch.unroutable();
        this.local = broker.admin().local();
        this.wakeRelay = wakeRelay;
        this.environment = environment;
        this.open = new OpenSends(settings, environment);
        this.sending = task("tidings-sender", this::sendAll);
        this.settling = task("tidings-settler", new Settling());
    }

    private BackgroundTask task(String name, BackgroundTask.Pass pass) {
        return BackgroundTask.onOwnThread(name, environment, new FailurePauses(SETTLES_EVERY, Outbox.LASTS), pass);
    }

    void start() {
        sending.start();
        settling.start();
        isRunning = true;
    }

    /** Takes no more messages. Those that are not confirmed soon go to the relay. */
    void close(Duration timeout) {
        isRunning = false;
        settling.stop();
        try {
            if (!settling.awaitEnd(timeout)) settling.interrupt();
        } catch (InterruptedException e) {
            settling.interrupt();
            Thread.currentThread().interrupt();
        }
        sending.stop();
    }

    /** Returns none if the relay may send the messages at any time. Otherwise the caller reserves their rows, and reports the end. */
    List<Send> open(List<PendingMessage> messages, Commit commit) {
        if (!isRunning) return List.of();
        List<Send> sends = !commit.isLate() && maySend(messages) ? open.open(messages, commit) : List.of();
        return sends.isEmpty() && commit.hasCallbacks() ? open.withhold(messages) : sends;
    }

    private boolean maySend(List<PendingMessage> messages) {
        for (var message : messages)
            if (ReplyAddress.isSentOnce(message) || KeyedPublish.isSagaTimeout(message)) return false;
        return broker.takesMessages();
    }

    void reserve(Connection transaction, List<Send> sends) throws SQLException {
        outbox.reserve(transaction, rowsOf(sends));
    }

    /** @param hasCommitted false also if nobody knows */
    void ended(List<Send> sends, boolean hasCommitted) {
        var others = open.ended(sends, hasCommitted);
        if (others.size() < sends.size()) sending.wake();
        if (hasCommitted && !others.isEmpty()) wakeRelay.accept(others);
        settleSoon();
    }

    private void settleSoon() {
        if (!settlesSoon) settling.wake();
    }

    private Duration sendAll() throws SQLException {
        prove(open.unproven());
        if (open.hasDoubted() && broker.takesMessages()) open.again().forEach(this::send);
        for (var send = open.next(); send != null; send = open.next()) send(send);
        if (open.awaitsConfirm()) local.confirmNow();
        return UNTIL_WOKEN;
    }

    /** A framework or a wrapper may report a commit that has not happened, or that lacks the row. The table knows. */
    private void prove(List<Send> sends) throws SQLException {
        if (sends.isEmpty()) return;
        try {
            var found = outbox.find(sends.stream().map(each -> each.row.key()).toList());
            for (var send : sends)
                if (new Found(send.row.ticket(), State.RESERVED).equals(found.get(send.row.key())))
                    send.row.committed();
        } finally {
            for (var send : sends) if (!send.row.isCommitted()) decide(send, false);
        }
    }

    private void send(Send send) {
        var message = send.row.message();
        PublishBatch.verdict(broker, send.isFirstCopy() ? Copy.FIRST.mark(message) : message)
                .whenComplete((outcome, failure) -> {
                    if (failure == null) judge(send, outcome);
                    else decide(send, false);
                });
    }

    /**
     * A copy that may still arrive keeps the reservation, and this instance sends the message again. Its confirm then
     * shows that the connection has delivered the earlier copies.
     */
    private void judge(Send send, PublishOutcome outcome) {
        var message = send.row.message();
        if (PublishRetry.mayStillArrive(message, outcome, broker.takesMessages())
                || (send.isDoubted() && isOutage(outcome))) {
            open.doubted(send);
            settleSoon();
            return;
        }
        unroutable.note(message, outcome);
        decide(send, isDone(message, outcome));
    }

    private static boolean isOutage(PublishOutcome outcome) {
        return outcome instanceof PublishOutcome.NotSent || outcome instanceof PublishOutcome.Unknown;
    }

    private static boolean isDone(PendingMessage message, PublishOutcome outcome) {
        return outcome instanceof PublishOutcome.Confirmed
                || (outcome instanceof PublishOutcome.Unroutable && !message.mustRoute());
    }

    private void decide(Send send, boolean isDone) {
        if (!isDone) open.failed(send);
        else if (open.confirmed(send)) sending.wake();
        settleSoon();
    }

    private static List<Reservation> rowsOf(List<Send> sends) {
        return sends.stream().map(each -> each.row).toList();
    }

    /** After a quiet time, a row goes at once: a follower from another instance may wait for that. */
    private final class Settling implements BackgroundTask.Pass {

        @Override
        public Duration run() throws SQLException {
            settlesSoon = false;
            if (open.hasDoubted()) sending.wake();
            if (settle(false)) return SETTLES_EVERY;
            return open.isEmpty() ? UNTIL_WOKEN : LOOKS_EVERY;
        }

        /** Returns whether there was any work. */
        private boolean settle(boolean givesUp) throws SQLException {
            var due = open.due(givesUp);
            if (due.isEmpty()) return false;
            settlesSoon = true;
            var released = rowsOf(due.released());
            outbox.settle(rowsOf(due.confirmed()), released, rowsOf(due.extended()));
            open.settled(due);
            wakeRelay.accept(released.stream().map(Reservation::message).toList());
            return true;
        }

        @Override
        public void end(boolean interrupted) {
            long deadline = environment.nanoTime() + LONGEST_DRAIN.toNanos();
            try {
                while (!interrupted && !open.isEmpty()) {
                    local.confirmNow();
                    if (!settle(environment.nanoTime() - deadline > 0))
                        environment.await(new CountDownLatch(1), SETTLES_EVERY);
                }
            } catch (SQLException | InterruptedException e) {
                log.debug("reservations are left to expire: {}", e.toString());
            }
        }
    }
}
