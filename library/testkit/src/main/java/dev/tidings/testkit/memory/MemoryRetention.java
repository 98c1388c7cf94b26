package dev.tidings.testkit.memory;

import dev.tidings.internal.retention.Horizon;
import dev.tidings.internal.store.Retention;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The deletion of old sagas, answers and append ids, in memory. Guarded by the database. */
final class MemoryRetention implements Retention {

    private final MemoryDatabase database;
    private final MemorySagas sagas;
    private final MemorySagaWaits waits;
    private final MemoryAnswers answers;
    private final MemoryEvents events;
    private Instant forgottenBefore = Instant.EPOCH;

    MemoryRetention(
            MemoryDatabase database,
            MemorySagas sagas,
            MemorySagaWaits waits,
            MemoryAnswers answers,
            MemoryEvents events) {
        this.database = database;
        this.sagas = sagas;
        this.waits = waits;
        this.answers = answers;
        this.events = events;
    }

    @Override
    public Instant forgottenBefore(Connection transaction) {
        return database.guarded(() -> forgottenBefore);
    }

    /** Deletes all in one step. */
    @Override
    public void forget(Duration age, BooleanSupplier goesOn) {
        database.change(() -> {
            var horizon = database.now().minus(age).truncatedTo(ChronoUnit.MILLIS);
            if (horizon.isAfter(forgottenBefore)) forgottenBefore = horizon;
            Predicate<String> isOld = id -> Horizon.isBefore(id, horizon);
            waits.forgetWaitsOf(sagas.forget(horizon, isOld));
            answers.forget(isOld);
            events.forgetAppends(isOld);
        });
    }
}
