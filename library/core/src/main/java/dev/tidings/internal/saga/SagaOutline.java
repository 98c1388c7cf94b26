package dev.tidings.internal.saga;

import dev.tidings.internal.store.ServiceRecords.SagaStep;
import dev.tidings.saga.Saga;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** One version of a saga as operators see it: its queues, its messages and its steps. Immutable. */
public final class SagaOutline {

    private final SagaDefinition<?> saga;
    private final List<SagaStep> steps = new ArrayList<>();

    public SagaOutline(Saga<?> saga) {
        this.saga = SagaDefinition.of(saga);
        add(this.saga.steps(), 0, false);
    }

    public String name() {
        return saga.name();
    }

    public List<String> queues() {
        return List.of(SagaQueues.starts(saga.name()), SagaQueues.replies(saga), SagaQueues.events(saga.name()));
    }

    /** Returns the events that its steps wait for. */
    public List<Class<?>> awaited() {
        return saga.awaited();
    }

    /** Returns the commands, and the events with which the saga ends. */
    public Set<Class<?>> sent() {
        return saga.sent();
    }

    /** Returns the steps in the order of the definition. */
    public List<SagaStep> steps() {
        return List.copyOf(steps);
    }

    /** Returns the stage after the node. */
    private int add(Node<?> node, int stage, boolean isConditional) {
        int after = stage;
        switch (node) {
            case Node.Sequence<?> sequence -> {
                for (var each : sequence.nodes()) after = add(each, after, isConditional);
            }
            case Node.Parallel<?> parallel -> {
                for (var each : parallel.branches()) after = Math.max(after, add(each, stage, isConditional));
            }
            case Node.When<?> when -> after = add(when.then(), stage, true);
            case Node.Leaf<?> leaf -> {
                steps.add(step(leaf, stage, isConditional));
                after++;
            }
        }
        return after;
    }

    private SagaStep step(Node.Leaf<?> leaf, int stage, boolean isConditional) {
        String command = null;
        String compensation = null;
        if (leaf instanceof Node.CommandStep<?, ?> step) {
            command = typeOf(step.command());
            var undoing = step.step().compensation();
            if (undoing != null) compensation = typeOf(undoing.command());
        }
        return new SagaStep(
                saga.name(), saga.version(), steps.size(), leaf.name(), stage, command, compensation, isConditional);
    }

    private static String typeOf(Class<?> command) {
        return MessageTypes.of(command).all().stream()
                .map(MessageType::name)
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
