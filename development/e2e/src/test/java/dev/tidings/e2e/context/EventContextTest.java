package dev.tidings.e2e.context;

import static dev.tidings.e2e.context.InMemory.take;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.PublishOptions;
import dev.tidings.Tidings;
import dev.tidings.e2e.context.Rentals.Noted;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.testkit.memory.InMemoryStore;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The context of stored events, and the interceptors of projections. */
class EventContextTest {

    private static final StreamId STREAM = StreamId.of("rental", "1");

    @RegisterExtension
    final InMemory world = new InMemory();

    private final InMemoryStore store = InMemoryStore.create();

    @ParameterizedTest
    @ValueSource(strings = {"urn:test:rentals", "https://[::1]:8080", "urn:test:rentals#north", "/tidings-context:a=b"})
    void an_event_reads_back_with_its_source_and_its_propagated_extensions(String source) {
        var tenant = "tidings-context: Zoë & #1, 100%";
        var tidings = startWith(source, Map.of("tenant", tenant, "baggage", "a=1,b=%20", "other", "dropped"));

        append(tidings, "1");

        var read = tidings.events().read(STREAM, 0, 1).getFirst().message();
        assertThat(read.source()).hasToString(source);
        assertThat(read.extensions()).isEqualTo(Map.of("tenant", tenant, "baggage", "a=1,b=%20"));
        assertThat(URI.create(storedSource()).toString()).startsWith(source);
    }

    @Test
    void baggage_gives_way_so_that_earlier_releases_can_read_the_source() {
        var baggage = IntStream.range(0, 50)
                .mapToObj(i -> "k" + i + "=%20%20%20%20%20")
                .collect(joining(","));
        var tidings = startWith("urn:test:rentals", Map.of("tenant", "acme", "baggage", baggage));

        append(tidings, "1");

        var read = tidings.events().read(STREAM, 0, 1).getFirst().message().extensions();
        assertThat(read).containsEntry("tenant", "acme");
        assertThat(read.get("baggage")).startsWith("k0=").hasSizeLessThan(baggage.length());
        assertThat(baggage).startsWith(read.get("baggage") + ",");
        assertThat(storedSource().getBytes(UTF_8)).hasSizeLessThanOrEqualTo(1024);
    }

    @Test
    void an_event_is_refused_if_its_named_extensions_do_not_fit() {
        var tidings = startWith("urn:test:rentals", Map.of("tenant", "x".repeat(1000)));

        assertThatThrownBy(() -> append(tidings, "1"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("rental.noted: the extensions [tenant] are too long");
    }

    @Test
    void a_batch_of_a_projection_ends_where_the_context_changes() {
        var writer = world.start(builder ->
                builder.store(store).types(Noted.class).propagate("tenant").interceptor(new Tenants()));
        for (var tenant : List.of("a", "a", "a", "b", "b", "a")) append(writer, tenant);
        var transactions = new NotedTransactions(store.parts().transactions(), false);

        world.start(builder -> builder.store(store)
                .transactions(transactions)
                .propagate("tenant")
                .interceptor(new Tenants())
                .project(Projection.named("rentals").on(Noted.class, (event, tx) -> NotedTransactions.noteTenant())));

        await().until(() -> transactions.tenants().size() == 6);
        assertThat(transactions.tenants()).containsExactly("a", "a", "a", "b", "b", "a");
        assertThat(transactions.committed())
                .allSatisfy(tenants -> assertThat(tenants).containsOnly(tenants.getFirst()))
                .anySatisfy(tenants -> assertThat(tenants).hasSizeGreaterThan(1));
    }

    @ParameterizedTest(name = "with a persistence context: {0}")
    @ValueSource(booleans = {false, true})
    void an_event_that_an_interceptor_refuses_is_parked_and_retried_in_its_context(boolean hasPersistenceContext) {
        var refuses = new AtomicBoolean(true);
        var seen = new ConcurrentLinkedQueue<String>();
        var tidings = world.start(builder -> builder.store(store)
                .transactions(new NotedTransactions(store.parts().transactions(), hasPersistenceContext))
                .propagate("tenant")
                .interceptor(new Tenants())
                .interceptor(new MessageInterceptor() {
                    @Override
                    public void handling(Message<?> message, Next next) throws Exception {
                        if (refuses.get()) throw new SecurityException("unknown tenant");
                        next.run();
                    }
                })
                .project(Projection.named("rentals")
                        .retry(Backoff.none())
                        .on(Noted.class, (event, tx) -> seen.add(event.data().key() + " " + Tenants.CURRENT.get()))));
        var projections = tidings.events().projections();
        for (var tenant : List.of("a", "b", "c")) append(tidings, tenant);
        await().until(() -> !projections.list().isEmpty()
                && !projections.list().getFirst().parked().isEmpty());

        refuses.set(false);
        projections.retry("rentals", STREAM);

        assertThat(List.of(take(seen), take(seen), take(seen))).containsExactly("a a", "b b", "c c");
    }

    private Tidings startWith(String source, Map<String, String> extensions) {
        return world.start(builder -> builder.source(source)
                .store(store)
                .types(Noted.class)
                .propagate("tenant")
                .propagate("baggage")
                .interceptor(new MessageInterceptor() {
                    @Override
                    public PublishOptions publishing(Record data, PublishOptions given) {
                        var options = given;
                        for (var each : extensions.entrySet())
                            options = options.extension(each.getKey(), each.getValue());
                        return options;
                    }
                }));
    }

    private static void append(Tidings tidings, String tenant) {
        Tenants.CURRENT.set(tenant);
        try {
            tidings.inTransaction(
                    tx -> tidings.events().append(tx, STREAM, ExpectedVersion.any(), List.of(new Noted(tenant))));
        } finally {
            Tenants.CURRENT.remove();
        }
    }

    private String storedSource() {
        return store.parts().events().read(STREAM, 0, 1).getFirst().content().source();
    }
}
