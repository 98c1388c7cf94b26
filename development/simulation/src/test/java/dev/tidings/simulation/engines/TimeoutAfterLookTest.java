package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Subscription;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.saga.Saga;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.IsOpen;
import dev.tidings.simulation.engines.Stage.Open;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A timeout that is due just after the look of another saga at the outbox. All times are simulated. */
class TimeoutAfterLookTest {
    private static final Duration TIMEOUT = ofSeconds(5);

    record Visit(String door) {}

    private final Stage stage = new Stage();

    @ParameterizedTest
    @CsvSource({"1, 1", "8, 8", "20, 20", "8, 1"})
    void more_instances_do_not_make_a_timeout_later(int instances, int withSaga) {
        var saga = Saga.named("visit", 1, Visit.class)
                .startedBy(BellPressed.class, BellPressed::door, bell -> new Visit(bell.door()))
                .step(
                        "open",
                        Open.class,
                        s -> new Open(s.door()),
                        step -> step.timeout(TIMEOUT).readOnly());
        stage.store().pauses().pause(Stage.QUEUE, "nobody answers");
        for (int i = 0; i < instances; i++) {
            var started = new AtomicReference<Stage.Instance>();
            stage.adaptStores(store -> withSlowLooks(store, started::get));
            started.set(stage.start(
                    "i" + i,
                    instance -> Subscription.of(Stage.QUEUE).answer(Open.class, (message, tx) -> new IsOpen("any")),
                    i < withSaga ? builder -> builder.saga(saga) : builder -> {}));
        }
        stage.passes(ofMillis(3_300));

        stage.publish(new BellPressed("north", 0));
        stage.passes(TIMEOUT.minusMillis(10));
        stage.publish(new BellPressed("south", 0));
        stage.until(() -> !stage.called("SagaStore.lockIfFree").isEmpty());

        assertThat(stage.now().minus(stage.called("SagaStore.changeTimers").getFirst()))
                .isBetween(TIMEOUT, TIMEOUT.plusMillis(60));
    }

    /** A look takes time, so the looks of several instances overlap. */
    private static StoreParts withSlowLooks(StoreParts store, Supplier<Stage.Instance> instance) {
        InvocationHandler slow = (self, method, arguments) -> {
            if (method.getName().equals("timers")) instance.get().waits(ofMillis(2));
            return method.invoke(store.sagaStore(), arguments);
        };
        return new ForwardingStore(store) {
            @Override
            public SagaStore sagaStore() {
                return (SagaStore) Proxy.newProxyInstance(
                        SagaStore.class.getClassLoader(), new Class<?>[] {SagaStore.class}, slow);
            }
        };
    }
}
