package manual;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.Correlation;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.PublishOptions;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The guides to publishing and handling in plain Java. */
class PublishingTest extends Frame {

    @EventType("order.placed")
    public record OrderPlaced(@Subject UUID orderId, String customer, List<String> items) {
        public OrderPlaced {
            items = List.copyOf(items);
        }
    }

    @CommandType("inventory.reserve")
    public record ReserveStock(@Subject UUID orderId, String item) implements Command<Void> {}

    sealed interface OrderEnded {
        @EventType("order.shipped")
        record OrderShipped(@Subject UUID orderId, String parcel) implements OrderEnded {}

        @EventType("order.cancelled")
        record OrderCancelled(@Subject UUID orderId) implements OrderEnded {}
    }

    @EventType("berth.logged")
    record LogWritten(String ship) {}

    record Order(UUID id, String customer) {}

    class Orders {
        void insert(Connection connection, Order order) throws SQLException {
            connection.createStatement().execute("insert into orders values ('" + order.id() + "')");
        }

        int count(Connection connection) throws SQLException {
            return connection.createStatement().executeUpdate("update orders set id = id");
        }
    }

    class Warehouse {
        void pick(OrderPlaced order) {
            seen.add("picked");
        }

        void close(UUID order) {
            seen.add("closed");
        }

        void putBack(UUID order) {
            seen.add("put back");
        }
    }

    static class CarrierDown extends Exception {}

    interface Carrier {
        void book(String id, OrderPlaced order) throws CarrierDown;
    }

    final Orders orders = new Orders();
    final Order order = new Order(UUID.randomUUID(), "Ada");

    @BeforeEach
    void createTables() {
        sql("drop table if exists orders, berth; create table orders (id uuid); create table berth (ship text)");
    }

    @Test
    void a_handler_gets_what_a_transaction_publishes() {
        var warehouse = new Warehouse();
        start(builder.types(ReserveStock.class)
                .subscribe(Subscription.of("warehouse.orders.queue")
                        .concurrency(8)
                        .on(OrderPlaced.class, (message, tx) -> {
                            warehouse.pick(message.data());
                            tx.publish(
                                    new OrderEnded.OrderShipped(message.data().orderId(), "parcel 7"));
                        })
                        .on(OrderEnded.class, (message, tx) -> {
                            switch (message.data()) {
                                case OrderEnded.OrderShipped shipped -> warehouse.close(shipped.orderId());
                                case OrderEnded.OrderCancelled cancelled -> warehouse.putBack(cancelled.orderId());
                            }
                        })));

        tidings.inTransaction(tx -> {
            orders.insert(tx.connection(), order);
            tx.publish(new OrderPlaced(order.id(), order.customer(), List.of("lamp")));
        });
        int count = tidings.callInTransaction(tx -> orders.count(tx.connection()));
        publish(new OrderEnded.OrderCancelled(order.id()));

        assertThat(count).isOne();
        expect("picked", "closed", "put back");
    }

    @Test
    void events_join_the_transactions_of_sql_libraries() throws Exception {
        start(builder.subscribe(
                Subscription.of("log").on(OrderPlaced.class, noting()).on(LogWritten.class, noting())));
        var jooq = DSL.using(dataSource, SQLDialect.POSTGRES);
        var jdbi = Jdbi.create(dataSource);

        try (var connection = dataSource.getConnection()) {
            connection.setAutoCommit(false);
            orders.insert(connection, order);
            tidings.join(connection).publish(new OrderPlaced(order.id(), order.customer(), List.of("lamp")));
            connection.commit();
        }
        jooq.transaction(outer -> {
            outer.dsl().execute("insert into berth values ('Argo')");
            outer.dsl().connection(connection -> tidings.join(connection).publish(new LogWritten("Argo")));
            try {
                outer.dsl().transaction(nested -> {
                    nested.dsl().execute("insert into berth values ('Vasa')");
                    nested.dsl()
                            .connection(connection -> tidings.join(connection).publish(new LogWritten("Vasa")));
                    throw new IllegalStateException("no room");
                });
            } catch (IllegalStateException e) {
                // Vasa's row and event are rolled back.
            }
        });
        jdbi.useTransaction(handle -> {
            var tx = tidings.join(handle.getConnection());
            handle.execute("insert into berth values ('Argo')");
            tx.publish(new LogWritten("Argo"));

            handle.savepoint("nested");
            handle.execute("insert into berth values ('Vasa')");
            tx.publish(new LogWritten("Vasa"));
            handle.rollbackToSavepoint("nested");
        });

        expectRows("select count(*) from " + schema + ".outbox", 0L);
        await().until(() -> memory.waiting("log") + memory.unsettled("log") == 0);
        assertThat(seen).hasSize(3).contains(new LogWritten("Argo")).doesNotContain(new LogWritten("Vasa"));
    }

