package dev.tidings.internal.background;

import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Asks the store where work is due soon, so that the idle loops of an instance share one query. It only saves work:
 * without a recent answer, each loop polls for itself. Thread-safe.
 */
public final class DueWatch {
    public static final Duration EVERY = Duration.ofSeconds(1);

    /** Lasts until the next answer, if that takes less than a second. */
    public static final Duration TRUSTED_FOR = EVERY.multipliedBy(2);

    private static final Duration LONGEST_AFTER_FAILURE = Duration.ofSeconds(5);

    private final BackgroundTask task;

    /** @param loops get each answer, and must not block */
    public DueWatch(
            DueWork work,
            Set<String> queues,
            Set<SagaStore.Definition> sagas,
            List<Consumer<DueWork.Found>> loops,
            Environment environment) {
        this.task = BackgroundTask.of(
                "tidings-due-work", environment, new FailurePauses(EVERY, LONGEST_AFTER_FAILURE), () -> {
                    var found = work.find(queues, sagas, EVERY);
                    for (var loop : loops) loop.accept(found);
                    return EVERY;
                });
    }

    public void start() {
        task.start();
    }

    public void stop() {
        task.stop();
    }
}
