package dev.tidings.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.console.web.Request;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Route;
import dev.tidings.console.web.Routes;
import dev.tidings.console.web.User;
import dev.tidings.operations.services.Services;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Calls every route that the console has, so a new one is covered without a new test. */
@ExtendWith(TestConsole.Extension.class)
class RouteWalkTest {

    /** These change nothing but the caller's own access. {@code LoginTest} covers them. */
    private static final List<String> OF_THE_LOGIN = List.of("logout", "api/v1/login-links");

    @BeforeAll
    static void start(TestConsole console) {
        assertThat(console.standalone().routes()).hasSizeGreaterThan(OF_THE_LOGIN.size());
    }

    @Test
    void nothing_is_served_without_a_principal(TestConsole console) {
        var stranger = console.stranger();

        assertThat(console.standalone().routes()).allSatisfy(route -> {
            assertThat(stranger.send(request(stranger, route, "")).status()).isEqualTo(401);
            var guessing = request(stranger, route, "").header("Authorization", "Bearer " + TestConsole.TOKEN + "x");
            assertThat(stranger.send(guessing).status()).isEqualTo(401);
        });
    }

    @Test
    void another_server_gets_nothing_for_nobody_or_for_a_user_without_a_role() {
        try (var console = Console.start(Services.builder().build())) {
            assertThat(console.site().routes()).allSatisfy(route -> {
                for (var user : new User[] {null, new User("ada", null, "secret")}) {
                    var request = new Request(
                            route.method(), path(route), "", Map.of(), InputStream.nullInputStream(), user, Map.of());
                    assertThat(console.answer(request).status()).isEqualTo(user == null ? 401 : 403);
                }
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void each_role_gets_exactly_its_routes(Role role, TestConsole console) {
        var visitor = console.as(role);
        var token = visitor.token();

        assertThat(routes(console)).allSatisfy(route -> {
            int status = visitor.send(request(visitor, route, token)).status();
            if (role.includes(route.role())) assertThat(status).isIn(200, 201, 202, 303, 400, 404, 409);
            else assertThat(status).isEqualTo(403);
        });
    }

    @Test
    void each_action_needs_an_operator(TestConsole console) {
        assertThat(routes(console))
                .filteredOn(RouteWalkTest::isAction)
                .allSatisfy(route -> assertThat(route.role()).isEqualTo(Role.OPERATOR));
    }

    @ParameterizedTest
    @CsvSource({
        "Origin, http://localhost:1",
        "Origin, http://127.0.0.1:1",
        "Origin, null",
        "Sec-Fetch-Site, cross-site",
        "Sec-Fetch-Site, same-site"
    })
    void no_action_accepts_another_origin_even_with_a_valid_token(String header, String value, TestConsole console) {
        var operator = console.operator();
        var token = operator.token();

        assertThat(console.standalone().routes())
                .filteredOn(RouteWalkTest::isAction)
                .allSatisfy(route -> {
                    var reply = operator.send(request(operator, route, token).setHeader(header, value));
                    assertThat(reply.status()).isEqualTo(403);
                    assertThat(reply.text()).contains("another site");
                });
    }

    @Test
    void no_action_accepts_a_missing_token_or_that_of_another_session(TestConsole console) {
        var operator = console.operator();
        var another = console.stranger().logIn(console.standalone().loginLink("operator", Role.OPERATOR));
        var tokens = List.of("", "x.y", another.token());

        assertThat(console.standalone().routes())
                .filteredOn(RouteWalkTest::isAction)
                .allSatisfy(route -> {
                    for (var token : tokens) {
                        var reply = operator.send(request(operator, route, token));
                        assertThat(reply.status()).isEqualTo(403);
                        assertThat(reply.text()).contains("token of the form");
                    }
                });
    }

    @Test
    void no_answer_lets_another_origin_read_or_frame_it(TestConsole console) {
        var operator = console.operator();

        assertThat(routes(console)).allSatisfy(route -> {
            var reply = operator.send(request(operator, route, "").setHeader("Origin", "http://localhost:1"));
            assertThat(reply.header("Access-Control-Allow-Origin")).isEmpty();
            assertThat(reply.header("Content-Security-Policy"))
                    .startsWith("default-src 'self';")
                    .contains("frame-ancestors 'none'")
                    .doesNotContain("unsafe");
            assertThat(reply.header("X-Content-Type-Options")).isEqualTo("nosniff");
            assertThat(reply.header("Cache-Control")).isEqualTo("no-store");
        });
    }

    @Test
    void each_route_of_the_api_is_in_the_openapi_document_with_its_role(TestConsole console) {
        var paths = console.viewer().json("api/v1/openapi.json").path("paths");

        assertThat(console.standalone().routes())
                .filteredOn(route -> route.pattern().startsWith("api/"))
                .hasSize(paths.valueStream().mapToInt(path -> path.size()).sum())
                .allSatisfy(route -> {
                    var operation = paths.path(route.pattern().substring("api/v1".length()))
                            .path(route.method().toLowerCase(Locale.ROOT));
                    assertThat(operation.path("x-role").asString())
                            .isEqualTo(route.role().word());
                    assertThat(operation.path("summary").asString()).endsWith(".");
                });
    }

    @Test
    @SuppressWarnings("NullAway") // the build refuses this call, too
    void a_route_without_a_rule_or_outside_the_document_cannot_exist() {
        var routes = new Routes();

        assertThatThrownBy(() -> routes.page("open", null, call -> call.redirect("")))
                .hasMessage("route GET open has no rule");
        assertThatThrownBy(() -> routes.page("api/v1/secret", Role.VIEWER, call -> call.redirect("")))
                .hasMessageContaining("belong to the API");
        assertThat(routes.all()).isEmpty();
    }

    private static List<Route> routes(TestConsole console) {
        return console.standalone().routes().stream()
                .filter(route -> !OF_THE_LOGIN.contains(route.pattern()))
                .toList();
    }

    private static boolean isAction(Route route) {
        return route.method().equals("POST");
    }

    private static HttpRequest.Builder request(Visitor visitor, Route route, String token) {
        var address = "./" + path(route);
        if (!isAction(route)) return visitor.request(address);
        return route.api() == null
                ? visitor.posting(address, Visitor.FORM, "token=" + token)
                : visitor.posting(address, "application/json", "{\"token\": \"" + token + "\"}");
    }

    private static String path(Route route) {
        return route.pattern().replace("{service}", TestConsole.ORDERS).replaceAll("\\{[^}]*}", "1");
    }
}