    @Test
    void a_service_runs_without_a_store() {
        var orderId = order.id();
        Carrier carrier = (id, placed) -> seen.add(id);
        start(Tidings.builder()
                .source("urn:manual")
                .broker(memory.connect())
                .format(CloudEventsJson.format())
                .types(OrderEnded.OrderCancelled.class)
                .subscribe(Subscription.of("shipping.queue").on(OrderPlaced.class, (message, tx) -> {
                    if (message.data().items().isEmpty())
                        throw new IllegalArgumentException("nothing to ship"); // parked in shipping.queue.dlq
                    try {
                        carrier.book(message.id(), message.data());
                    } catch (CarrierDown e) {
                        throw new UnavailableException("the carrier does not answer", e); // retried
                    }
                })));

        var publisher = tidings.publisher();
        var placed = publisher.publish(new OrderPlaced(orderId, "Ada", List.of("lamp")));
        publisher.publishAll(List.of(
                new OrderEnded.OrderCancelled(UUID.randomUUID()), new OrderEnded.OrderCancelled(UUID.randomUUID())));
        publisher.publish(
                new OrderEnded.OrderCancelled(orderId),
                PublishOptions.none().correlation(Correlation.of("request-7")).extension("tenant", "north"));

        expect(placed.id());
    }

    @Test
    void each_tenant_has_an_instance() {
        var pools = Map.of("acme", (DataSource) dataSource);
        var brokers = Map.of("acme", memory.connect());
        sql("drop schema if exists tidings cascade");

        var instances = new HashMap<String, Tidings>();
        pools.forEach((tenant, pool) -> {
            var tidings = Tidings.builder()
                    .source("urn:shop:orders:" + tenant)
                    .broker(requireNonNull(brokers.get(tenant)))
                    .format(CloudEventsJson.format())
                    .store(PostgresStore.of(pool).migrate())
                    .types(LogWritten.class)
                    .build();
            tidings.start();
            instances.put(tenant, tidings);
        });

        try (var acme = instances.get("acme")) {
            assertThat(acme.callInTransaction(tx -> tx.publish(new LogWritten("Argo")))
                            .source())
                    .hasToString("urn:shop:orders:acme");
        }
    }

    @Test
    void a_tenant_travels_with_its_messages() {
        var booked = new LogWritten("Argo");
        builder.propagate("tenant", "x-tenant-id") // also a header, for services without Tidings
                .propagate("region")
                .propagate("baggage");
        start(builder.interceptor(new RowSecurity())
                .subscribe(Subscription.of("log").on(LogWritten.class, (message, tx) -> {
                    var setting =
                            tx.connection().createStatement().executeQuery("select current_setting('app.tenant')");
                    if (setting.next()) seen.add(setting.getString(1));
                })));

        tidings.inTransaction(tx -> tx.publish(booked, PublishOptions.none().extension("tenant", "acme")));

        expect("acme");
    }

    @Test
    void an_interceptor_passes_the_tenant_on() {
        builder.propagate("tenant").interceptor(new Tenants());
        start(builder.subscribe(
                Subscription.of("log").on(LogWritten.class, (message, tx) -> seen.add(Tenants.CURRENT.get()))));

        Tenants.CURRENT.set("acme");
        publish(new LogWritten("Argo"));

        expect("acme");
    }

    static final class Tenants implements MessageInterceptor {

        static final ThreadLocal<@Nullable String> CURRENT = new ThreadLocal<>();

        @Override
        public PublishOptions publishing(Record data, PublishOptions options) {
            var tenant = CURRENT.get();
            return tenant == null ? options : options.extension("tenant", tenant);
        }

        @Override
        public void handling(Message<?> message, Next next) throws Exception {
            CURRENT.set(message.extensions().get("tenant"));
            try {
                next.run();
            } finally {
                CURRENT.remove();
            }
        }
    }

    static class RowSecurity implements MessageInterceptor {

        @Override
        public void handling(Message<?> message, Next next) throws Exception {
            next.run(tx -> {
                try (var set = tx.connection().prepareStatement("select set_config('app.tenant', ?, true)")) {
                    set.setString(1, message.extensions().getOrDefault("tenant", ""));
                    set.execute();
                }
            });
        }
    }
}
