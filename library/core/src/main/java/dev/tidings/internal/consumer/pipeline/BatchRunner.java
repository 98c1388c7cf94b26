package dev.tidings.internal.consumer.pipeline;

import static dev.tidings.internal.consumer.pipeline.Batch.IN_LIST;
import static dev.tidings.internal.consumer.pipeline.Batch.NONE;

import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.consumer.pipeline.Batch.Item;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.recurring.TickTurns;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.InvalidMessageException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles several messages in one transaction. If a handler fails, the batch splits at its message. The failure
 * of a list names no message, so the batch splits in the middle. Messages that are
 * unreadable, redelivered, duplicates, ticks or failed are left to be handled alone. Thread-safe.
 */
public final class BatchRunner {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final int size;
    private final Pipeline parts;
    private final Function<Message<?>, String> lockOf;
    private final BiFunction<Pipeline, List<Item>, Batch> batches;

    /** @param lockOf gives the text by which a batch sorts its messages */
    BatchRunner(
            int size,
            Pipeline parts,
            Function<Message<?>, String> lockOf,
            BiFunction<Pipeline, List<Item>, Batch> batches) {
        this.size = size;
        this.parts = parts;
        this.lockOf = lockOf;
        this.batches = batches;
    }

    /** Returns false if each message needs a transaction of its own. */
    public boolean canShare() {
        return size > 1 && parts.calls().interception().sharing() != Interception.Sharing.NONE;
    }

    /** Returns the groups of messages that may share a transaction. The other messages must be handled alone. */
    public List<List<InboundMessage>> groupsOf(List<InboundMessage> messages) {
        var fresh = messages.stream().filter(each -> !each.redelivered()).toList();
        if (fresh.size() < 2) return List.of();
        var interception = parts.calls().interception();
        boolean needsOneContext = interception.sharing() == Interception.Sharing.SAME_CONTEXT
                || (parts.handlers().takeLists() && interception.surroundsHandlers());
        if (!needsOneContext) return List.of(fresh);
        return byContext(fresh).stream().filter(same -> same.size() > 1).toList();
    }

    /** Leaves out messages whose context cannot be read. They fail alone. */
    private Collection<List<InboundMessage>> byContext(List<InboundMessage> messages) {
        var groups = new LinkedHashMap<Map<String, String>, List<InboundMessage>>();
        for (var inbound : messages) {
            var message = inbound.content().message();
            if (message == null) continue;
            try {
                groups.computeIfAbsent(contextOf(message, inbound), any -> new ArrayList<>())
                        .add(inbound);
            } catch (InvalidMessageException e) {
                log.debug("left out of a batch, {}: {}", message, LogText.of(e));
            }
        }
        return groups.values();
    }

    private Map<String, String> contextOf(Message<?> message, InboundMessage inbound) {
        return parts.calls()
                .interception()
                .propagation()
                .contextOf(parts.received(message, inbound).extensions());
    }

    /**
     * @param messages one of the {@linkplain #groupsOf groups}
     * @param mayBegin asked before each transaction, because a stop or a pause can begin during an earlier one
     * @return the messages that took effect
     */
    @SuppressWarnings("CatchingUnchecked") // an Error of one handler must not leave the others unsettled
    public List<InboundMessage> run(List<InboundMessage> messages, BooleanSupplier mayBegin) {
        if (Thread.currentThread().isInterrupted()) return List.of();
        var done = new ArrayList<InboundMessage>();
        try {
            var unseen = parts.deduplication().unseen(plain(messages), Item::inbound);
            commitAll(
                    unseen.stream()
                            .sorted(Comparator.comparing(item -> lockOf.apply(item.message())))
                            .toList(),
                    2,
                    done,
                    mayBegin);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Throwable e) {
            parts.deduplication().failed();
            log.info(
                    "batch failed, queue={} messages={}; retry one by one: {}",
                    parts.queue(),
                    messages.size(),
                    LogText.of(e));
        }
        return done;
    }

    /**
     * The messages before a failed one get only one more transaction.
     *
     * @param fewest the smallest number of messages for a transaction
     */
    private void commitAll(List<Item> items, int fewest, List<InboundMessage> done, BooleanSupplier mayBegin)
            throws Exception {
        var rest = items;
        while (rest.size() >= fewest && mayBegin.getAsBoolean()) {
            var batch = batches.apply(parts, rest);
            int failed = batch.commitTo(done);
            if (failed == NONE && batch.hasSequel()) {
                rest = rest.stream()
                        .filter(item -> !done.contains(item.inbound()) && isHere(item.inbound()))
                        .toList();
                continue;
            }
            if (failed == NONE || !mayBegin.getAsBoolean()) return;
            if (failed == IN_LIST) {
                int middle = rest.size() / 2;
                commitAll(plain(inbound(rest.subList(0, middle))), 1, done, mayBegin);
                commitAll(plain(inbound(rest.subList(middle, rest.size()))), 1, done, mayBegin);
                return;
            }
            var before = plain(inbound(rest.subList(0, failed)));
            if (before.size() >= fewest && batches.apply(parts, before).commitTo(done) != NONE) return;
            rest = rest.subList(failed + 1, rest.size()).stream()
                    .filter(item -> isHere(item.inbound()))
                    .toList();
        }
    }

    private static List<InboundMessage> inbound(List<Item> items) {
        return items.stream().map(Item::inbound).toList();
    }

    /** A delivery that has gone must stay out, because it may be behind an earlier one that the broker has back. */
    private static boolean isHere(InboundMessage inbound) {
        return inbound.open() && !inbound.isRecalled();
    }

    private static List<Item> plain(List<InboundMessage> messages) throws InterruptedException {
        var plain = new ArrayList<Item>();
        for (var inbound : messages) {
            if (inbound.claim() != null || inbound.redelivered() || !isHere(inbound)) continue;
            var content = inbound.withData(inbound.contentForAttempt());
            if (content.message() != null && content.failure() == null && !TickTurns.mustRunAlone(content.message()))
                plain.add(new Item(inbound, content, content.message()));
        }
        return plain;
    }
}
