package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.cli.text.JsonText;
import dev.tidings.postgres.Migrations;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
@Tag("faults")
class EventsCommandTest {

    private static UnhandledRows shop(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts);
        parts.execute("""
            select %1$s.event_append(null, 'order', '4711', 0, array['a', 'b'], array['s', 's'], array['order.placed', 'order.paid'],
                   array['x:1.0.0', 'x:1.0.0'], array[now(), now()], array['a', 'a'], array[null, 'a'],
                   array['{"total": 5}', '{}']);
            select %1$s.event_projection_register('orders', 'orders', 1, true, false, '{}', '{}');
            insert into %1$s.event_parked values ('orders', 0, 'order', '4711', 2, 'no such customer', false)
            """.formatted(rows.schema()));
        return rows;
    }

    @Test
    void a_stream_is_shown_with_its_data(Parts parts) throws SQLException {
        var shop = shop(parts);

        assertThat(shop.run("events", "read", "order/4711").out())
                .containsSubsequence("order.placed", "{\"total\": 5}", "order.paid");
        assertThat(shop.run("events", "read", "order/4712").exitCode()).isEqualTo(3);
        assertThat(shop.run("events", "read", "4711").err()).contains("such as order/4711");
    }

    @Test
    void large_events_are_shown_up_to_the_limit(Parts parts) throws SQLException {
        var shop = shop(parts);
        parts.execute("""
            select %s.event_append_one('scan', '1', -1, 'e' || i, 's', 'scan.made', 'x:1.0.0', now(), 'c', null, repeat('x', 600000))
              from generate_series(1, 5) i""".formatted(shop.schema()));

        var json =
                shop.run("events", "read", "scan/1", "--limit", "3", "--json").out();
        var table = shop.run("events", "read", "scan/1").out();

        assertThat(JsonText.parse(json).findValuesAsString("id")).containsExactly("e1", "e2", "e3");
        assertThat(json.strip().equals(JsonText.indented(JsonText.parse(json)))).isTrue();
        assertThat(table.lines().map(line -> line.substring(0, 1))).containsExactly("V", "1", "2", "3", "4", "5");
        assertThat(shop.run("events", "tail").out().lines().count()).isEqualTo(7);
    }

    @Test
    void erasing_a_person_deletes_their_key(Parts parts) throws SQLException {
        var shop = shop(parts);
        parts.execute("insert into %s.personal_key values ('ada', gen_random_uuid(), 'master', 'wrapped')"
                .formatted(shop.schema()));

        assertThat(shop.run("events", "erase", "ada").out()).contains("is erased", "backups");

        assertThat(parts.count("select count(*) from %s.personal_key".formatted(shop.schema())))
                .isZero();
        assertThat(shop.run("events", "read", "tidings-person/ada").out()).contains("tidings.person-erased");
        assertThat(shop.run("events", "erase", "ada").exitCode()).isEqualTo(3);
        assertThat(audited(parts, shop, "events erase", "stream tidings-person/ada"))
                .isOne();
    }

    private static long audited(Parts parts, UnhandledRows shop, String what, String about) throws SQLException {
        return parts.count("select count(*) from %s.operator_audit where what = '%s' and about = '%s' and why = ''"
                .formatted(shop.schema(), what, about));
    }

    @Test
    void a_switch_and_a_retirement_are_audited_only_if_they_happen(Parts parts) throws SQLException {
        var shop = UnhandledRows.fresh(parts);
        parts.execute("""
            select %1$s.event_projection_register('orders', 'orders', 1, true, true, '{}', '{}');
            select %1$s.event_projection_register('orders.v2', 'orders', 1, false, true, '{}', '{}')
            """.formatted(shop.schema()));

        assertThat(shop.run("events", "switch", "orders.v2").out()).contains("orders.v2 is live.");
        assertThat(shop.run("events", "switch", "orders.v2").err()).contains("is live already");
        assertThat(shop.run("events", "retire", "orders").exitCode()).isZero();
        assertThat(shop.run("events", "retire", "orders").exitCode()).isEqualTo(3);

        assertThat(audited(parts, shop, "events switch", "projection orders.v2"))
                .isOne();
        assertThat(audited(parts, shop, "events retire", "projection orders")).isOne();
    }

    @Test
    void a_switch_whose_audit_row_is_refused_does_not_happen(Parts parts) throws SQLException {
        var shop = UnhandledRows.fresh(parts);
        parts.execute("""
            select %1$s.event_projection_register('orders', 'orders', 1, true, true, '{}', '{}');
            select %1$s.event_projection_register('orders.v2', 'orders', 1, false, true, '{}', '{}');
            alter table %1$s.operator_audit add constraint takes_nothing check (false)
            """.formatted(shop.schema()));

        var refused = shop.run("events", "switch", "orders.v2");

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("takes_nothing");
        assertThat(parts.count("""
            select count(*) from %s.event_projection where is_live = (name = 'orders') and halts_at is null
            """.formatted(shop.schema()))).isEqualTo(2);
    }

    @Test
    void reading_verbs_cover_all_schemas_and_changing_verbs_need_one(Parts parts) throws SQLException {
        parts.execute("create database several_event_stores");
        var url = parts.database().jdbcUrl().replaceFirst("(?<=\\d/)[^?]+", "several_event_stores");
        var operator = parts.atDatabase().with("TIDINGS_DATABASE_URL", url);
        try (var connection = DriverManager.getConnection(
                        url, parts.database().user(), parts.database().password());
                var statement = connection.createStatement()) {
            for (var schema : List.of("north", "south"))
                statement.execute(Migrations.script(schema) + """
                ;select %1$s.event_append_one('order', '%1$s', -1, 'e', 's', 'order.placed', 'x:1.0.0', now(), 'c', null, '{}');
                insert into %1$s.saga (id, name, version, key, status, state, progress, correlation_id)
                values (gen_random_uuid(), 'order', 1, '%1$s', 'RUNNING', '{}', '{}', 'c')""".formatted(schema));
        }

        assertThat(operator.run("events", "streams", "--json").json().findValuesAsString("schema"))
                .containsExactly("north", "south");
        assertThat(operator.run("events", "tail").out())
                .containsSubsequence("Schema north", "order/north@1", "Schema south", "order/south@1");
        assertThat(operator.run("events", "read", "order/south", "--json")
                        .json()
                        .path("schema")
                        .asString())
                .isEqualTo("south");
        assertThat(operator.run("saga", "list", "--json").json().findValuesAsString("key"))
                .containsExactly("north", "south");
        assertThat(operator.run("saga", "show", "--name", "order", "--key", "south")
                        .out())
                .containsSubsequence("Schema south", "order v1");
        assertThat(operator.run("events", "erase", "ada").err()).contains("Choose one: --schema north");
    }

    @Test
    void a_parked_stream_is_shown_and_handled_again(Parts parts) throws SQLException {
        var shop = shop(parts);

        assertThat(shop.run("events", "projections").out())
                .containsSubsequence("orders", "order/4711", "no such customer");
        assertThat(shop.run("events", "retry", "orders", "order/4711").exitCode())
                .isZero();
        assertThat(parts.count("select count(*) from %s.event_parked where is_wanted".formatted(shop.schema())))
                .isOne();
        assertThat(shop.run("events", "retry", "orders", "order/1").exitCode()).isEqualTo(3);
        assertThat(audited(parts, shop, "events retry", "projection orders, stream order/4711"))
                .isOne();
    }
}
