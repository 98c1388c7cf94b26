package dev.tidings.console.sagas;

import dev.tidings.operations.saga.SagaReport;
import dev.tidings.operations.saga.SagaSummary;
import dev.tidings.operations.saga.StepWait;
import dev.tidings.operations.text.JsonLayout;
import dev.tidings.saga.Sagas.SagaTransition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One saga. */
public record SagaPage(String service, SagaReport report) {

    /** A service applies a request within two seconds. */
    private static final Duration OVERDUE = Duration.ofSeconds(30);

    private static final Pattern PHASE = Pattern.compile("(?<=: |→ )[A-Z]+");

    public SagaSummary saga() {
        return report.saga();
    }

    public String address() {
        return SagaRoutes.address(service, saga().id());
    }

    /** Returns whether the saga has long been due, and no instance has advanced it. */
    public boolean isOverdue(Instant now) {
        var due = saga().due();
        return due != null && !saga().status().hasEnded() && due.plus(OVERDUE).isBefore(now);
    }

    public boolean isStateCut() {
        var state = report.state();
        return state != null && state.length() > SagaReport.STATE_PREVIEW;
    }

    public String state() {
        var state = report.state();
        if (state == null) return "";
        return isStateCut() ? SagaWords.cut(state, SagaReport.STATE_PREVIEW) : JsonLayout.indented(state);
    }

    /** Returns the changes of steps in one entry of the log, in the words of the diagram. */
    public List<String> changes(SagaTransition entry) {
        if (entry.steps().isEmpty()) return List.of();
        return Stream.of(entry.steps().split(", ", -1)).map(this::change).toList();
    }

    private String change(String logged) {
        boolean isWait = saga().waits().stream().anyMatch(wait -> logged.startsWith(wait.step() + ": "));
        return PHASE.matcher(StepWait.explainLate(logged)).replaceAll(phase -> switch (phase.group()) {
            case "RUNNING" -> isWait ? "waiting" : "running";
            case "SKIPPED" -> isWait ? "given up" : "skipped";
            case "COMPENSATING" -> "undoing";
            case "COMPENSATED" -> "undone";
            case "REFUSED" -> "failed";
            default -> phase.group().toLowerCase(Locale.ROOT);
        });
    }
}
