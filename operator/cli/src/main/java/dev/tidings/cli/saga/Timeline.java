package dev.tidings.cli.saga;

import dev.tidings.cli.text.Printable;
import dev.tidings.operations.saga.StepWait;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas.SagaTransition;
import dev.tidings.saga.Sagas.SagaView;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Style;

/** The history of a saga as text, with a point for each transition. Coloured on a terminal. */
final class Timeline {

    private static final String NEW_LINE = System.lineSeparator();

    /** The version of a saga that the retention has emptied. */
    private static final int EMPTIED = 0;

    private final SagaView saga;
    private final List<StepWait> waits;
    private final List<SagaTransition> log;
    private final boolean colours = Ansi.AUTO.enabled();

    Timeline(SagaView saga, List<StepWait> waits, List<SagaTransition> log) {
        this.saga = saga;
        this.waits = waits;
        this.log = log;
    }

    @Override
    public String toString() {
        var text = new StringBuilder();
        text.append(Printable.of(saga.name() + " v" + saga.version() + "  " + saga.key()))
                .append("  ")
                .append(coloured(saga.status(), saga.status().name()))
                .append(NEW_LINE)
                .append("id ")
                .append(saga.id())
                .append("  correlation ")
                .append(Printable.of(saga.correlationId()))
                .append(NEW_LINE);
        if (saga.version() == EMPTIED)
            return text + "The retention has deleted its state, steps and log."
                    + " Its key stays, so that no event starts it again.";
        if (saga.reason() != null)
            text.append("because ").append(Printable.of(saga.reason())).append(NEW_LINE);
        appendFailing(text);
        for (var wait : waits) appendWait(text, wait);
        text.append(NEW_LINE);
        for (int i = 0; i < log.size(); i++) append(text, log.get(i), i == log.size() - 1);
        text.append(NEW_LINE).append("steps  ").append(Printable.of(ListSagas.steps(saga)));
        text.append(NEW_LINE).append("state  ").append(Printable.of(saga.state()));
        return text.toString();
    }

    private void appendFailing(StringBuilder text) {
        var failing = saga.failing();
        if (failing == null) return;
        text.append("cannot continue: failed ")
                .append(failing.times())
                .append(" times in a row, last at ")
                .append(failing.last())
                .append(": ")
                .append(Printable.of(failing.why()))
                .append(NEW_LINE);
        if (saga.due() != null) text.append("next try ").append(saga.due()).append(NEW_LINE);
    }

    private static void appendWait(StringBuilder text, StepWait wait) {
        var key = wait.key() == null ? "" : " with key " + wait.key();
        var until = wait.until();
        text.append(Printable.of(wait.step() + " waits for " + wait.awaited() + key))
                .append(NEW_LINE)
                .append("  since ")
                .append(wait.since().truncatedTo(ChronoUnit.SECONDS))
                .append(until == null ? ", no limit" : ", until " + until.truncatedTo(ChronoUnit.SECONDS))
                .append(wait.isOverdue(Instant.now()) ? " (overdue)" : "")
                .append(NEW_LINE);
    }

    private void append(StringBuilder text, SagaTransition each, boolean last) {
        var since = ShowSaga.since(Duration.between(saga.begun(), each.at()));
        var rest = last && saga.status().hasEnded() ? "  " : "│ ";
        text.append("%12s  ".formatted(since))
                .append(coloured(each.to(), "●"))
                .append(' ')
                .append(Printable.of(each.cause()));
        if (each.causeId() != null) text.append("  ").append(Printable.of(each.causeId()));
        text.append(NEW_LINE);
        if (each.from() != null && each.from() != each.to())
            detail(
                    text,
                    rest,
                    each.from() + " → " + coloured(each.to(), each.to().name()));
        if (!each.steps().isEmpty()) detail(text, rest, Printable.of(StepWait.explainLate(each.steps())));
        if (each.changed() != null) detail(text, rest, "state " + Printable.of(each.changed()));
    }

    private static void detail(StringBuilder text, String rest, String what) {
        text.append(" ".repeat(14)).append(rest).append("  ").append(what).append(NEW_LINE);
    }

    private String coloured(SagaStatus status, String text) {
        if (!colours) return text;
        var style = switch (status) {
            case RUNNING -> Style.fg_blue;
            case COMPENSATING -> Style.fg_yellow;
            case COMPLETED -> Style.fg_green;
            case COMPENSATED, CANCELLED -> Style.fg_magenta;
            case STUCK -> Style.fg_red;
        };
        return style.on() + text + style.off();
    }
}
