package dev.tidings.postgres.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.internal.publish.Copy;
import dev.tidings.internal.store.MessageHistory;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.ForwardingBroker;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Whole instances on PostgreSQL, whose messages choose between the sender and the relay. */
class CommitterSendsTest {

    @RegisterExtension
    final World world = new World();

    private final List<MessageProperties> sent = new CopyOnWriteArrayList<>();
    private volatile CompletableFuture<Boolean> confirms = CompletableFuture.completedFuture(true);

    @Test
    void new_events_do_not_wait_for_the_leases_of_a_dead_relay() throws SQLException {
        world.execute("update {schema}.outbox_lane set owner = 'dead', expires_at = 'infinity'");

        startSending(application -> application);

        assertThat(sent).isNotEmpty().allMatch(Copy.FIRST::marks);
    }

    @Test
    void the_timeouts_of_a_saga_take_no_shorter_way_than_its_replies() {
        var saga = Saga.named("slow", 1, Moved.class)
                .startedBy(Orders.Placed.class, Orders.Placed::order, placed -> new Moved(placed.order(), 0))
                .waitFor(
                        "end",
                        Moved::thing,
                        wait -> wait.on(Moved.class, Moved::thing, (state, event) -> Outcome.proceed(state))
                                .timeout(Duration.ofMillis(1), Outcome::proceed))
                .step(
                        "goods",
                        Orders.ReserveGoods.class,
                        state -> new Orders.ReserveGoods(state.thing(), 1),
                        step -> step.timeout(Duration.ofMillis(1))
                                .onReply((state, reply) -> Outcome.proceed(state))
                                .readOnly());
        world.start(application -> application.subscribe(Subscription.of("goods.queue")
                        .answer(Orders.ReserveGoods.class, (message, tx) -> new Orders.ReserveGoods.Reserved())))
                .close();

        startSending(application -> application.saga(saga))
                .inTransaction(tx -> tx.publish(new Orders.Placed("o1", 1, false)));

        await().untilAsserted(() -> assertThat(sent)
                .extracting(MessageProperties::type)
                .contains("tidings.saga-wait-timeout", "tidings.saga-timeout"));
        assertThat(sent)
                .filteredOn(Copy.FIRST::marks)
                .noneMatch(each -> String.valueOf(each.type()).endsWith("timeout"));
    }

    @Test
    void the_history_begins_with_the_publish_although_its_confirm_comes_last() {
        var tidings = startSending(application -> application
                .recordHistory(true)
                .subscribe(Subscription.of("moves.queue").on(Moved.class, (message, tx) -> {})));
        await().until(() -> world.outboxDepth() == 0);
        confirms = new CompletableFuture<>();

        var id = tidings.callInTransaction(tx -> tx.publish(new Moved("chair", 1)))
                .id();
        await().until(() -> !world.store().history().find(List.of(id), 9).isEmpty());
        confirms.complete(true);

        await().untilAsserted(() -> assertThat(world.store().history().find(List.of(id), 9))
                .extracting(MessageHistory.Entry::event)
                .startsWith(MessageHistory.Event.PUBLISHED));
    }

    @Test
    void the_relay_reads_the_headers_from_the_row_that_the_sender_has_in_memory() throws SQLException {
        var tidings = startSending(application -> application.propagate("tenant", "x-tenant"));
        var options = PublishOptions.none().extension("tenant", "acme");

        tidings.inTransaction(tx -> tx.publish(new Moved("chair", 1), options.id("sender")));
        world.refuseReservations();
        tidings.inTransaction(tx -> tx.publish(new Moved("chair", 2), options.id("relay")));

        await().untilAsserted(() -> assertThat(sent)
                .filteredOn(each -> "acme".equals(each.headers().get("x-tenant")))
                .extracting(MessageProperties::messageId)
                .contains("sender", "relay"));
    }

    /** Returns when the instance has sent a message from memory. */
    private Tidings startSending(UnaryOperator<Tidings.Builder> application) {
        var broker = new ForwardingBroker(world.broker().connect()) {
            @Override
            public CompletionStage<PublishOutcome> publish(
                    OutgoingMessage message, @Nullable String key, boolean mustRoute) {
                var confirm = confirms;
                sent.add(message.properties());
                return super.publish(message, key, mustRoute).thenCombine(confirm, (outcome, any) -> outcome);
            }
        };
        var tidings = world.start(broker, builder -> application.apply(builder.types(Moved.class)));
        await().until(() -> {
            if (sent.stream().anyMatch(Copy.FIRST::marks)) return true;
            tidings.inTransaction(tx -> tx.publish(new Moved(UUID.randomUUID().toString(), 1)));
            return false;
        });
        return tidings;
    }
}
