package dev.tidings.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.TestConsole;
import dev.tidings.console.Visitor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(TestConsole.Extension.class)
class SiteTest {

    private static final String SAID = "<b>Zoë</b> & 100% + more";

    @BeforeAll
    static void addRoutes(TestConsole console) {
        Route.Handler echo = call -> Response.json(
                Json.object().put("service", call.service().name()).put("number", call.number("number")));
        var routes = console.routes();
        routes.page("echo/{service}/{number}", Role.VIEWER, echo);
        routes.apiPost("echo/{service}", Role.OPERATOR, "Repeats.", echo)
                .field("service", "string", "The path outranks it.")
                .field("number", "integer", "Any number.");
        routes.page(
                "echo/{service}/file", Role.VIEWER, call -> Response.download("a\"\r\n.html", SAID.getBytes(UTF_8)));
        routes.page("plain", Role.VIEWER, call -> call.page("error.jte", Refusal.notFound("", "")));
        routes.action(
                "echo/deep/down/say",
                Role.OPERATOR,
                call -> call.done("plain", call.action("say", "").why()));
        routes.page("fault", Role.VIEWER, call -> {
            throw new IllegalStateException("the inside of the console");
        });
    }

    @Test
    void an_action_leads_to_a_page_with_its_notice_which_nobody_else_sees(TestConsole console) {
        var reply = console.operator().post("echo/deep/down/say", "why", SAID);

        assertThat(reply.address().getPath()).isEqualTo("/plain");
        assertThat(reply.notice()).isEqualTo(SAID);
        assertThat(console.viewer().get(reply.address().toString()).ok().notice())
                .isEmpty();
        assertThat(console.operator().get("plain?notice=SGVsbG8.AAAA").ok().notice())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "echo/orders/x, 400, must be a whole number",
        "echo/orders/99999999999999999999, 400, must be a whole number",
        "echo/%00/1, 400, NUL",
        "echo/ordres/1, 404, Choose one of: orders",
        "no/such/page, 404, no such address",
        "echo/deep/down/say, 405, needs the method POST",
        "fault, 500, Please report it"
    })
    void a_refusal_is_a_page_with_the_navigation_and_a_remedy(
            String address, int status, String text, TestConsole console) {
        var reply = console.operator().get(address);

        assertThat(reply.status()).isEqualTo(status);
        assertThat(reply.html().select("main").text()).contains(text).doesNotContain("the inside");
        assertThat(reply.html().expectFirst(".pages a[href=flow]").absUrl("href"))
                .isEqualTo(console.standalone().address() + "flow");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "[]", "{} {}", "{\"number\": 1, \"number\": 2}"})
    void the_api_refuses_a_body_that_is_no_json_object(String body, TestConsole console) {
        var operator = console.operator();

        var reply = operator.send(operator.posting("api/v1/echo/orders", "application/json", body));

        assertThat(reply.status()).isEqualTo(400);
        assertThat(reply.json().propertyNames()).containsExactly("status", "reason", "remedy");
    }

    @Test
    void the_path_outranks_the_body_and_the_api_takes_no_form(TestConsole console) {
        var operator = console.operator();

        assertThat(operator.postJson("api/v1/echo/orders", "{\"service\": \"other\", \"number\": 7}")
                        .text())
                .isEqualTo("{\"service\":\"orders\",\"number\":7}");
        assertThat(operator.post("api/v1/echo/orders", "number", 7).status()).isEqualTo(415);
    }

    @Test
    void a_large_or_damaged_form_is_refused(TestConsole console) {
        var operator = console.operator();
        var action = "echo/deep/down/say";

        assertThat(operator.post(action, "why", "x".repeat(3 * Request.LARGEST_BODY))
                        .status())
                .isEqualTo(413);
        assertThat(operator.post(action, "why", "x".repeat(1001)).status()).isEqualTo(400);
        assertThat(operator.send(operator.posting(action, Visitor.FORM, "why=100%"))
                        .status())
                .isEqualTo(400);
    }

    @Test
    void a_download_is_never_shown_as_a_page(TestConsole console) {
        var reply = console.viewer().get("echo/orders/file");

        assertThat(reply.text()).isEqualTo(SAID);
        assertThat(reply.header("Content-Type")).isEqualTo("application/octet-stream");
        assertThat(reply.header("Content-Disposition")).isEqualTo("attachment; filename=\"a___.html\"");
    }

    @Test
    void a_first_visit_takes_at_most_80_kb_and_the_next_one_only_the_page(TestConsole console) throws IOException {
        var viewer = console.viewer();
        long bytes = viewer.send(viewer.request("./").header("Accept-Encoding", "gzip"))
                .bytes()
                .length;

        for (var element : viewer.get("./").html().select("link[href], [src]")) {
            var address = element.absUrl(element.hasAttr("src") ? "src" : "href");
            var asset = viewer.send(viewer.request(address).header("Accept-Encoding", "gzip, br"))
                    .ok();
            var packed = new ByteArrayInputStream(asset.bytes());
            var unpacked = asset.header("Content-Encoding").isEmpty() ? packed : new GZIPInputStream(packed);
            assertThat(unpacked.readAllBytes()).isEqualTo(viewer.get(address).bytes());
            assertThat(asset.header("Cache-Control")).contains("immutable");
            bytes += asset.bytes().length;
        }

        assertThat(bytes).isBetween(20_000L, 80_000L);
        assertThat(viewer.get("assets/console.css?v=older").header("Cache-Control"))
                .isEqualTo("no-store");
    }
}
