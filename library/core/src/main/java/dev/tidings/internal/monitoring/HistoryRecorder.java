package dev.tidings.internal.monitoring;

import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.store.MessageHistory;
import dev.tidings.internal.store.MessageHistory.Entry;
import dev.tidings.internal.store.MessageHistory.Event;
import dev.tidings.spi.Environment;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.UnknownTypeException;
import dev.tidings.spi.monitoring.EndedAttempt;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the history of messages to the store, in batches. Delivery never waits for it: if the database is too slow,
 * entries are dropped. Thread-safe.
 */
public final class HistoryRecorder implements TidingsListener {

    private static final Logger log = LoggerFactory.getLogger(HistoryRecorder.class);

    private static final int MOST_WAITING = 20_000;
    private static final int BATCH = 1_000;
    private static final int LARGEST_KEPT = 16_384;
    private static final Duration EVERY = Duration.ofSeconds(1);
    private static final Duration BETWEEN_FORGETTING = Duration.ofHours(1);
    private static final Duration LAST_WRITE = Duration.ofSeconds(2);

    private static final MessageTypes NONE = MessageTypes.of();

    private final MessageHistory history;
    private final MessageFormat format;
    private final Environment environment;
    private final BlockingQueue<Noted> waiting = new ArrayBlockingQueue<>(MOST_WAITING);
    private final AtomicLong left = new AtomicLong();
    private final BackgroundTask task;
    private List<Entry> batch = List.of(); // this field and the next are for the task only
    private long forgetAt;

    /**
     * An entry to write.
     *
     * @param unheard a message that no queue got; null for others. No handler will report its cause and subject, so
     *     they are read from its body
     */
    private record Noted(Entry entry, @Nullable OutgoingMessage unheard) {}

    public HistoryRecorder(MessageHistory history, MessageFormat format, Environment environment) {
        this.history = history;
        this.format = format;
        this.environment = environment;
        this.forgetAt = environment.nanoTime();
        this.task = BackgroundTask.of("tidings-history", environment, new FailurePauses(EVERY, EVERY), new Writing());
    }

    public void start() {
        task.start();
    }

    /** Writes the waiting entries, for up to two seconds. */
    public void close() {
        task.stop();
        try {
            if (!task.awaitEnd(LAST_WRITE)) task.interrupt();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Writing implements BackgroundTask.Pass {

        @Override
        public Duration run() {
            boolean more = write();
            if (environment.nanoTime() - forgetAt >= 0) {
                history.forget();
                forgetAt = environment.nanoTime() + BETWEEN_FORGETTING.toNanos();
            }
            return more ? Duration.ZERO : EVERY;
        }

        @Override
        public void end(boolean interrupted) {
            while (write()) {}
        }
    }

    /** Writes one batch. Returns whether more entries wait. */
    private boolean write() {
        long lost = left.getAndSet(0);
        if (lost > 0) log.warn("history entries dropped, count={}; the database is too slow", lost);
        if (batch.isEmpty()) {
            var noted = new ArrayList<Noted>();
            waiting.drainTo(noted, BATCH);
            batch = noted.stream().map(this::complete).toList();
        }
        if (!batch.isEmpty()) history.add(batch); // if it fails, the same batch is tried again
        batch = List.of();
        return !waiting.isEmpty();
    }

    private void add(Entry entry, @Nullable OutgoingMessage unheard) {
        if (!waiting.offer(new Noted(entry, unheard))) left.incrementAndGet();
    }

    private Entry complete(Noted noted) {
        var attributes = noted.unheard() == null ? null : attributesOf(noted.unheard());
        if (attributes == null) return noted.entry();
        var entry = noted.entry();
        return new Entry(
                entry.at(),
                entry.messageId(),
                entry.correlationId(),
                attributes.causationId(),
                entry.type(),
                attributes.subject(),
                entry.event(),
                entry.place(),
                entry.attempt(),
                entry.detail());
    }

    private @Nullable Message<?> attributesOf(OutgoingMessage message) {
        try {
            return format.decode(
                    new IncomingMessage(
                            "", message.exchange(), message.routingKey(), message.properties(), message.body()),
                    NONE);
        } catch (UnknownTypeException e) {
            return e.envelope(); // always thrown, because no type is registered here
        } catch (RuntimeException e) {
            return null;
        }
    }

    @Override
    public void published(OutgoingMessage message, PublishOutcome outcome, Duration took) {
        var place =
                message.exchange().isEmpty() ? message.routingKey() : message.exchange() + ":" + message.routingKey();
        switch (outcome) {
            case PublishOutcome.Confirmed confirmed -> { // a handler may end before the confirm
                var entry = entry(environment.now().minus(took), Event.PUBLISHED, message.properties(), place, 0, null);
                if (entry != null) add(entry, null);
            }
            case PublishOutcome.Unroutable unroutable -> unheard(message, place);
            case PublishOutcome.Refused(var reason) -> add(Event.NOT_PUBLISHED, message.properties(), place, 0, reason);
            case PublishOutcome.NotSent notSent -> {} // it would add an entry at each retry
            case PublishOutcome.Unknown unknown ->
                add(Event.NOT_PUBLISHED, message.properties(), place, 0, "the broker did not answer");
        }
    }

    @Override
    public void attempted(EndedAttempt attempt) {
        var message = attempt.message();
        if (message == null) return;
        switch (attempt.result()) {
            case HANDLED -> add(Event.HANDLED, message, attempt);
            case DUPLICATE -> add(Event.DUPLICATE, message, attempt);
            case SKIPPED, POSTPONED, FAILED -> {} // the message is stored, or tried again
        }
    }

    private void add(Event event, Message<?> message, EndedAttempt attempt) {
        add(
                new Entry(
                        environment.now(),
                        message.id(),
                        message.correlationId(),
                        message.causationId(),
                        message.type(),
                        message.subject(),
                        event,
                        attempt.queue(),
                        attempt.number(),
                        attempt.error()),
                null);
    }

    @Override
    public void stored(IncomingMessage message, Failure failure) {
        add(
                failure.retryAfter() == null ? Event.DEAD_LETTER : Event.RETRIED,
                message.properties(),
                message.queue(),
                failure.attempts(),
                failure.reason() + ": " + failure.detail());
    }

    /** Keeps the body for a second, unless it is large or many entries wait. */
    private void unheard(OutgoingMessage message, String place) {
        var entry = entry(environment.now(), Event.UNROUTABLE, message.properties(), place, 0, null);
        boolean isCheap = message.body().length <= LARGEST_KEPT && waiting.size() < BATCH;
        if (entry != null) add(entry, isCheap ? message : null);
    }

    private void add(Event event, MessageProperties properties, String place, int attempt, @Nullable String detail) {
        var entry = entry(environment.now(), event, properties, place, attempt, detail);
        if (entry != null) add(entry, null);
    }

    /** @return null for a message without an id: it has no history */
    private static @Nullable Entry entry(
            Instant at, Event event, MessageProperties properties, String place, int attempt, @Nullable String detail) {
        var id = properties.messageId();
        if (id == null) return null;
        return new Entry(
                at,
                id,
                businessTransactionOf(properties.correlationId()),
                null,
                properties.type(),
                null,
                event,
                place,
                attempt,
                detail);
    }

    /** A request and its reply have the id of the request after a space. */
    private static @Nullable String businessTransactionOf(@Nullable String correlationId) {
        int space = correlationId == null ? -1 : correlationId.indexOf(' ');
        return correlationId == null || space < 0 ? correlationId : correlationId.substring(0, space);
    }
}
