package dev.tidings.shop.order;

import dev.tidings.Transaction;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StoredEvent;
import dev.tidings.shop.order.Order.State;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** The orders of each customer: a read model, which a projection builds from the orders' events. */
@Repository
class CustomerOrders {

    private static final String INSERT = """
        insert into order_service.customer_order (id, customer_id, placed_at, state)
        values (:id, :customer, :placedAt, 'PENDING')""";

    private static final String UPDATE = """
        update order_service.customer_order set state = :state where id = :id""";

    private static final String REJECT = """
        update order_service.customer_order
           set state = case state when 'CANCELLING' then 'CANCELLED' else 'REJECTED' end
         where id = :id""";

    private static final String FIRST_PAGE = """
        select id, placed_at, state from order_service.customer_order
         where customer_id = :customer
         order by placed_at desc, id desc
         limit :limit""";

    private static final String PAGE_AFTER = """
        select id, placed_at, state from order_service.customer_order
         where customer_id = :customer
           and (placed_at, id) < (select placed_at, id from order_service.customer_order where id = :after)
         order by placed_at desc, id desc
         limit :limit""";

    private static final String IS_OF = """
        select exists (select from order_service.customer_order where id = :id and customer_id = :customer)""";

    private final JdbcClient jdbc;

    CustomerOrders(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    record ListedOrder(UUID id, Instant placedAt, State state) {}

    Projection projection() {
        return Projection.named("customer-orders").on(OrderEvent.class, this::apply);
    }

    private void apply(StoredEvent<OrderEvent> event, Transaction tx) {
        var id = event.data().orderId();
        switch (event.data()) {
            case OrderPlaced placed ->
                jdbc.sql(INSERT)
                        .param("id", id)
                        .param("customer", placed.customerId())
                        .param("placedAt", event.message().time().atOffset(ZoneOffset.UTC))
                        .update();
            case OrderCancellationRequested requested -> update(id, State.CANCELLING);
            case OrderConfirmed confirmed -> update(id, State.CONFIRMED);
            case OrderRejected rejected -> jdbc.sql(REJECT).param("id", id).update();
        }
    }

    private void update(UUID id, State state) {
        jdbc.sql(UPDATE).param("id", id).param("state", state.name()).update();
    }

    boolean isOf(UUID customer, UUID order) {
        return jdbc.sql(IS_OF)
                .param("id", order)
                .param("customer", customer)
                .query(Boolean.class)
                .single();
    }

    /**
     * Returns a page, newest order first.
     *
     * @param after last order of the previous page; null for the first page
     */
    List<ListedOrder> page(UUID customer, @Nullable UUID after, int limit) {
        var query = after == null ? jdbc.sql(FIRST_PAGE) : jdbc.sql(PAGE_AFTER).param("after", after);
        return query.param("customer", customer)
                .param("limit", limit)
                .query(CustomerOrders::read)
                .list();
    }

    private static ListedOrder read(ResultSet row, int number) throws SQLException {
        return new ListedOrder(
                row.getObject("id", UUID.class),
                row.getObject("placed_at", Timestamp.class).toInstant(),
                State.valueOf(row.getString("state")));
    }
}
