package dev.tidings.internal.saga;

import dev.tidings.ConfigurationException;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Draws a definition in <a href="https://mermaid.js.org/syntax/flowchart.html">Mermaid's flowchart syntax</a>. Used
 * once, by one thread.
 */
final class Flowchart<S extends Record> {

    private final SagaDefinition<S> saga;
    private final StringBuilder text = new StringBuilder("flowchart TD\n");
    private int forks;

    Flowchart(SagaDefinition<S> saga) {
        this.saga = saga;
    }

    /** An open arrow that the next node will close. */
    private record End(String node, String label) {}

    String draw() {
        line("started([\"" + types(saga.start().event()) + "\"])");
        var ends = draw(saga.steps(), List.of(new End("started", "")));
        join(ends, "completed", "([\"" + told(saga.completed(), "completed") + "\"])");
        if (saga.steps().leaves().anyMatch(leaf -> undoing(leaf) != null))
            line("compensated([\"" + told(saga.compensated(), "compensated") + "\"])");
        drawUndoing();
        return text.toString();
    }

    /** Draws a node and returns its open arrows. */
    private List<End> draw(Node<S> node, List<End> from) {
        return switch (node) {
            case Node.Sequence<S>(var nodes) -> {
                var ends = from;
                for (var each : nodes) ends = draw(each, ends);
                yield ends;
            }
            case Node.Parallel<S>(var branches) -> {
                var fork = join(from, "fork" + ++forks, "{{\"at the same time\"}}");
                var ends = new ArrayList<End>();
                for (var each : branches) ends.addAll(draw(each, fork));
                yield ends;
            }
            case Node.When<S>(var condition, var then) -> {
                var choice = "choice" + ++forks;
                join(from, choice, "{\"if\"}");
                var ends = new ArrayList<>(draw(then, List.of(new End(choice, "yes"))));
                ends.add(new End(choice, "no"));
                yield ends;
            }
            case Node.CommandStep<S, ?> step ->
                join(from, id(step), "[\"" + step.name() + "<br/>" + types(step.command()) + note(step) + "\"]");
            case Node.WaitStep<S> step -> join(from, id(step), "[/\"" + step.name() + "<br/>" + awaited(step) + "\"/]");
            case Node.LocalStep<S> local -> join(from, id(local), "[\"" + local.name() + "\"]");
        };
    }

    private List<End> join(List<End> from, String node, String shape) {
        line(node + shape);
        for (var end : from)
            line(end.node() + (end.label().isEmpty() ? " --> " : " -- " + end.label() + " --> ") + node);
        return List.of(new End(node, ""));
    }

    /** Draws the compensations in the order in which they run, from the last step to the first. */
    private void drawUndoing() {
        String after = null;
        for (var leaf : saga.steps().leaves().toList().reversed()) {
            var undoing = undoing(leaf);
            if (undoing == null) continue;
            var node = "undo_" + id(leaf);
            line(node + "[\"" + undoing + "\"]");
            line(id(leaf) + " -.-> " + node);
            if (after != null) line(after + " -.-> " + node);
            after = node;
        }
        if (after != null) line(after + " -.-> compensated");
    }

    private @Nullable String undoing(Node.Leaf<S> leaf) {
        return switch (leaf) {
            case Node.CommandStep<S, ?> step -> {
                var compensation = step.step().compensation();
                yield compensation == null ? null : types(compensation.command());
            }
            case Node.WaitStep<S> step -> null;
            case Node.LocalStep<S> local -> local.compensation() == null ? null : "undo " + local.name();
        };
    }

    private static String note(Node.CommandStep<?, ?> step) {
        return switch (step.step().undoing()) {
            case IRREVERSIBLE -> "<br/>(irreversible)";
            case READ_ONLY -> "<br/>(only reads)";
            case COMPENSATED, UNDECLARED -> "";
        };
    }

    private static String awaited(Node.WaitStep<?> step) {
        var options = step.options();
        var duration = options.duration();
        if (!step.isForEvent()) return duration == null ? "waits until a time" : "waits " + text(duration);
        var events = "waits for "
                + String.join(
                        "<br/>", options.events().stream().map(Flowchart::types).toList());
        if (options.isEndless()) return events + "<br/>(no timeout)";
        return events + (duration == null ? "<br/>(until a time)" : "<br/>(up to " + text(duration) + ")");
    }

    /** As in {@code 14d} or {@code 1h30m}. */
    private static String text(Duration time) {
        long days = time.toDays();
        return time.equals(Duration.ofDays(days))
                ? days + "d"
                : time.toString().substring(2).toLowerCase(Locale.ROOT);
    }

    private static String id(Node.Leaf<?> leaf) {
        return "step_" + leaf.name().replace('-', '_');
    }

    private static String told(SagaDefinition.@Nullable Ending<?> ending, String otherwise) {
        return ending == null ? otherwise : types(ending.event());
    }

    /** A definition does not know the name that its application gives to an event class. */
    private static String types(Class<?> declared) {
        try {
            return String.join(
                    "<br/>",
                    MessageTypes.of(declared).all().stream()
                            .map(MessageType::name)
                            .sorted()
                            .toList());
        } catch (ConfigurationException e) {
            return declared.getSimpleName();
        }
    }

    private void line(String line) {
        text.append("    ").append(line).append('\n');
    }
}
