package dev.tidings.internal.saga;

import dev.tidings.internal.store.KeptSaga;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas;
import dev.tidings.saga.Sagas.Failing;
import dev.tidings.saga.Sagas.SagaTransition;
import dev.tidings.saga.Sagas.SagaView;
import dev.tidings.saga.Sagas.StepView;
import dev.tidings.saga.StepPhase;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The records behind the public views of {@link Sagas}. Stores create them. The API has interfaces only, so that these
 * records can get more components.
 */
public final class SagaViews {

    private SagaViews() {}

    /** @param failing null if the saga could advance at its last attempt */
    public static SagaView of(KeptSaga saga, @Nullable Failing failing, Instant begun, Instant changed) {
        return new SagaRow(
                saga.id(),
                saga.name(),
                saga.version(),
                saga.key(),
                saga.status(),
                saga.progress().why(),
                saga.state(),
                saga.progress().steps().stream()
                        .<StepView>map(
                                step -> new StepRow(step.name(), StepPhase.valueOf(step.phase()), step.commands()))
                        .toList(),
                saga.correlationId(),
                saga.due(),
                failing,
                begun,
                changed);
    }

    /** Returns the saga of a key, or null. */
    public static @Nullable SagaView onlyOne(List<SagaView> ofTenants) {
        if (ofTenants.size() > 1)
            throw new IllegalStateException("Several tenants have a saga "
                    + ofTenants.getFirst().name() + " with this key. Call find(name, key, tenant).");
        return ofTenants.isEmpty() ? null : ofTenants.getFirst();
    }

    private record SagaRow(
            UUID id,
            String name,
            int version,
            String key,
            SagaStatus status,
            @Nullable String reason,
            String state,
            List<StepView> steps,
            String correlationId,
            @Nullable Instant due,
            @Nullable Failing failing,
            Instant begun,
            Instant changed)
            implements SagaView {}

    private record StepRow(String name, StepPhase phase, int attempt) implements StepView {}

    public record FailingRow(int times, Instant last, String why) implements Failing {}

    public record TransitionRow(
            Instant at,
            String cause,
            @Nullable String causeId,
            @Nullable SagaStatus from,
            SagaStatus to,
            String steps,
            @Nullable String changed)
            implements SagaTransition {}
}
