package dev.tidings.spring.test;

import dev.tidings.Message;
import dev.tidings.deadletter.DeadLetterHeaders;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.monitoring.EndedAttempt;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.spring.test.Encodings.Encoding;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The application's connection to the broker in memory. It records what the application publishes, and stands for all
 * other services: a message that no queue takes is confirmed. Thread-safe.
 */
final class RecordingBroker extends ForwardingBroker implements TidingsListener {

    /** The prefix of the types that a saga sends to itself. */
    private static final String SAGA_SIGNALS = "tidings.saga-";

    private static final PublishOutcome CONFIRMED = new PublishOutcome.Confirmed();

    private final InMemoryBroker memory;
    private final Encodings encodings;

    // All fields below are guarded by this.
    private final List<Published> published = new ArrayList<>();
    private final Map<String, OutgoingMessage> byId = new HashMap<>();
    private final Set<String> ofTest = new HashSet<>();
    private final List<Finding> deadLetters = new ArrayList<>();
    private final Map<String, Finding> failedBroadcasts = new LinkedHashMap<>();
    private @Nullable Thread delivering;
    private long publishes;
    private long round;
    private boolean discarding;

    RecordingBroker(InMemoryBroker memory, Encodings encodings) {
        super(memory.connect());
        this.memory = memory;
        this.encodings = encodings;
    }

    /** @param round the number of the last encoding before the last {@link #beginRound} */
    private record Published(long round, Encoding encoding) {

        /** Returns the due time of a message that was scheduled in an earlier round. Others come after those. */
        Instant due() {
            return encoding.number() <= round ? encoding.message().time() : Instant.MAX;
        }
    }

    /** The broker in memory answers at once, so the lock is held only for a moment. */
    @Override
    public synchronized CompletionStage<PublishOutcome> publish(
            OutgoingMessage message, @Nullable String key, boolean mustRoute) {
        publishes++;
        if (Thread.currentThread().equals(delivering)) return CompletableFuture.completedStage(arrive(message));
        if (discarding || keepsDeadLetter(message)) return CompletableFuture.completedStage(CONFIRMED);
        var outcome = route(message);
        if (outcome instanceof PublishOutcome.Unroutable) outcome = CONFIRMED;
        var encoding = encodings.withId(message.properties().messageId());
        if (outcome.equals(CONFIRMED) && encoding != null) {
            if (!ofTest.contains(encoding.message().id())) published.add(new Published(round, encoding));
            byId.put(encoding.message().id(), message);
        }
        return CompletableFuture.completedStage(outcome);
    }

    private PublishOutcome route(OutgoingMessage message) {
        return super.publish(message, null, true).toCompletableFuture().join();
    }

    /** Without a store, dead letters go to a queue that nobody consumes. */
    private boolean keepsDeadLetter(OutgoingMessage message) {
        var properties = message.properties();
        var reason = properties.text(DeadLetterHeaders.REASON);
        if (reason == null) return false;
        var text = "%s id=%s in %s is a dead letter: %s: %s"
                .formatted(
                        properties.type(),
                        properties.messageId(),
                        properties.text(DeadLetterHeaders.ORIGIN_QUEUE),
                        reason,
                        properties.text(DeadLetterHeaders.DETAIL));
        var exception = properties.text(DeadLetterHeaders.EXCEPTION);
        if (exception != null) text += " (" + exception + ")";
        return deadLetters.add(new Finding.Failed(text, "dead letter " + deadLetters.size()));
    }

    /** A failed broadcast leaves no row and no dead letter. This call comes before its ack. */
    @Override
    public synchronized void attempted(EndedAttempt attempt) {
        if (memory.queues().stream().noneMatch(queue -> queue.startsWith(attempt.queue() + ".tmp-"))) return;
        var message = attempt.message();
        var name = (message == null ? "a message" : message.type() + " id=" + message.id()) + " in " + attempt.queue();
        if (attempt.result() != EndedAttempt.Result.FAILED) failedBroadcasts.remove(name);
        else
            failedBroadcasts.put(
                    name, new Finding.Failed(name + " failed, and is dropped: " + attempt.error(), name + publishes));
    }

