package dev.tidings.e2e.context;

import static dev.tidings.e2e.context.InMemory.ACME;
import static dev.tidings.e2e.context.InMemory.take;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.context.Rentals.Booked;
import dev.tidings.e2e.context.Rentals.Done;
import dev.tidings.e2e.context.Rentals.Hold;
import dev.tidings.e2e.context.Rentals.Listed;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Extensions and headers on their way from a handled message to the next one. */
class PropagationTest {

    private static final String QUEUE = "desk.queue";

    @RegisterExtension
    final InMemory world = new InMemory();

    private final Queue<Message<Listed>> second = new ConcurrentLinkedQueue<>();
    private final Subscription desk = Subscription.of(QUEUE)
            .on(Booked.class, (message, tx) -> tx.publish(new Listed("1")))
            .on(Listed.class, (message, tx) -> second.add(message));

    @Test
    void only_named_extensions_reach_the_second_hop() {
        var tidings = world.start(builder -> {
            // snippet: context-propagate
            builder.propagate("tenant", "x-tenant-id") // also a header, for services without Tidings
                    .propagate("region")
                    .propagate("baggage");
            // end
            return builder.subscribe(desk);
        });
        var booked = new Booked("1");

        // snippet: context-publish
        tidings.inTransaction(tx -> tx.publish(booked, PublishOptions.none().extension("tenant", "acme")));
        // end
        assertThat(contextOf(take(second))).isEqualTo(Map.of("tenant", "acme"));

        tidings.publisher().publish(booked, PublishOptions.none().extension("priority", "high"));
        assertThat(contextOf(take(second))).isEmpty();
    }

    @Test
    void nothing_travels_by_default() {
        world.start(builder -> builder.subscribe(desk))
                .publisher()
                .publish(new Booked("1"), ACME.extension("baggage", "a=b"));

        assertThat(contextOf(take(second))).isEmpty();
    }

    @Test
    void a_handler_can_override_the_context_and_passes_it_on_outside_its_transaction() {
        var own = new AtomicReference<Tidings>();
        own.set(world.start(builder -> builder.propagate("tenant")
                .subscribe(Subscription.of(QUEUE)
                        .concurrency(1)
                        .on(Listed.class, (message, tx) -> second.add(message))
                        .on(Booked.class, (message, tx) -> {
                            requireNonNull(own.get()).immediatePublisher().publish(new Listed("direct"));
                            tx.publish(
                                    new Listed("other"), PublishOptions.none().extension("tenant", "globex"));
                        }))));

        requireNonNull(own.get()).publisher().publish(new Booked("1"), ACME);

        assertThat(contextOf(take(second))).containsEntry("tenant", "acme");
        assertThat(contextOf(take(second))).containsEntry("tenant", "globex");
    }

    @Test
    void a_header_becomes_an_extension_and_leaves_as_a_header_again() {
        startDesk(builder -> builder.propagate("tenant", "x-tenant-id"));
        var outside = new ConcurrentLinkedQueue<Delivery>();
        try (var client = world.broker().connect()) {
            client.start();
            client.declare(Topology.empty()
                            .exchange("rental.events")
                            .queue("outside")
                            .bind("rental.events", "rental.listed", "outside"))
                    .toCompletableFuture()
                    .join();
            client.consume("outside", 10, outside::add);

            for (var header : List.of("42", 42L, "42".getBytes(UTF_8))) {
                sendWith(Map.of("x-tenant-id", header));

                assertThat(contextOf(take(second))).isEqualTo(Map.of("tenant", "42"));
                assertThat(take(outside).message().properties().headers())
                        .containsEntry("x-tenant-id", "42")
                        .doesNotContainKey("tenant");
            }
        }
    }

    @Test
    void requests_broadcasts_and_handlers_of_patterns_have_the_context_too() {
        var seen = new ConcurrentLinkedQueue<String>();
        var tidings = world.start(builder -> builder.propagate("tenant")
                .types(Listed.class)
                .interceptor(new Tenants())
                .subscribe(Subscription.of(QUEUE).answer(Hold.class, (message, tx) -> {
                    tx.publish(new Listed("1"));
                    return new Done();
                }))
                .subscribe(Subscription.of("cache")
                        .broadcast()
                        .on(Listed.class, (message, tx) -> seen.add("broadcast " + Tenants.CURRENT.get())))
                .subscribe(Subscription.of("audit.queue")
                        .onPattern(
                                "rental.events", "#", (message, tx) -> seen.add("pattern " + Tenants.CURRENT.get()))));

        tidings.requester().request(new Hold("1"), Duration.ofHours(1), ACME);

        assertThat(List.of(take(seen), take(seen))).containsExactlyInAnyOrder("broadcast acme", "pattern acme");
    }

