package dev.tidings.postgres.internal.outbox;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.RouteRecords;
import dev.tidings.internal.store.RouteRecords.Address;
import dev.tidings.internal.store.RouteRecords.News;
import dev.tidings.internal.store.RouteRecords.Unrouted;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.OutgoingMessage;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The rules and the bounds for events that no queue takes. */
class RoutesTest {

    @RegisterExtension
    final World world = new World();

    private RouteRecords records() {
        return requireNonNull(world.store().routes());
    }

    private static Address address(String key) {
        return new Address("order.placed", "orders", key);
    }

    private void reach(String key) throws SQLException {
        records().report(List.of(new News(address(key), true, true, 0)));
    }

    /** Returns whether the event must be kept. Another instance has seen the reach. */
    private boolean miss(String key) throws SQLException {
        return records()
                .report(List.of(new News(address(key), false, false, 1)))
                .getFirst();
    }

    private void keep(String id) throws SQLException {
        var properties = new MessageProperties(
                "text/plain", null, id, id, null, "order.placed", "urn:a", Instant.EPOCH, Map.of());
        var event = new PendingMessage(new OutgoingMessage("orders", "eu", properties, new byte[10]), "ada", false);
        records().keep(List.of(new Unrouted(address("eu"), event)));
    }

    private String counts() {
        return world.text("select concat_ws(' ', kept, kept_bytes, lost) from {schema}.outbox_route");
    }

    @Test
    void each_routing_key_has_its_own_past() throws SQLException {
        reach("eu");

        assertThat(miss("us")).isFalse();
        assertThat(miss("eu")).isTrue();
    }

    @Test
    void a_new_key_is_kept_if_many_others_have_all_reached_a_queue_and_the_table_stays_small() throws SQLException {
        for (int id = 0; id < 10; id++) reach("order-" + id);
        assertThat(miss("order-10")).isTrue();

        for (int id = 11; id < 120; id++) reach("order-" + id);
        assertThat(miss("order-120")).isTrue();
        assertThat(world.count("select count(*) from {schema}.outbox_route")).isEqualTo(RouteRecords.MOST_KEYS + 1);
    }

    @Test
    void an_event_from_before_the_first_subscriber_does_not_end_the_keeping_of_new_keys() throws SQLException {
        assertThat(miss("early")).isFalse();
        for (int id = 0; id < 10; id++) reach("order-" + id);
        assertThat(miss("order-10")).isTrue();
    }

    @Test
    void the_keys_beyond_the_bound_have_a_past_of_their_own() throws SQLException {
        for (int id = 0; id < 101; id++) assertThat(miss("early-" + id)).isFalse();
        reach("order-1");
        assertThat(miss("order-2")).isTrue();
    }

    @Test
    void a_copy_is_kept_once_and_an_event_beyond_the_bound_counts_as_lost() throws SQLException {
        reach("eu");
        keep("1");
        keep("1");
        assertThat(counts()).isEqualTo("1 10 0");

        world.execute("update {schema}.outbox_route set kept = 100000");
        keep("2");

        assertThat(counts()).isEqualTo("100000 10 1");
    }

    @Test
    void an_expired_event_is_deleted_and_stays_in_the_report() throws SQLException {
        reach("eu");
        keep("1");
        world.execute("update {schema}.outbox_unrouted set kept_at = now() - interval '7 days'");
        keep("2");

        assertThat(records().upkeep()).isOne();

        assertThat(world.texts("select message_id from {schema}.outbox_unrouted"))
                .containsExactly("2");
        assertThat(world.store().troubles().find())
                .map(each -> each.code() + " " + each.count())
                .contains("events-unrouted 2");
    }
}
