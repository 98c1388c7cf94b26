package dev.tidings.console.sagas;

import dev.tidings.console.web.Formats;
import dev.tidings.console.web.Tone;
import dev.tidings.operations.saga.SagaSteps;
import dev.tidings.operations.saga.SagaSteps.Progress;
import dev.tidings.operations.saga.SagaSteps.Step;
import dev.tidings.operations.saga.StepWait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The layout of a saga's steps, from top to bottom along one line. Its width is fixed, so that any number of steps fits
 * a narrow screen at full size. Each kind of progress has its own sign and word, beside its colour.
 */
public record StepDiagram(List<Node> nodes, List<Line> lines, List<Integer> forks, int height) {

    public static final int WIDTH = 300;
    public static final int RAIL = 20;
    public static final int BRANCH = 48;
    public static final int NOTE = 16;

    private static final int ROW = 46;
    private static final int CAPTION = 22;
    private static final int LONGEST_NAME = 28;
    private static final int LONGEST_NOTE = 36;

    /** A step, with the centre of its sign. */
    public record Node(Step step, int x, int y, String detail) {

        /** Leaves out the middle of a long name, because names often differ at their ends. */
        public String label() {
            var name = step.name();
            if (name.length() <= LONGEST_NAME) return name;
            return SagaWords.cut(name, LONGEST_NAME - 12) + name.substring(name.length() - 12);
        }

        /** Returns the lines below the detail, which say what the step waits for. */
        public List<String> notes() {
            var types = step.awaited();
            if (types == null) return List.of();
            if (types.isEmpty()) return List.of("a wait for a time");
            var notes = new ArrayList<String>();
            for (var type : types) notes.add(SagaWords.cut((notes.isEmpty() ? "event: " : "or ") + type, LONGEST_NOTE));
            return notes;
        }

        public int height() {
            return ROW + NOTE * notes().size();
        }

        public String kind() {
            return step.progress().name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        public boolean isCurrent() {
            return switch (step.progress()) {
                case RUNNING, UNDOING, STUCK -> true;
                case DONE, UNDONE, FAILED, UNKNOWN, SKIPPED, NOT_REACHED -> false;
            };
        }

        public Tone tone() {
            return switch (step.progress()) {
                case DONE -> Tone.OK;
                case RUNNING -> Tone.INFO;
                case UNDOING, UNKNOWN -> Tone.WARNING;
                case FAILED, STUCK -> Tone.ERROR;
                case UNDONE, SKIPPED, NOT_REACHED -> Tone.NEUTRAL;
            };
        }

        /** Returns the sign as an SVG path around the origin. */
        public String sign() {
            return switch (step.progress()) {
                case DONE -> "M-4.5 0.5l3 3l6-7";
                case RUNNING -> step.waited() != null ? "M0-5v5l4 2.5" : "M-2.5-4.5l7 4.5l-7 4.5z";
                case UNDOING, UNDONE -> "M-2-5l-3 3l3 3M-5-2h6a3.25 3.25 0 0 1 0 6.5h-2";
                case FAILED -> "M-4-4l8 8M4-4l-8 8";
                case UNKNOWN -> "M-3-2.5a3 3 0 1 1 4.2 2.75q-1.2 0.5-1.2 1.5M0 5v.01";
                case STUCK -> "M0-5v6M0 5v.01";
                case SKIPPED -> "M-4 0h8";
                case NOT_REACHED -> "M0 0";
            };
        }
    }

    /** @param isAhead whether it leads to a step that the saga has not reached */
    public record Line(String path, boolean isAhead) {}

    public static StepDiagram of(SagaSteps steps, Instant now) {
        var nodes = new ArrayList<Node>();
        var lines = new ArrayList<Line>();
        var forks = new ArrayList<Integer>();
        int top = 0;
        for (var stage : steps.stages()) {
            boolean isFork = stage.size() > 1;
            boolean isAhead = stage.stream().allMatch(step -> step.progress() == Progress.NOT_REACHED);
            int from = nodes.isEmpty() ? -1 : railEnd(nodes.getLast());
            if (isFork) {
                forks.add(top + CAPTION - 5);
                top += CAPTION;
            }
            for (var step : stage) {
                var node = new Node(step, isFork ? BRANCH : RAIL, top + ROW / 2, detail(step, now));
                if (isFork) lines.add(branch(node));
                nodes.add(node);
                top += node.height();
            }
            if (from >= 0 || isFork)
                lines.add(
                        new Line("M" + RAIL + " " + Math.max(from, CAPTION) + "V" + railEnd(nodes.getLast()), isAhead));
        }
        return new StepDiagram(nodes, lines, forks, top);
    }

    /** Returns where the line from above meets a step, or the branch to it. */
    private static int railEnd(Node node) {
        return node.x() == RAIL ? node.y() : node.y() - 10;
    }

    private static Line branch(Node node) {
        return new Line(
                "M" + RAIL + " " + railEnd(node) + "q0 10 10 10H" + BRANCH,
                node.step().progress() == Progress.NOT_REACHED);
    }

    private static String detail(Step step, Instant now) {
        var reached = step.reached();
        if (reached == null) return step.isConditional() ? "not reached, has a condition" : "not reached";
        var wait = step.waited();
        if (wait != null) return detailOfWait(step.progress(), wait, now);
        var sent = reached.sentAt();
        var since = sent == null ? "" : " · sent " + Formats.age(Duration.between(sent, now)) + " ago";
        var commands = reached.commands() > 1 ? " · " + reached.commands() + " commands" : "";
        return switch (step.progress()) {
            case DONE -> "done" + commands;
            case RUNNING -> "running" + (reached.waitingFor().equals("NEXT_ATTEMPT") ? " · no reply yet" : since);
            case UNDOING -> "undoing" + since;
            case UNDONE -> "undone";
            case FAILED -> "failed: refused" + commands;
            case UNKNOWN -> "unknown: may have taken effect";
            case STUCK -> (reached.undoes() ? "stuck while undoing" : "stuck") + commands;
            case SKIPPED -> "skipped: its condition was false";
            case NOT_REACHED -> "not reached";
        };
    }

    private static String detailOfWait(Progress progress, StepWait wait, Instant now) {
        if (wait.isOpen()) return SagaWords.times(wait, now);
        if (progress == Progress.SKIPPED) return "given up: the saga turned back";
        return (progress == Progress.FAILED ? "failed" : "done")
                + (wait.hasEvent() ? " after an event" : ": the time was up");
    }

    /** Returns how far the saga is, such as {@code At step 17 of 30}. */
    public String place() {
        for (int i = 0; i < nodes.size(); i++)
            if (nodes.get(i).isCurrent()) return "At step " + (i + 1) + " of " + nodes.size();
        return Formats.plural(nodes.size(), "step");
    }

    /** Returns the diagram in words, for a screen reader. */
    public String text() {
        return nodes.stream()
                .map(node -> node.step().name() + (node.x() == RAIL ? "" : " (parallel)") + ", " + node.detail()
                        + (node.notes().isEmpty() ? "" : ", " + String.join(" ", node.notes())))
                .collect(Collectors.joining(". "));
    }
}
