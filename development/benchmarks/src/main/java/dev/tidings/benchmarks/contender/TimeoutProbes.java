package dev.tidings.benchmarks.contender;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.saga.Saga;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sagas whose only command gets no answer. Each records how late its timeout is: the time from the creation of its
 * command until it continues, less the timeout. Thread-safe.
 */
final class TimeoutProbes {

    static final Duration BETWEEN = Duration.ofMillis(250);

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Tally tally;
    private final Map<UUID, Long> sentAt = new ConcurrentHashMap<>();
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();

    TimeoutProbes(Tally tally) {
        this.tally = tally;
    }

    @EventType("probe.begun")
    record Begun(UUID probe) {}

    @CommandType("probe.ask")
    record Ask(UUID probe) implements Command<Answered> {}

    @ReplyType("probe.answered")
    record Answered() {}

    record State(UUID probe) {}

    static Subscription participant() {
        return Subscription.of("probe").answer(Ask.class, (message, tx) -> new Answered());
    }

    Saga<State> saga() {
        return Saga.named("probe", 1, State.class)
                .startedBy(Begun.class, Begun::probe, event -> new State(event.probe()))
                .step(
                        "ask",
                        Ask.class,
                        this::ask,
                        step -> step.timeout(TIMEOUT).readOnly().otherwise(this::timedOut));
    }

    private Ask ask(State state) {
        sentAt.put(state.probe(), System.nanoTime());
        return new Ask(state.probe());
    }

    private State timedOut(State state) {
        var sent = sentAt.remove(state.probe());
        if (sent == null) return state;
        tally.took(System.nanoTime() - sent - TIMEOUT.toNanos());
        ended.incrementAndGet();
        return state;
    }

    void begin(Tidings service) {
        begun.incrementAndGet();
        service.inTransaction(tx -> tx.publish(new Begun(UUID.randomUUID())));
    }

    boolean areOpen() {
        return ended.get() < begun.get();
    }

    int count() {
        return begun.get();
    }
}
