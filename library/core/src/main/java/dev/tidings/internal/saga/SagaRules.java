package dev.tidings.internal.saga;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.saga.Node.CommandStep;
import dev.tidings.internal.saga.Node.Leaf;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Checks a definition before it runs. */
final class SagaRules {

    private final SagaDefinition<?> saga;
    private final Set<String> names = new HashSet<>();
    private String irreversible = "";

    private SagaRules(SagaDefinition<?> saga) {
        this.saga = saga;
    }

    /** @throws ConfigurationException if the definition breaks a rule; the message names the step and the remedy */
    static void require(SagaDefinition<?> saga) {
        var rules = new SagaRules(saga);
        saga.start();
        if (saga.steps().nodes().isEmpty()) throw rules.broken("has no step. Add one: .step(…).");
        rules.require(saga.steps(), false);
    }

    /** @throws ConfigurationException if participants with this retention would refuse the commands after the waits */
    static void requireRetention(SagaDefinition<?> saga, Duration retention) {
        var waits = new WaitTimes(saga).total();
        if (waits.compareTo(retention) >= 0 && saga.commandSteps().findAny().isPresent())
            throw new SagaRules(saga)
                    .broken("can wait for " + waits.toDays() + " days, but the retention is " + retention.toDays()
                            + " days. A participant refuses the commands of a saga that is older than its retention."
                            + " Set a longer retention here and in each participant.");
    }

    private void require(Node<?> node, boolean parallel) {
        switch (node) {
            case Node.Sequence<?> sequence -> sequence.nodes().forEach(each -> require(each, parallel));
            case Node.Parallel<?> branches -> branches.branches().forEach(each -> require(each, true));
            case Node.When<?> when -> require(when.then(), parallel);
            case Leaf<?> leaf -> require(leaf, parallel);
        }
    }

    private void require(Leaf<?> leaf, boolean parallel) {
        if (!names.add(leaf.name())) throw broken("has two steps named " + leaf.name() + ". Give one another name.");
        if (leaf instanceof Node.WaitStep<?> wait) {
            requireTime(wait);
            if (wait.isForEvent()) requireComplete(wait);
        }
        if (!(leaf instanceof CommandStep<?, ?> command)) return;
        var step = command.step();
        switch (step.undoing()) {
            case UNDECLARED ->
                throw broken("does not say how to undo step " + leaf.name()
                        + " if a later one fails. Add .compensation(…), .readOnly() or .irreversible().");
            case IRREVERSIBLE -> {
                if (parallel)
                    throw broken("has the irreversible step " + leaf.name()
                            + " in parallel with others, which may fail meanwhile. Put it after them.");
                requireAnswer(command);
                irreversible = leaf.name();
            }
            case COMPENSATED, READ_ONLY -> requireAnswer(command);
        }
        if (step.onReply() == null) requireOneMeaning(command.command(), "step " + leaf.name());
        var undo = step.compensation();
        if (undo != null && undo.onReply() == null)
            requireOneMeaning(undo.command(), "the options of the compensation of step " + leaf.name());
    }

    /** Without a word from the application, a refusal would count as a success. */
    private void requireOneMeaning(Class<?> command, String where) {
        var replies = MessageTypes.of(MessageTypes.repliesTo(command)).all().stream()
                .map(MessageType::dataClass)
                .toList();
        if (replies.size() > 1 || replies.stream().anyMatch(SagaRules::hasVerdict))
            throw broken("does not say which reply to " + command.getSimpleName() + " is a success. Add .onReply(…) to "
                    + where + ". If each reply is one, write .onReply((state, reply) -> Outcome.proceed(state)).");
    }

    private static boolean hasVerdict(Class<?> reply) {
        return Stream.of(reply.getRecordComponents())
                .map(RecordComponent::getType)
                .anyMatch(type -> type == boolean.class || type == Boolean.class || type.isEnum() || type.isSealed());
    }

    private void requireTime(Node.WaitStep<?> step) {
        var duration = step.options().duration();
        var deadline = saga.deadline();
        if (duration != null && deadline != null && irreversible.isEmpty() && duration.compareTo(deadline) > 0)
            throw broken("has a deadline that is shorter than the wait of step " + step.name()
                    + ". Extend the deadline, or remove it.");
    }

    private void requireComplete(Node.WaitStep<?> step) {
        var options = step.options();
        if (options.choices().isEmpty())
            throw broken("has no event in step " + step.name() + ". Add .on(…), or use .sleep(…).");
        if (options.limit() == null)
            throw broken("does not say how long step " + step.name()
                    + " waits. Add .timeout(…), .timeoutAt(…) or .withoutTimeout().");
        var unknown = new WaitTimes(saga).unknownBefore(step);
        if (unknown != null && options.keep() == null)
            throw broken(
                    "cannot tell how long to keep early events for step " + step.name() + ", because the earlier step "
                            + unknown + " has no fixed duration. Add .keepEarlyEvents(…) to " + step.name() + ".");
        requireFallback(step, options.otherwise() != null);
    }

    private void requireAnswer(CommandStep<?, ?> step) {
        requireFallback(step, step.step().otherwise() != null);
    }

    private void requireFallback(Leaf<?> step, boolean hasFallback) {
        if (!irreversible.isEmpty() && !hasFallback)
            throw broken("cannot undo step " + irreversible + " if the later step " + step.name()
                    + " fails. Add .otherwise(…) to the later step, or put " + step.name() + " first.");
    }

    private ConfigurationException broken(String how) {
        return new ConfigurationException("Saga " + saga.name() + " version " + saga.version() + " " + how);
    }
}
