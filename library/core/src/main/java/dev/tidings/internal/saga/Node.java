package dev.tidings.internal.saga;

import dev.tidings.Command;
import dev.tidings.saga.LocalChange;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A part of a saga's definition: a step, or several of them. */
sealed interface Node<S> {

    /** Returns the steps in the order of the definition. */
    Stream<Leaf<S>> leaves();

    /** Nodes that run one after the other. */
    record Sequence<S>(List<Node<S>> nodes) implements Node<S> {
        public Sequence {
            nodes = List.copyOf(nodes);
        }

        @Override
        public Stream<Leaf<S>> leaves() {
            return nodes.stream().flatMap(Node::leaves);
        }
    }

    /** Nodes that run at the same time. */
    record Parallel<S>(List<Node<S>> branches) implements Node<S> {
        public Parallel {
            branches = List.copyOf(branches);
        }

        @Override
        public Stream<Leaf<S>> leaves() {
            return branches.stream().flatMap(Node::leaves);
        }
    }

    /**
     * A node that runs only if a condition holds.
     *
     * @param condition evaluated once, when the saga reaches the node
     */
    record When<S>(Predicate<? super S> condition, Node<S> then) implements Node<S> {
        @Override
        public Stream<Leaf<S>> leaves() {
            return then.leaves();
        }
    }

    /** A single step. */
    sealed interface Leaf<S> extends Node<S> {
        String name();

        @Override
        default Stream<Leaf<S>> leaves() {
            return Stream.of(this);
        }
    }

    /** A step that a participant carries out. */
    record CommandStep<S, R>(
            String name,
            Class<? extends Command<R>> command,
            Function<? super S, ? extends Command<R>> asking,
            StepDefinition<S, R> step)
            implements Leaf<S> {}

    /** A change in the saga's own database. */
    record LocalStep<S>(
            String name, LocalChange<S> change, @Nullable LocalChange<S> compensation) implements Leaf<S> {}

    /**
     * A step that waits for an event or a time.
     *
     * @param key null if it waits only for a time
     */
    record WaitStep<S>(String name, @Nullable Function<? super S, ?> key, WaitDefinition<S> options)
            implements Leaf<S> {

        boolean isForEvent() {
            return key != null;
        }
    }
}