    @Test
    void a_header_survives_a_dead_letter_and_its_replay() {
        var isBroken = new AtomicBoolean(true);
        var seen = new ConcurrentLinkedQueue<Message<Booked>>();
        var tidings = world.start(builder -> builder.propagate("tenant", "x-tenant-id")
                .subscribe(Subscription.of(QUEUE).retry(Backoff.none()).on(Booked.class, (message, tx) -> {
                    if (isBroken.getAndSet(false)) throw new IllegalStateException("broken");
                    seen.add(message);
                })));

        sendWith(Map.of("x-tenant-id", "acme"));
        await().until(() -> tidings.deadLetters().count(UnhandledFilter.ALL) == 1);
        var dead = tidings.deadLetters().list(UnhandledFilter.ALL, 0, 1).getFirst();
        tidings.deadLetters().replay(dead.id());

        assertThat(take(seen).extensions()).containsEntry("tenant", "acme");
    }

    @Test
    void a_message_with_an_unfit_header_is_parked_instead_of_running_without_its_tenant() {
        var tidings = world.start(
                builder -> builder.propagate("tenant", "x-tenant-id").subscribe(desk.batched(10)));
        var unfit = List.of("two\nlines", "x".repeat(1025), List.of("a"), new byte[] {(byte) 0xff});

        unfit.forEach(header -> sendWith(Map.of("x-tenant-id", header)));

        await().until(() -> tidings.deadLetters().count(UnhandledFilter.ALL) == unfit.size());
        assertThat(tidings.deadLetters().list(UnhandledFilter.ALL, 0, 10))
                .allSatisfy(dead -> assertThat(dead.failure().detail()).contains("the header x-tenant-id is not"));
        assertThat(second).isEmpty();
    }

    @Test
    void baggage_keeps_the_whole_members_that_fit() {
        var tidings = startDesk(builder -> builder.propagate("baggage"));
        var many = IntStream.range(0, 100).mapToObj(i -> "k" + i + "=v").collect(joining(","));

        sendWith(Map.of("baggage", "a=1, huge=" + "x".repeat(2000) + ",nonsense,bad=\n!, b=2;p"));
        assertThat(contextOf(take(second))).containsEntry("baggage", "a=1,b=2;p");

        tidings.publisher().publish(new Booked("1"), PublishOptions.none().extension("baggage", many + "," + many));
        assertThat(contextOf(take(second)).get("baggage")).startsWith("k0=v,").endsWith(",k63=v");
    }

    @ParameterizedTest
    @CsvSource({
        "x-tenant-id, x-tenant-id, name both",
        "subject, x-subject, not the name of an attribute",
        "traceparent, x-trace, Tidings sets it",
        "sagaid, x-saga, Tidings sets it",
        "tenant, x-other, named twice",
        "region, x-tenant-id, has another use",
        "region, CC, has another use",
        "region, two words, visible ASCII"
    })
    void an_unfit_name_is_refused_at_the_start(String extension, String header, String why) {
        var builder = Tidings.builder().propagate("tenant", "x-tenant-id");

        assertThatThrownBy(() -> builder.propagate(extension, header))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("Cannot propagate '" + extension + "'", why);
    }

    private Tidings startDesk(UnaryOperator<Tidings.Builder> settings) {
        return world.start(builder -> settings.apply(builder).subscribe(desk));
    }

    /** Sends a booking as a service without Tidings does. */
    private void sendWith(Map<String, Object> headers) {
        var body = """
            {"id": "%s", "type": "rental.booked", "data": {"key": "1"}}""".formatted(UUID.randomUUID());
        try (var client = world.broker().connect()) {
            client.start();
            client.publish(
                            new OutgoingMessage(
                                    "", QUEUE, MessageProperties.none().headers(headers), body.getBytes(UTF_8)),
                            null,
                            true)
                    .toCompletableFuture()
                    .join();
        }
    }

    /** Each message of a handler also has the mark of its run. */
    private static Map<String, String> contextOf(Message<?> message) {
        var extensions = new HashMap<>(message.extensions());
        extensions.remove("tidingsrun");
        return extensions;
    }
}
