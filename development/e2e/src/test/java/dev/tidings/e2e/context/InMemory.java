package dev.tidings.e2e.context;

import static org.awaitility.Awaitility.await;

import dev.tidings.PublishOptions;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Applications on one broker in memory, each with a store of its own. They are closed after the test. */
final class InMemory implements AfterEachCallback {

    static final PublishOptions ACME = PublishOptions.none().extension("tenant", "acme");

    private final InMemoryBroker broker = InMemoryBroker.create();
    private final List<Tidings> started = new ArrayList<>();

    InMemoryBroker broker() {
        return broker;
    }

    Tidings start(UnaryOperator<Tidings.Builder> settings) {
        var tidings = settings.apply(Tidings.builder()
                        .source("urn:test:service")
                        .broker(broker.connect())
                        .store(InMemoryStore.create())
                        .format(CloudEventsJson.format()))
                .build();
        started.add(tidings);
        tidings.start();
        return tidings;
    }

    static <T> T take(Queue<T> queue) {
        return await().until(queue::poll, Objects::nonNull);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        started.forEach(Tidings::close);
    }
}
