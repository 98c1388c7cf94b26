package dev.tidings.operations.saga;

import dev.tidings.operations.Service;
import dev.tidings.operations.saga.SagaSummary.Reached;
import dev.tidings.saga.SagaStatus;
import java.sql.Array;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The steps of one saga, each with its progress.
 *
 * @param stages in the order in which they run. The steps of one stage can run at the same time
 * @param isDefinitionKnown false if no service has recorded the definition. Then only the reached steps are known
 */
public record SagaSteps(List<List<Step>> stages, boolean isDefinitionKnown) {

    private static final String DEFINED = """
        select step, stage, is_conditional,
               (select w.types from {schema}.saga_wait_step w
                 where w.name = d.saga and w.version = d.version and w.step = d.step)
          from {schema}.service_saga_step d
         where saga = ? and version = ? order by position""";

    public enum Progress {
        DONE,
        RUNNING,
        UNDOING,
        UNDONE,
        /** The participant refused the step, or its wait has failed. */
        FAILED,
        /** The step may have taken effect, or a later release wrote its phase. */
        UNKNOWN,
        STUCK,
        /** Its condition was false, or the saga has given up its wait. */
        SKIPPED,
        NOT_REACHED
    }

    /**
     * @param reached null if the saga has not reached the step
     * @param awaited the types of the events that end its wait. Empty if it waits for a time, and null if it never waits
     * @param waited null unless the saga waits or has waited at the step
     */
    public record Step(
            String name,
            Progress progress,
            boolean isConditional,
            @Nullable Reached reached,
            @Nullable List<String> awaited,
            @Nullable StepWait waited) {}

    private record Defined(
            String name,
            int stage,
            boolean isConditional,
            @Nullable List<String> awaited) {}

    static SagaSteps of(Service service, SagaSummary saga) throws SQLException {
        var defined = service.query(
                DEFINED,
                row -> new Defined(row.getString(1), row.getInt(2), row.getBoolean(3), texts(row.getArray(4))),
                saga.name(),
                saga.version());
        var reached = new LinkedHashMap<String, Reached>();
        for (var each : saga.steps()) reached.put(each.name(), each);
        var byStage = new TreeMap<Integer, List<Step>>();
        for (var each : defined) {
            var step = reached.remove(each.name());
            byStage.computeIfAbsent(each.stage(), stage -> new ArrayList<>()).add(step(saga, each, step));
        }
        var stages = new ArrayList<>(byStage.values());
        for (var each : reached.values())
            stages.add(List.of(step(saga, new Defined(each.name(), 0, false, null), each)));
        return new SagaSteps(List.copyOf(stages), !defined.isEmpty());
    }

    private static @Nullable List<String> texts(@Nullable Array array) throws SQLException {
        return array == null ? null : List.of((String[]) array.getArray());
    }

    private static Step step(SagaSummary saga, Defined defined, @Nullable Reached reached) {
        var wait = saga.waitOf(defined.name());
        var awaited = wait == null ? defined.awaited() : wait.types();
        return new Step(defined.name(), progress(saga, reached), defined.isConditional(), reached, awaited, wait);
    }

    private static Progress progress(SagaSummary saga, @Nullable Reached step) {
        if (step == null) return Progress.NOT_REACHED;
        if (step.isUnderWay() && saga.status() == SagaStatus.STUCK) return Progress.STUCK;
        return switch (step.phase()) {
            case "DONE" -> Progress.DONE;
            case "RUNNING" -> Progress.RUNNING;
            case "COMPENSATING" -> Progress.UNDOING;
            case "COMPENSATED" -> Progress.UNDONE;
            case "REFUSED" -> Progress.FAILED;
            case "SKIPPED" -> Progress.SKIPPED;
            default -> Progress.UNKNOWN;
        };
    }
}
