package dev.tidings.postgres.internal.saga;

import static dev.tidings.postgres.internal.saga.Reviews.approval;
import static dev.tidings.postgres.internal.saga.Reviews.reviewed;
import static dev.tidings.saga.Outcome.proceed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventClass;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.MessageProperties;
import dev.tidings.Personal;
import dev.tidings.PublishOptions;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.Confirmed;
import dev.tidings.postgres.fixtures.Orders.OrderState;
import dev.tidings.postgres.fixtures.Orders.Placed;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.saga.Reviews.Approved;
import dev.tidings.spi.OutgoingMessage;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Awaited events with a tenant, with personal data, and of an own class. */
@Tag("faults")
class SagaWaitDataTest {

    @RegisterExtension
    final World world = new World();

    private final Reviews reviews = new Reviews(world);

    private static PublishOptions of(String tenant) {
        return PublishOptions.none().extension("tenant", tenant);
    }

    @Test
    void an_event_without_a_tenant_continues_in_the_context_and_the_correlation_of_its_saga() throws Exception {
        var end = new CompletableFuture<Message<?>>();
        var orders = world.start(application -> application
                .saga(reviewed(Orders.begun(1)))
                .propagate("tenant")
                .interceptor(new MessageInterceptor() {
                    @Override
                    public PublishOptions publishing(Record data, PublishOptions options) {
                        if (!(data instanceof Approved))
                            requireNonNull(options.extensions().get("tenant"));
                        return options;
                    }

                    @Override
                    public void handling(Message<?> message, Next next) throws Exception {
                        requireNonNull(message.extensions().get("tenant"));
                        next.run();
                    }
                })
                .subscribe(Subscription.of("ends.queue").on(Confirmed.class, (message, tx) -> end.complete(message))));
        var placed = orders.publisher().publish(new Placed("o1", 1, false), of("acme"));
        reviews.awaitOpen(1);

        orders.publisher().publish(new Approved("o1", "ada"));

        await().until(end::isDone);
        assertThat(end.get().extensions()).containsEntry("tenant", "acme");
        assertThat(end.get().correlationId()).isEqualTo(placed.correlationId());
    }

    @Test
    void a_wait_within_a_tenant_ignores_the_same_key_of_another() throws Exception {
        var saga = Orders.begun(1)
                .waitFor("review", OrderState::order, wait -> approval(wait).within("tenant"));
        var orders = world.start(application -> application.saga(saga).propagate("tenant"));
        orders.publisher().publish(new Placed("o1", 1, false), of("acme"));

        orders.publisher().publish(new Approved("o1", "globex"), of("globex"));
        orders.publisher().publish(new Approved("o1", "nobody"));
        orders.publisher().publish(new Approved("o1", "acme"), of("acme"));

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED acme");
    }

    @EventType("review.signed")
    record Signed(
            @Subject String person, String order, @Personal String name) {}

    @Test
    void a_kept_event_stays_encrypted_and_an_erasure_reaches_it() throws Exception {
        var saga = Orders.begun(1)
                .waitFor(
                        "signature",
                        OrderState::order,
                        wait -> wait.on(Signed.class, Signed::order, (s, event) -> proceed(s.charged(event.name())))
                                .withoutTimeout());
        var orders = world.start(application ->
                application.saga(saga).masterKeys(Base64.getEncoder().encodeToString(new byte[32])));
        orders.inTransaction(tx ->
                tx.publishAll(List.of(new Signed("p1", "o1", "Ada Lovelace"), new Signed("p2", "o2", "Grace Hopper"))));
        reviews.awaitKept(2);
        assertThat(world.text("select string_agg(convert_from(body, 'UTF8'), '') from {schema}.saga_event"))
                .doesNotContain("Lovelace", "Hopper");

        orders.inTransaction(tx -> orders.events().erasePerson(tx, "p1"));
        OrderServices.place(orders, "o1", 1);
        OrderServices.place(orders, "o2", 1);

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED (erased)");
        assertThat(reviews.end("o2")).isEqualTo("COMPLETED Grace Hopper");
    }

    record Delivered(String order) {}

    @Test
    void a_bare_message_of_an_own_class_ends_a_wait() throws Exception {
        var saga = Orders.begun(1)
                .waitFor(
                        "parcel",
                        OrderState::order,
                        wait -> wait.on(Delivered.class, Delivered::order, (s, event) -> proceed(s))
                                .withoutTimeout());
        var client = world.broker().connect();
        var orders = world.start(
                client,
                application -> application.saga(saga).event(EventClass.of(Delivered.class, "parcel.delivered")));
        OrderServices.place(orders, "o1", 1);
        var properties = MessageProperties.none()
                .contentType("application/json")
                .headers(Map.of("__TypeId__", Delivered.class.getName()));

        var unused = client.publish(
                new OutgoingMessage(
                        "parcel.events", "parcel.delivered", properties, "{\"order\":\"o1\"}".getBytes(UTF_8)),
                null,
                true);

        assertThat(reviews.end("o1")).isEqualTo("COMPLETED");
    }
}
