package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.Command;
import dev.tidings.ConfigurationException;
import dev.tidings.saga.LocalChange;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Step;
import dev.tidings.saga.Steps;
import dev.tidings.saga.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects the nodes of a saga, or of a part of one. Immutable. */
abstract class StepList<S, T extends Steps<S, T>> implements Steps<S, T> {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,59}");

    private final List<Node<S>> nodes;

    StepList(List<Node<S>> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    /** Returns a copy with other nodes. */
    abstract T with(List<Node<S>> nodes);

    /** Returns all nodes, in order. */
    Node.Sequence<S> steps() {
        return new Node.Sequence<>(nodes);
    }

    @Override
    public <R, C extends Record & Command<R>> T step(
            String name, Class<C> command, Function<? super S, ? extends C> asking, UnaryOperator<Step<S, R>> step) {
        requireNonNull(command, "command");
        requireNonNull(asking, "asking");
        var options = (StepDefinition<S, R>) step.apply(StepDefinition.withDefaults());
        return and(new Node.CommandStep<>(checkedName("step", name), command, asking, options));
    }

    @Override
    public T local(String name, LocalChange<S> change) {
        return and(new Node.LocalStep<>(checkedName("step", name), requireNonNull(change, "change"), null));
    }

    @Override
    public T local(String name, LocalChange<S> change, LocalChange<S> compensation) {
        return and(new Node.LocalStep<>(
                checkedName("step", name),
                requireNonNull(change, "change"),
                requireNonNull(compensation, "compensation")));
    }

    @Override
    public T waitFor(String name, Function<? super S, ?> key, UnaryOperator<Wait<S>> wait) {
        var options = (WaitDefinition<S>) wait.apply(WaitDefinition.empty());
        return and(new Node.WaitStep<>(checkedName("step", name), requireNonNull(key, "key"), options));
    }

    @Override
    public T sleep(String name, Duration time) {
        var options = WaitDefinition.<S>empty().timeout(time, Outcome::proceed);
        return and(new Node.WaitStep<>(checkedName("step", name), null, options));
    }

    @Override
    public T sleepUntil(String name, Function<? super S, Instant> time) {
        var options = WaitDefinition.<S>empty().timeoutAt(time, Outcome::proceed);
        return and(new Node.WaitStep<>(checkedName("step", name), null, options));
    }

    @Override
    public T when(Predicate<? super S> condition, UnaryOperator<Part<S>> then) {
        return and(new Node.When<>(requireNonNull(condition, "condition"), sequence("when", then)));
    }

    @Override
    public T parallel(UnaryOperator<Part<S>> branches) {
        return and(new Node.Parallel<>(sequence("parallel", branches).nodes()));
    }

    @Override
    public T inOrder(UnaryOperator<Part<S>> steps) {
        return and(sequence("inOrder", steps));
    }

    private T and(Node<S> node) {
        var more = new ArrayList<>(nodes);
        more.add(node);
        return with(more);
    }

    private Node.Sequence<S> sequence(String method, UnaryOperator<Part<S>> steps) {
        var part = ((PartList<S>) steps.apply(new PartList<>(List.of()))).steps();
        if (part.nodes().isEmpty())
            throw new ConfigurationException(
                    "A saga calls " + method + "(…) without a step. Add a step to it, or remove the call.");
        return part;
    }

    static String checkedName(String what, @Nullable String name) {
        if (name == null || !NAME.matcher(name).matches())
            throw new ConfigurationException("Invalid name of a " + what + ": '" + name
                    + "'. Use up to 60 lower-case letters, digits and hyphens, and begin with a letter.");
        return name;
    }

    private static final class PartList<S> extends StepList<S, Part<S>> implements Part<S> {

        PartList(List<Node<S>> nodes) {
            super(nodes);
        }

        @Override
        Part<S> with(List<Node<S>> nodes) {
            return new PartList<>(nodes);
        }
    }
}
