package dev.tidings.console;

import static dev.tidings.console.MarkedRows.MARKUP;
import static dev.tidings.console.MarkedRows.PRIVATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.sample.MenuCounts;
import dev.tidings.console.web.Links;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Text from a message stays text on every page, and a viewer sees no body anywhere. */
@ExtendWith(TestConsole.Extension.class)
class MarkupTest {

    private static final String SEARCH = Links.to("message", "id", MARKUP);

    private static final List<String> TEXTS =
            List.of("service", "queue", "type", "reason", "exception", "subject", "id", "name", "key", "who", "text");

    /** Only an event that is too large for its preview links to this. */
    private static final String EVENT_DATA =
            Links.to("events/data", "service", "orders", "type", "order", "id", MARKUP, "version", 1);

    @BeforeAll
    static void fill(TestConsole console) {
        MarkedRows.fill(console.database());
        console.database().execute("""
            insert into orders.service_queue
            select source, queue || '.left', null, true, seen_at - interval '1 day' from orders.service_queue""");
        await().until(() -> console.viewer().page("audit").text().contains("missing."));
    }

    @Test
    void markup_in_any_field_is_text_on_every_page(TestConsole console) {
        var operator = console.stranger().logIn(console.standalone().loginLink(MARKUP, Role.OPERATOR));

        var replies = Crawl.of(operator, console.standalone().address(), "./", SEARCH, EVENT_DATA);

        replies.forEach(MarkupTest::assertOnlyText);
        var showing = replies.stream()
                .filter(reply -> !reply.isPage() || shown(reply).contains("<x-mark>&amp;"))
                .toList();
        assertThat(questions(console)
                        .filter(route -> route.api() == null)
                        .filter(route -> !route.pattern().equals(MenuCounts.ADDRESS)) // it has only numbers
                        .filter(route -> showing.stream().noneMatch(reply -> isOf(route, reply))))
                .as("pages that no link leads to, or that never show the markup")
                .isEmpty();
        assertThat(replies).anyMatch(reply -> reply.text().contains(PRIVATE));
    }

    @Test
    void markup_in_an_address_is_text_too(TestConsole console) {
        var operator = console.operator();

        questions(console).filter(route -> route.api() == null).forEach(route -> {
            var path = path(route, MarkedRows.UUID);
            var addresses = new ArrayList<>(List.of(Links.to(path, withMarkup(TEXTS.stream()))));
            for (var name : List.of("service", "status", "after")) addresses.add(Links.to(path, name, MARKUP));
            for (var address : addresses) {
                var reply = operator.get(address);
                assertThat(reply.status()).as(address).isIn(200, 400, 404);
                assertOnlyText(reply);
            }
        });
    }

    @Test
    void a_viewer_sees_no_body_on_any_page_and_gets_no_link_to_one(TestConsole console) {
        var replies = Crawl.of(console.viewer(), console.standalone().address(), "./", SEARCH);

        assertThat(replies).hasSizeGreaterThan(20);
        replies.forEach(MarkupTest::assertNothingPrivate);
    }

    @Test
    void a_viewer_gets_no_body_from_the_api(TestConsole console) {
        var viewer = console.viewer();
        var paths = viewer.json("api/v1/openapi.json").path("paths");

        questions(console).filter(route -> route.api() != null).forEach(route -> {
            var required = paths.path(route.pattern().substring("api/v1".length()))
                    .at("/get/parameters")
                    .valueStream()
                    .filter(each -> each.path("required").asBoolean()
                            && each.path("in").asString().equals("query"))
                    .map(each -> each.path("name").asString());
            var query = route.pattern().endsWith("events/stream")
                    ? new Object[] {"service", TestConsole.ORDERS, "type", "order", "id", MARKUP}
                    : withMarkup(required);
            var replies = Stream.of("1", MarkedRows.UUID)
                    .map(id -> path(route, id))
                    .distinct()
                    .map(path -> viewer.get(Links.to(path, query)))
                    .toList();

            assertThat(replies)
                    .as(route.toString())
                    .allSatisfy(MarkupTest::assertNothingPrivate)
                    .extracting(Reply::status)
                    .contains(route.role() == Role.VIEWER ? 200 : 403);
        });
    }

    private static void assertOnlyText(Reply reply) {
        if (!reply.isPage()) return;
        var page = reply.html();
        assertThat(page.select("x-mark, [^on], [style], style, script:not([src])"))
                .as(reply.address().toString())
                .isEmpty();
        for (var attribute : List.of("href", "src", "action", "formaction", "hx-get"))
            assertThat(page.select("[" + attribute + "]").eachAttr(attribute))
                    .as("relative addresses of %s", reply.address())
                    .noneMatch(address -> address.matches("(?s)([/#?]|[^/?#]*:).*"));
    }

    private static void assertNothingPrivate(Reply reply) {
        assertThat(reply.text().contains(PRIVATE))
                .as("private data in %s", reply.address())
                .isFalse();
    }

    private static String shown(Reply reply) {
        return reply.html().select("main").text();
    }

    private static Stream<Route> questions(TestConsole console) {
        return console.standalone().routes().stream()
                .filter(route -> route.method().equals("GET"));
    }

    private static boolean isOf(Route route, Reply reply) {
        return reply.address().getPath().matches("/" + route.pattern().replaceAll("\\{[^}]*}", "[^/]+"));
    }

    private static String path(Route route, String id) {
        return route.pattern().replace("{service}", TestConsole.ORDERS).replaceAll("\\{[^}]*}", id);
    }

    private static Object[] withMarkup(Stream<String> names) {
        return names.flatMap(name -> Stream.of(name, name.equals("service") ? TestConsole.ORDERS : MARKUP))
                .toArray();
    }
}
