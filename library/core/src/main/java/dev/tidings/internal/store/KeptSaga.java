package dev.tidings.internal.store;

import static java.util.Objects.requireNonNull;

import dev.tidings.saga.SagaStatus;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One saga instance, as the store keeps it.
 *
 * @param id greater for later instances, as far as clocks agree
 * @param name the name of its definition
 * @param version the version of its definition
 * @param key the business key, unique for the name
 * @param state the application's state, as the format writes it
 * @param due when the saga continues without a message; null for never
 * @param correlationId the id that all its messages share
 * @param revision rises with each transition, from 0
 */
public record KeptSaga(
        UUID id,
        String name,
        int version,
        String key,
        SagaStatus status,
        String state,
        KeptProgress progress,
        @Nullable Instant due,
        String correlationId,
        long revision) {

    public KeptSaga {
        requireNonNull(id, "id");
        requireNonNull(name, "name");
        requireNonNull(key, "key");
        requireNonNull(status, "status");
        requireNonNull(state, "state");
        requireNonNull(progress, "progress");
        requireNonNull(correlationId, "correlationId");
    }

    /** Returns a copy that is due at another time. */
    public KeptSaga dueAt(@Nullable Instant other) {
        return new KeptSaga(id, name, version, key, status, state, progress, other, correlationId, revision);
    }

    /** Returns a copy with the next revision. */
    public KeptSaga revised() {
        return new KeptSaga(id, name, version, key, status, state, progress, due, correlationId, revision + 1);
    }
}
