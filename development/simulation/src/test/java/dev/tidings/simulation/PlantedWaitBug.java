package dev.tidings.simulation;

import dev.tidings.internal.store.SagaWaits;
import dev.tidings.testkit.internal.simulation.Wiring;
import java.time.Duration;
import java.util.List;

/** Defects in the store of waits. The simulation must find each. */
enum PlantedWaitBug implements Wiring {
    A_NEW_WAIT_IGNORES_EARLY_EVENTS,
    AN_EVENT_FINDS_NO_WAITS,
    EARLY_EVENTS_EXPIRE_AT_ONCE,
    THE_SECOND_EVENT_WINS,
    THE_COUNTED_EVENT_IS_LATE_TOO;

    @Override
    public SagaWaits waits(SagaWaits sound) {
        return switch (this) {
            case A_NEW_WAIT_IGNORES_EARLY_EVENTS -> answering(sound, "open", false);
            case AN_EVENT_FINDS_NO_WAITS -> answering(sound, "waiters", List.of());
            case EARLY_EVENTS_EXPIRE_AT_ONCE -> withLastArgument(sound, "keep", Duration.ZERO);
            case THE_SECOND_EVENT_WINS -> preferringTheSecond(sound);
            case THE_COUNTED_EVENT_IS_LATE_TOO -> withLastArgument(sound, "close", 0L);
        };
    }

    private static SagaWaits answering(SagaWaits sound, String name, Object wrong) {
        return PortStub.of(SagaWaits.class, sound, (method, real) -> {
            var right = real.call();
            return method.equals(name) ? wrong : right;
        });
    }

    private static SagaWaits withLastArgument(SagaWaits sound, String name, Object wrong) {
        return PortStub.of(SagaWaits.class, sound, (method, real) -> {
            if (method.equals(name)) real.arguments()[real.arguments().length - 1] = wrong;
            return real.call();
        });
    }

    private static SagaWaits preferringTheSecond(SagaWaits sound) {
        return PortStub.of(SagaWaits.class, sound, (method, real) -> {
            var answer = real.call();
            if (!(answer instanceof SagaWaits.Next first) || first.event() == null) return answer;
            real.arguments()[3] = first.event().position();
            return real.call() instanceof SagaWaits.Next second && second.event() != null ? second : first;
        });
    }
}
