package dev.tidings.internal.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.MessageProperties;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.RouteRecords;
import dev.tidings.spi.Broker;
import dev.tidings.spi.BrokerAdmin;
import dev.tidings.spi.Environment;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RouteWatchTest {

    private static final PublishOutcome CONFIRMED = new PublishOutcome.Confirmed();
    private static final PublishOutcome UNROUTABLE = new PublishOutcome.Unroutable("x", "k");

    private final List<List<RouteRecords.News>> reports = new ArrayList<>();
    private final List<RouteRecords.Unrouted> kept = new ArrayList<>();
    private boolean isDown;
    private boolean isDismissed;

    private final RouteRecords records = new RouteRecords() {
        @Override
        public void inherit(Address address) {}

        @Override
        public List<Boolean> report(List<News> news) throws SQLException {
            if (isDown) throw new SQLException("down", "08006");
            reports.add(news);
            return news.stream().map(each -> each.hasReached() && !isDismissed).toList();
        }

        @Override
        public void keep(List<Unrouted> events) {
            kept.addAll(events);
        }

        @Override
        public int upkeep() {
            return 0;
        }
    };

    private final RouteWatch routes = new RouteWatch(records, basicBroker(), Environment.system());

    private static Broker basicBroker() {
        return (Broker) Proxy.newProxyInstance(
                Broker.class.getClassLoader(),
                new Class<?>[] {Broker.class},
                (proxy, method, arguments) -> BrokerAdmin.basic((Broker) proxy));
    }

    private void publish(String key, PublishOutcome outcome) throws SQLException {
        var properties = new MessageProperties(null, null, "1", null, null, "order.placed", null, null, Map.of());
        var event = new PendingMessage(new OutgoingMessage("orders", key, properties, new byte[0]), null, false);
        if (routes.isUnrouted(event, outcome)) routes.keep(List.of(event));
    }

    @Test
    void events_that_reach_their_queue_cost_one_statement_together() throws SQLException {
        for (int i = 0; i < 1_000; i++) {
            publish("placed", CONFIRMED);
            routes.report(Set.of());
        }

        assertThat(reports).hasSize(1);
    }

    @Test
    void events_that_never_had_a_subscriber_are_counted_in_memory() throws SQLException {
        for (int i = 0; i < 1_000; i++) publish("placed", UNROUTABLE);
        routes.report(Set.of());

        assertThat(reports).map(news -> news.getFirst().missed()).containsExactly(1L, 999L);
        assertThat(kept).isEmpty();
    }

    @Test
    void a_reach_that_the_store_has_missed_still_counts() throws SQLException {
        publish("placed", UNROUTABLE);
        publish("placed", CONFIRMED);
        isDown = true;
        assertThatThrownBy(() -> routes.report(Set.of())).isInstanceOf(SQLException.class);
        isDown = false;

        publish("placed", UNROUTABLE);

        assertThat(kept).hasSize(1);
    }

    @Test
    void keys_with_an_id_do_not_fill_the_memory() throws SQLException {
        for (int i = 0; i < 1_000; i++) publish("placed." + i, CONFIRMED);
        routes.report(Set.of());

        assertThat(reports.getFirst()).hasSize(RouteRecords.MOST_KEYS + 1);
    }

    @Test
    void many_keys_of_which_only_some_reach_a_queue_cost_no_statement_each() throws SQLException {
        isDismissed = true;
        for (int i = 0; i < 110; i++) publish("placed." + i, CONFIRMED);
        reports.clear();

        for (int i = 110; i < 1_000; i++) publish("placed." + i, i % 2 == 0 ? UNROUTABLE : CONFIRMED);

        assertThat(reports).hasSize(1);
    }
}
