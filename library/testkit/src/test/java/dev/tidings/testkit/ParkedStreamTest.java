package dev.tidings.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Tidings;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.ProjectionStatus;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import dev.tidings.testkit.internal.simulation.ReferenceFormat;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("faults")
class ParkedStreamTest {

    @EventType("thing.moved")
    record Moved(@Subject String thing, int step) {}

    /** More than one page. */
    private static final List<Integer> STEPS =
            IntStream.rangeClosed(1, 600).boxed().toList();

    @Test
    void a_retry_catches_up_with_a_long_stream() {
        catchUp(InMemoryStore.create());
    }

    /** A store limits its pages in bytes, too. */
    @Test
    void a_retry_continues_after_a_page_with_fewer_events_than_it_asked_for() {
        catchUp(new ForwardingStore(InMemoryStore.create()) {
            @Override
            public EventLog events() {
                var whole = super.events();
                return (EventLog) Proxy.newProxyInstance(
                        EventLog.class.getClassLoader(), new Class<?>[] {EventLog.class}, (proxy, method, values) -> {
                            if (values[values.length - 1] instanceof Integer limit)
                                values[values.length - 1] = Math.min(limit, 70);
                            return method.invoke(whole, values);
                        });
            }
        });
    }

    private static void catchUp(Store store) {
        var broken = new AtomicBoolean(true);
        var seen = new CopyOnWriteArrayList<Integer>();
        var stream = StreamId.of("thing", "ball");
        try (var tidings = Tidings.builder()
                .source("urn:test")
                .broker(InMemoryBroker.create().connect())
                .store(store)
                .format(new ReferenceFormat())
                .types(Moved.class)
                .project(Projection.named("steps").retry(Backoff.none()).on(Moved.class, (event, tx) -> {
                    if (broken.get()) throw new IllegalStateException("no ball");
                    seen.add(event.data().step());
                }))
                .build()) {
            tidings.start();
            tidings.inTransaction(tx -> tidings.events()
                    .append(
                            tx,
                            stream,
                            ExpectedVersion.any(),
                            STEPS.stream().map(step -> new Moved("ball", step)).toList()));
            await().until(() -> tidings.events().projections().list().stream()
                    .anyMatch(each -> each.behind() == 0 && !each.parked().isEmpty()));

            broken.set(false);
            tidings.events().projections().retry("steps", stream);

            await().until(() -> tidings.events().projections().list().stream()
                    .map(ProjectionStatus::parked)
                    .allMatch(List::isEmpty));
            assertThat(seen).isEqualTo(STEPS);
        }
    }
}
