package dev.tidings.console;

import static dev.tidings.console.MarkedRows.MARKUP;
import static dev.tidings.console.TestConsole.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.sample.Rows;
import dev.tidings.console.web.Links;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A page calls a service by its application. Addresses, forms, commands and the API keep the schema. */
@ExtendWith(TestConsole.Extension.class)
class ApplicationNamesTest {

    /** The schema's name with its surroundings, except in a command or before a table. */
    private static final Pattern SCHEMA = Pattern.compile(".{0,40}(?<!--schema )\\b" + ORDERS + "\\b(?!\\.\\w).{0,20}");

    @Test
    void no_page_calls_a_service_by_its_schema(TestConsole console) {
        MarkedRows.fill(console.database());
        console.database().execute("""
            update orders.service_instance set source = 'urn:shop:till';
            insert into orders.service_queue
            select source, queue || '.left', null, true, seen_at - interval '1 day' from orders.service_queue""");
        var operator = console.operator();
        Rows.settled(operator, "./");

        var replies = new ArrayList<>(
                Crawl.of(operator, console.standalone().address(), "./", Links.to("message", "id", MARKUP)));
        for (var missing : List.of(
                "failed/orders/4711",
                "sagas/orders/" + UUID.randomUUID(),
                "flow/queue?service=orders&queue=none",
                "events/projection?service=orders&name=none",
                "events/stream?service=orders&type=order&id=none",
                "message?id=nothing")) replies.add(operator.get(missing));

        assertThat(replies.stream().filter(Reply::isPage).flatMap(ApplicationNamesTest::mentionsOfSchema))
                .isEmpty();
    }

    @Test
    void links_forms_and_the_api_keep_the_schema_and_the_flow_of_the_service_shows_it(TestConsole console) {
        record(console.database(), ORDERS, "urn:shop:till");
        var viewer = console.viewer();

        var link = Rows.settled(viewer, "./").select("#service-orders th a");
        assertThat(link.text()).isEqualTo("till");
        assertThat(link.attr("href")).isEqualTo("flow?service=orders");
        assertThat(viewer.page("sagas").select("option[value=orders]").text()).isEqualTo("till");
        var flow = Rows.settled(viewer, link.attr("href"));
        assertThat(flow.select("h1").text()).isEqualTo("Flow of till");
        assertThat(flow.select("#schema").text()).isEqualTo("Schema orders");
        assertThat(Rows.settledJson(viewer, "api/v1/flow").toString())
                .contains("\"service\":\"orders\"")
                .doesNotContain("till");
        assertThat(viewer.get("api/v1/sagas/orders/" + UUID.randomUUID()).text())
                .contains("The service orders has no saga");
    }

    @Test
    void the_name_is_the_last_word_of_the_source(TestConsole console) {
        var names = Map.of(
                "urn:tidings:app:billing/v2",
                "billing/v2",
                "urn:shop:email-service",
                "email-service",
                "https://shop.example/billing/v2/?region=eu",
                "billing",
                "https://user:secret@billing.example:8443",
                "billing.example",
                "/billing",
                "billing",
                "urn:shop:" + "x".repeat(2000),
                "x".repeat(62) + "…",
                "urn:tidings:app: ",
                ORDERS,
                "/",
                ORDERS);

        names.forEach((source, name) -> {
            console.database().execute("delete from orders.service_instance");
            record(console.database(), ORDERS, source);
            assertThat(names(console)).as(source).containsExactly(name);
        });
    }

    @Test
    void the_newest_record_names_the_service_and_an_instance_comes_first(TestConsole console) {
        var database = console.database();
        assertThat(names(console)).containsExactly(ORDERS);

        database.execute("insert into orders.service_queue values ('urn:shop:first', 'q', null, true)");
        assertThat(names(console)).containsExactly("first");
        database.execute(
                "insert into orders.service_publication values ('urn:shop:second', 't', 'event', '', '', true)");
        assertThat(names(console)).containsExactly("second");
        record(database, ORDERS, "urn:shop:third");
        record(database, ORDERS, "urn:shop:fourth");
        database.execute("""
            update orders.service_queue set seen_at = now();
            update orders.service_instance set seen_at = now() where source = 'urn:shop:third'""");
        assertThat(names(console)).containsExactly("fourth");
    }

    @Test
    void services_of_the_same_name_also_show_their_schemas(TestConsole console) {
        for (var schema : List.of("east", "west", "impostor")) console.addService(schema);
        record(console.database(), "east", "urn:shop:till");
        record(console.database(), "west", "urn:tidings:app:till");
        record(console.database(), "impostor", "urn:shop:orders");

        assertThat(names(console)).containsExactlyInAnyOrder("till (east)", "till (west)", "orders (impostor)", ORDERS);
    }

    @Test
    void the_name_comes_from_the_tables_that_the_console_may_read(TestConsole console) {
        var database = console.database();
        record(database, ORDERS, "urn:shop:till");
        database.execute("""
            insert into orders.service_queue values ('urn:shop:old-till', 'q', null, true);
            revoke select on orders.service_instance from current_user""");
        assertThat(names(console)).containsExactly("old-till");

        database.execute("revoke select on orders.service_queue, orders.service_publication from current_user");
        assertThat(names(console)).containsExactly(ORDERS);
        assertThat(console.context().services().all().outages()).isEmpty();
    }

    @Test
    void a_service_keeps_its_name_while_a_migration_locks_its_tables(TestConsole console) throws SQLException {
        record(console.database(), ORDERS, "urn:shop:till");
        assertThat(names(console)).containsExactly("till");

        try (var migration = console.database().dataSource().getConnection();
                var statement = migration.createStatement()) {
            statement.execute("begin; lock table orders.service_instance");

            assertThat(names(console)).containsExactly("till");
            assertThat(console.context().services().all().outages()).isEmpty();
        }
    }

    private static void record(TestDatabase database, String schema, String source) {
        database.execute(
                "insert into " + schema + ".service_instance values (?, ?, null, null, null, '{}', 1, false)",
                UUID.randomUUID().toString(),
                source);
    }

    /** Returns the labels of the filter. */
    private static List<String> names(TestConsole console) {
        console.context().services().refresh();
        return console.viewer()
                .page("sagas")
                .select("select[name=service] option[value~=.]")
                .eachText();
    }

    private static Stream<String> mentionsOfSchema(Reply reply) {
        var page = reply.html();
        page.select("#schema").remove();
        page.select("body *:not(wbr)")
                .forEach(element -> element.prependText(" ").appendText(" "));
        var texts = new ArrayList<>(List.of(page.text()));
        for (var attribute : List.of("aria-label", "title", "alt", "placeholder"))
            texts.addAll(page.select("[" + attribute + "]").eachAttr(attribute));
        return texts.stream()
                .flatMap(text -> SCHEMA.matcher(text).results())
                .map(MatchResult::group)
                .map(text -> reply.address().getPath() + ": " + text);
    }
}
