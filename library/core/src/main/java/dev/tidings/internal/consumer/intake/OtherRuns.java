package dev.tidings.internal.consumer.intake;

import static dev.tidings.internal.consumer.intake.UnhandledCopies.fromStore;
import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.internal.run.RunMark;
import dev.tidings.internal.store.ArchiveRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares the messages of one queue with those from another run of the same work (ADR 49). Only a run for a fetched
 * message has a name, so a queue that never gets such a result looks nothing up. Thread-safe.
 */
final class OtherRuns {

    /** Healing fetches no younger cause, so a younger message cannot come after that of a second run. */
    private static final Duration YOUNG = ArchiveRecords.SETTLES.dividedBy(2);

    private static final Duration ANSWER_LASTS = Duration.ofSeconds(1);

    private final String queue;
    private final InboxMemory memory;
    private volatile boolean hasNamedRuns;
    private volatile long asksAgainAt;

    OtherRuns(String queue, InboxMemory memory) {
        this.queue = queue;
        this.memory = memory;
        this.asksAgainAt = memory.environment().nanoTime();
    }

    /** Returns null unless the message contradicts one that has taken effect, and no person has accepted that. */
    Admission.@Nullable OtherRun contradicted(InboundMessage inbound, Message<?> message) throws InterruptedException {
        var mark = RunMark.on(message);
        var claim = inbound.claim();
        if (mark == null || !mark.hasStableIds() || (claim != null && claim.isReplayed())) return null;
        if (!mayMeetOtherRun(message, mark)) return null;
        var consumer = memory.keyOf(queue, message).consumer();
        var byId = new TreeMap<String, List<RunMark>>();
        for (var each : fromStore(() -> memory.inbox().markedWith(consumer, List.of(mark.origin()))))
            if (each.source().equals(message.source().toString()))
                byId.computeIfAbsent(each.id(), id -> new ArrayList<>()).add(requireNonNull(RunMark.read(each.mark())));
        var copies = byId.get(message.id());
        if (copies != null)
            return copies.stream().anyMatch(each -> each.data().equals(mark.data()))
                    ? null
                    : new Admission.OtherRun(message.id(), false);
        byId.values()
                .removeIf(marks -> marks.stream().anyMatch(each -> each.run().equals(mark.run())));
        return byId.isEmpty() ? null : new Admission.OtherRun(byId.firstKey(), true);
    }

    private boolean mayMeetOtherRun(Message<?> message, RunMark mark) throws InterruptedException {
        var environment = memory.environment();
        if (!mark.run().isEmpty()) {
            hasNamedRuns = true;
            asksAgainAt = environment.nanoTime() + YOUNG.toNanos();
            return true;
        }
        if (message.time().isAfter(environment.now().minus(YOUNG))) return false;
        if (environment.nanoTime() - asksAgainAt >= 0) {
            hasNamedRuns = fromStore(() -> memory.inbox().hasNamedRuns(queue));
            asksAgainAt = environment.nanoTime() + ANSWER_LASTS.toNanos();
        }
        return hasNamedRuns;
    }
}