    /** Runs a publish of the test, which counts as that of another service. */
    synchronized <R> R asAnotherService(Supplier<R> publish) {
        delivering = Thread.currentThread();
        try {
            return publish.get();
        } finally {
            delivering = null;
        }
    }

    /** Notes that a message in the outbox is one of the test, not of the application. */
    synchronized void expectOfTest(Message<?> message) {
        ofTest.add(message.id());
    }

    synchronized void deliver(OutgoingMessage message) {
        publishes++;
        arrive(message);
    }

    private PublishOutcome arrive(OutgoingMessage message) {
        var outcome = route(message);
        if (outcome instanceof PublishOutcome.NotSent)
            throw new IllegalStateException("Cannot deliver " + message + ": the broker in memory is stopped.");
        if (!outcome.equals(CONFIRMED))
            throw new IllegalStateException("No queue of this context takes " + message + ". Its queues are " + queues()
                    + ". A slice finds no @Component: add the handler's class with @Import.");
        var id = message.properties().messageId();
        if (id != null) byId.put(id, message);
        return outcome;
    }

    synchronized @Nullable OutgoingMessage sentWithId(String id) {
        return byId.get(id);
    }

    /** Puts later messages after the earlier ones, even if the application has scheduled them before. */
    synchronized void beginRound() {
        round = encodings.lastNumber();
    }

    /**
     * Returns the messages in the order of the application's calls. The relay keeps that order only within a subject.
     *
     * @param uncommitted the ids of further messages, which have not left
     */
    synchronized List<Message<?>> published(List<String> uncommitted) {
        var all = new ArrayList<>(published);
        for (var id : uncommitted) {
            var encoding = encodings.withId(id);
            if (encoding != null && !byId.containsKey(id)) all.add(new Published(round, encoding));
        }
        return all.stream()
                .sorted(Comparator.comparingLong(Published::round)
                        .thenComparing(Published::due)
                        .thenComparingLong(each -> each.encoding().number()))
                .<Message<?>>map(each -> each.encoding().asSent().get())
                .filter(message -> !message.type().startsWith(SAGA_SIGNALS))
                .toList();
    }

    /** Returns a number that rises whenever a queue may have got a message. */
    synchronized long publishes() {
        return publishes;
    }

    /** @param hasStore with one, a delivered message moves there even behind a shut gate, so its work continues */
    synchronized List<Finding> findings(boolean hasStore) {
        var findings = new ArrayList<>(deadLetters);
        findings.addAll(failedBroadcasts.values());
        for (var queue : queues()) {
            int messages = messagesIn(queue);
            if (messages == 0) continue;
            var gated = hasStore && messages > memory.waiting(queue) ? "" : queue;
            findings.add(new Finding.Busy(queue + " has " + messages + " unhandled message(s)", gated, Loops.PAUSES));
        }
        return findings;
    }

    /** Counts twice, because a message may move between the two counts in either direction. */
    private int messagesIn(String queue) {
        int messages = memory.waiting(queue) + memory.unsettled(queue);
        return messages > 0 ? messages : memory.waiting(queue);
    }

    private List<String> queues() {
        return memory.queues().stream()
                .filter(queue -> !queue.endsWith(".dlq"))
                .sorted()
                .toList();
    }

    /** Empties the queues and drops new messages while the action runs. Then forgets all messages. */
    void discardDuring(Runnable action) {
        setDiscarding(true);
        memory.start();
        try (var drain = memory.connect()) {
            drain.start();
            for (var queue : queues()) drain.consume(queue, 1_000, Delivery::ack);
            action.run();
        } finally {
            setDiscarding(false);
        }
    }

    private synchronized void setDiscarding(boolean discarding) {
        this.discarding = discarding;
        published.clear();
        byId.clear();
        ofTest.clear();
        deadLetters.clear();
        failedBroadcasts.clear();
        encodings.clear();
    }
}
