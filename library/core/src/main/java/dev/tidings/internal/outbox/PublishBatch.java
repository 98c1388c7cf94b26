package dev.tidings.internal.outbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.publish.KeyedPublish;
import dev.tidings.internal.publish.ReplyAddress;
import dev.tidings.internal.publish.UnroutableLog;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.text.OrderKey;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.PublishOutcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes one growing batch of rows. Rows of different subjects are published in parallel, rows of one subject one at a time:
 * if the broker refused the first and confirmed the second, their order would be lost. After a failure, the later rows
 * of the subject stay.
 */
final class PublishBatch {

    private static final Logger log = LoggerFactory.getLogger(PublishBatch.class);

    /** About three seconds. A requester does not wait until a person has created an exchange or given a permission. */
    private static final int REPLY_RETRIES = 2;

    /** With more unconfirmed rows, the relay is busy: fewer and larger claims then serve it better than early ones. */
    private static final int FEW = 8;

    private final Broker broker;
    private final UnroutableLog unroutable;
    private final Leases leases;
    private final Map<Integer, Long> epochs;
    private final Environment environment;
    private final Queue<Verdict> verdicts = new ConcurrentLinkedQueue<>();
    private final Semaphore told = new Semaphore(0);
    private final Map<String, Deque<OutboxRecord>> following = new HashMap<>();
    private final List<OutboxRecord> done = new ArrayList<>();
    private final List<Failure> failed = new ArrayList<>();
    private final List<OutboxRecord> behind = new ArrayList<>();
    private int underWay;
    private int waiting; // in following

    /** @param epochs of the lanes when the rows were claimed */
    PublishBatch(Dispatch dispatch, Leases leases, Map<Integer, Long> epochs, Environment environment) {
        this.broker = dispatch.broker();
        this.unroutable = dispatch.unroutable();
        this.leases = leases;
        this.epochs = epochs;
        this.environment = environment;
    }

    private record Verdict(OutboxRecord row, PublishOutcome outcome) {}

    record Failure(OutboxRecord row, PublishOutcome outcome) {}

    /** Begins to publish the rows, after the earlier rows of their subjects. */
    void send(List<OutboxRecord> rows) {
        for (var row : rows) {
            if (leases.untilDue(environment.nanoTime()) == 0)
                leases.renewIfPossible(); // publishing may have taken a long time
            var subject = OrderKey.realSubject(row.pending().subject());
            if (subject == null) {
                publish(row);
                continue;
            }
            var before = following.get(subject);
            if (before != null) {
                before.add(row);
                waiting++;
                continue;
            }
            following.put(subject, new ArrayDeque<>());
            publish(row);
        }
    }

    /** Waits until few rows are under way, and none needs this thread to follow another. */
    void awaitRoom() throws InterruptedException {
        while (told.tryAcquire()) settle(verdicts.poll());
        while (underWay > (waiting > 0 ? 0 : FEW)) awaitVerdict();
    }

    /** Waits until each row is done, has failed, or stays because of one that failed. */
    void awaitAll() throws InterruptedException {
        while (underWay > 0) awaitVerdict();
    }

    private void awaitVerdict() throws InterruptedException {
        var untilDue = Duration.ofNanos(leases.untilDue(environment.nanoTime()) + 1);
        if (environment.tryAcquire(told, 1, untilDue)) settle(verdicts.poll());
        else leases.renewIfPossible();
    }

    /** Returns the rows that the broker has confirmed, events without subscribers, and replies without a requester. */
    List<OutboxRecord> done() {
        return done;
    }

    boolean isUnderWay() {
        return underWay > 0;
    }

    List<Failure> failed() {
        return failed;
    }

    /** Returns the rows that stay because an earlier one of their subject failed. */
    List<OutboxRecord> behind() {
        return behind;
    }

    private void publish(OutboxRecord row) {
        if (!isOurs(row)) {
            failed.add(new Failure(row, new PublishOutcome.Unknown(Duration.ZERO))); // another instance may have it now
            leaveBehind(row);
            return;
        }
        underWay++;
        verdict(broker, row.pending()).whenComplete((outcome, failure) -> {
            try {
                verdicts.add(new Verdict(row, failure == null ? outcome : failed(failure)));
            } finally {
                told.release();
            }
        });
    }

    /** Treats an exception of the client as a refusal of this row, so that no other row waits for it. */
    static CompletionStage<PublishOutcome> verdict(Broker broker, PendingMessage message) {
        try {
            return KeyedPublish.to(broker, message);
        } catch (RuntimeException | Error e) {
            return CompletableFuture.completedStage(failed(e));
        }
    }

    private static PublishOutcome failed(Throwable failure) {
        return new PublishOutcome.Refused("the broker's client failed: " + failure);
    }

    /** Returns whether the leases are valid and the lane is still held under the same epoch. */
    private boolean isOurs(OutboxRecord row) {
        return leases.hold(environment.nanoTime())
                && leases.cursor(row.lane(), requireNonNull(epochs.get(row.lane()))) != null;
    }

    /** @param verdict null if there was no memory for it; the row is then read again */
    private void settle(@Nullable Verdict verdict) {
        underWay--;
        if (verdict == null) return;
        var row = verdict.row();
        unroutable.note(row.pending(), verdict.outcome());
        switch (verdict.outcome()) {
            case PublishOutcome.Confirmed() -> confirmed(row);
            case PublishOutcome.Unroutable nowhere -> {
                if (row.pending().mustRoute()) failed(row, nowhere);
                else confirmed(row); // an event without subscribers
            }
            case PublishOutcome.Refused refused -> {
                if (row.attempts() < REPLY_RETRIES || !ReplyAddress.isReply(row.pending())) failed(row, refused);
                else drop(row, "the broker refuses it: " + LogText.of(refused.reason()));
            }
            case PublishOutcome.NotSent notSent -> failed(row, notSent);
            case PublishOutcome.Unknown unknown -> {
                if (ReplyAddress.isSentOnce(row.pending()))
                    drop(row, "it is direct, and the broker did not confirm it");
                else failed(row, unknown);
            }
        }
    }

    private void drop(OutboxRecord reply, String why) {
        log.warn("reply dropped, {}; {}", LogText.of(reply.pending().message().toString()), why);
        confirmed(reply);
    }

    private void confirmed(OutboxRecord row) {
        done.add(row);
        var next = next(OrderKey.realSubject(row.pending().subject()));
        if (next != null) publish(next);
        else
            following.remove(OrderKey.realSubject(
                    row.pending().subject())); // a failed row keeps its entry, so that no later row passes it
    }

    private void failed(OutboxRecord row, PublishOutcome outcome) {
        failed.add(new Failure(row, outcome));
        leaveBehind(row);
    }

    private void leaveBehind(OutboxRecord row) {
        for (var next = next(OrderKey.realSubject(row.pending().subject()));
                next != null;
                next = next(OrderKey.realSubject(row.pending().subject()))) behind.add(next);
    }

    private @Nullable OutboxRecord next(@Nullable String subject) {
        var after = subject == null ? null : following.get(subject);
        if (after == null || after.isEmpty()) return null;
        waiting--;
        return after.poll();
    }
}
