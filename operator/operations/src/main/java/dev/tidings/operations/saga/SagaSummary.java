package dev.tidings.operations.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.KeptProgress;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas.SagaView;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A saga without its state.
 *
 * @param reason why the saga cannot complete; null while it can
 * @param steps the steps that it has reached, in that order
 * @param waits the waits of these steps, also the ended ones
 * @param failing why it could not continue when it was due; null if it could
 * @param pending the request that its service has not applied yet
 */
public record SagaSummary(
        UUID id,
        String name,
        int version,
        String key,
        SagaStatus status,
        @Nullable String reason,
        List<Reached> steps,
        List<StepWait> waits,
        String correlationId,
        @Nullable Instant due,
        @Nullable Failing failing,
        Instant begun,
        Instant changed,
        @Nullable Pending pending) {

    /** The columns that {@link #read} needs. */
    public static final String COLUMNS = """
        id, name, version, key, status, progress, correlation_id, due_at, failures, failed_at, failure, begun_at,
        changed_at, request, request_reason, {waits} as waits""".replace("{waits}", StepWait.OF_SAGA);

    /**
     * @param phase the name of a {@link dev.tidings.saga.StepPhase}; a later release may write others
     * @param sentAt when the command under way was sent
     * @param waitingFor what the step waits for, such as {@code REPLY}; empty if it waits for nothing
     */
    public record Reached(
            String name,
            String phase,
            int commands,
            @Nullable Instant sentAt,
            String waitingFor) {

        public boolean undoes() {
            return phase.equals("COMPENSATING");
        }

        public boolean isUnderWay() {
            return undoes() || phase.equals("RUNNING");
        }
    }

    public record Failing(int times, Instant last, String why) {}

    public record Pending(SagaRequest request, String why) {}

    /** Returns the steps that wait or have a command under way. A stuck saga is stuck at the first of them. */
    public List<Reached> current() {
        return status.hasEnded()
                ? List.of()
                : steps.stream().filter(Reached::isUnderWay).toList();
    }

    public List<StepWait> openWaits() {
        return waits.stream().filter(StepWait::isOpen).toList();
    }

    /** Returns null if the step has never waited. */
    public @Nullable StepWait waitOf(String step) {
        return waits.stream()
                .filter(each -> each.step().equals(step))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether steps wait, and no command is under way. */
    public boolean isOnlyWaiting() {
        return !openWaits().isEmpty() && openWaits().size() == current().size();
    }

    /** Returns whether the retention has deleted its state, steps and log. */
    public boolean isEmptied() {
        return version == 0;
    }

    /** Returns the time from its start to its end, or until now. */
    public Duration took(Instant now) {
        var took = Duration.between(begun, status.hasEnded() ? changed : now);
        return took.isNegative() ? Duration.ZERO : took;
    }

    /** A view knows neither the pending request nor what its steps wait for. */
    static SagaSummary of(SagaView saga, List<StepWait> waits) {
        var failing = saga.failing();
        return new SagaSummary(
                saga.id(),
                saga.name(),
                saga.version(),
                saga.key(),
                saga.status(),
                saga.reason(),
                saga.steps().stream()
                        .map(step -> new Reached(step.name(), step.phase().name(), step.attempt(), null, ""))
                        .toList(),
                waits,
                saga.correlationId(),
                saga.due(),
                failing == null ? null : new Failing(failing.times(), failing.last(), failing.why()),
                saga.begun(),
                saga.changed(),
                null);
    }

    public static SagaSummary read(ResultSet row) throws SQLException {
        var progress = JsonMapper.shared().readTree(row.getString("progress"));
        var failed = SqlTimes.instant(row, "failed_at");
        var request = row.getString("request");
        return new SagaSummary(
                row.getObject("id", UUID.class),
                row.getString("name"),
                row.getInt("version"),
                row.getString("key"),
                SagaStatus.valueOf(row.getString("status")),
                reason(progress),
                progress.path("steps").valueStream().map(SagaSummary::reached).toList(),
                waits(progress, JsonMapper.shared().readTree(row.getString("waits"))),
                row.getString("correlation_id"),
                SqlTimes.instant(row, "due_at"),
                failed == null ? null : new Failing(row.getInt("failures"), failed, row.getString("failure")),
                requireNonNull(SqlTimes.instant(row, "begun_at")),
                requireNonNull(SqlTimes.instant(row, "changed_at")),
                request == null ? null : new Pending(SagaRequest.valueOf(request), row.getString("request_reason")));
    }

    private static List<StepWait> waits(JsonNode progress, JsonNode byStep) {
        var waits = new ArrayList<StepWait>();
        for (var step : progress.path("steps")) {
            var wait = byStep.get(step.path("name").asString(""));
            if (wait != null) waits.add(StepWait.read(wait, step));
        }
        return List.copyOf(waits);
    }

    private static @Nullable String reason(JsonNode progress) {
        return new KeptProgress(false, null, text(progress, "reason"), text(progress, "stuck_reason"), List.of()).why();
    }

    private static Reached reached(JsonNode step) {
        var sent = text(step, "sent_at");
        var waitingFor = text(step, "waiting_for");
        return new Reached(
                step.path("name").asString(""),
                step.path("phase").asString(""),
                step.path("commands").asInt(0),
                sent == null ? null : Instant.parse(sent),
                waitingFor == null ? "" : waitingFor);
    }

    private static @Nullable String text(JsonNode node, String member) {
        return node.path(member).isString() ? node.path(member).asString() : null;
    }
}
