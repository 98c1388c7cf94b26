package dev.tidings.internal.saga;

import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.text.LogText;
import dev.tidings.saga.Saga;
import dev.tidings.saga.SagaStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the transitions of sagas. */
final class SagaLog {

    private static final Logger log = LoggerFactory.getLogger(Saga.class);

    private SagaLog() {}

    /** A message or a person has moved the saga. */
    static void moved(KeptSaga before, SagaInstance<?> after, Object cause) {
        if (!warned(before, after, cause))
            log.info("{} {} is {} after {}", definition(before), after.id(), after.status(), cause);
    }

    /** A timer has moved the saga. */
    static void woken(KeptSaga before, SagaInstance<?> after) {
        if (!warned(before, after, "its time had come"))
            log.debug("{} {} is {} after its time had come", definition(before), after.id(), after.status());
    }

    /** Logs a warning if the saga is stuck, because it waits for a person. */
    private static boolean warned(KeptSaga before, SagaInstance<?> after, Object cause) {
        if (after.status() != SagaStatus.STUCK) return false;
        log.warn(
                "{} {} key={} is STUCK after {}: {}. A person has to resume or skip it: tidings saga show {}",
                definition(before),
                after.id(),
                LogText.of(before.key()),
                cause,
                LogText.of(String.valueOf(after.stuckReason())),
                after.id());
        return true;
    }

    private static String definition(KeptSaga saga) {
        return "saga " + saga.name() + " version " + saga.version();
    }
}
