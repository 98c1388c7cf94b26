package dev.tidings.console.standalone;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.console.Reply;
import dev.tidings.console.TestConsole;
import dev.tidings.console.Visitor;
import dev.tidings.console.web.Role;
import dev.tidings.operations.services.Services;
import java.io.IOException;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
class LoginTest {

    private static final String DOCUMENT = "api/v1/openapi.json";
    private static final List<URI> printed = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void start(TestConsole console) {
        console.configure(builder -> builder.role(Role.READER).printLinks(printed::add));
    }

    @Test
    void a_link_works_once_and_becomes_a_cookie_that_scripts_cannot_read(TestConsole console) {
        var link = console.standalone().loginLink().toString();
        var stranger = console.stranger();

        var preview = stranger.send(stranger.request(link).HEAD());
        var first = stranger.send(stranger.request(link));
        var second = stranger.get(link);

        assertThat(preview.header("Set-Cookie")).isEmpty();
        assertThat(first.header("Location")).isEqualTo("./");
        assertThat(first.header("Set-Cookie"))
                .contains("; HttpOnly", "; SameSite=Lax")
                .doesNotContain(link.substring(link.indexOf('=') + 1));
        assertThat(second.status()).isEqualTo(401);
        assertThat(second.html().text()).contains("used up or too old");
    }

    @Test
    void a_login_leads_once_to_the_page_that_was_opened(TestConsole console) throws Exception {
        var root = console.standalone().address();
        var wanted = root.resolve("failed/retries?queue=a%26b");
        try (var browser = HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .cookieHandler(new CookieManager())
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build()) {
            arrival(browser, wanted, "text/html");
            arrival(browser, root.resolve("flow"), "*/*"); // the poll of another tab

            assertThat(arrival(browser, console.standalone().loginLink(), "text/html"))
                    .isEqualTo(wanted);
            assertThat(arrival(browser, console.standalone().loginLink(), "text/html"))
                    .isEqualTo(root);
        }
    }

    private static URI arrival(HttpClient browser, URI address, String type) throws Exception {
        return browser.send(
                        HttpRequest.newBuilder(address).header("Accept", type).build(), BodyHandlers.discarding())
                .uri();
    }

    @Test
    void a_login_never_leads_out_of_the_console() {
        for (var address : List.of("//a.invalid", "https://a.invalid", "a/../..", "a/%2e%2e/b", "a?\r\nX: 1", "login"))
            assertThat(WantedPage.addressIn(Base64.getUrlEncoder().encodeToString(address.getBytes(US_ASCII))))
                    .isEqualTo("./");
        assertThat(WantedPage.addressIn("%")).isEqualTo("./");
    }

    @Test
    void links_and_sessions_end(TestConsole console) {
        var late = console.standalone().loginLink();
        var ada = console.stranger().logIn(console.standalone().loginLink());

        console.pass(Logins.LINK_LIFE);
        assertThat(console.stranger().logIn(late).get(DOCUMENT).status()).isEqualTo(401);
        assertThat(ada.get(DOCUMENT).status()).isEqualTo(200);

        console.pass(Logins.SESSION_LIFE);
        assertThat(ada.get(DOCUMENT).status()).isEqualTo(401);
    }

    @Test
    void the_oldest_session_makes_room_for_a_new_one() {
        var logins = new Logins(InstantSource.system());
        var oldest = requireNonNull(logins.redeem(logins.invite("ada", Role.VIEWER)));
        var next = requireNonNull(logins.redeem(logins.invite("bob", Role.VIEWER)));

        for (int i = 1; i < Logins.MOST; i++) logins.redeem(logins.invite("eve", Role.VIEWER));

        assertThat(logins.user(oldest)).isNull();
        assertThat(logins.user(next)).isNotNull();
    }

    @Test
    void after_a_logout_the_old_cookie_is_worthless(TestConsole console) {
        var ada = console.stranger().logIn(console.standalone().loginLink());

        assertThat(ada.post("logout").html().text()).contains("Log in with a link");
        assertThat(ada.get(DOCUMENT).status()).isEqualTo(401);
    }

    @Test
    void the_login_page_prints_a_further_link_but_never_shows_it(TestConsole console) {
        var stranger = console.stranger();
        var form = stranger.get("sagas/orders/1").html().expectFirst("form");
        stranger.send(stranger.posting("login", Visitor.FORM, "").setHeader("Origin", "http://localhost:1"));
        assertThat(printed).isEmpty();

        var page = stranger.submit(form);
        console.pass(Duration.ofHours(-1)); // on a slow machine, the pause between two links must not be over
        stranger.submit(form);

        assertThat(page.text()).contains("A new link is in the terminal").doesNotContain("key=");
        assertThat(printed).hasSize(1);
        assertThat(stranger.logIn(printed.getFirst()).get(DOCUMENT).status()).isEqualTo(200);
    }

    @Test
    void the_token_creates_links_for_others_up_to_its_own_role(TestConsole console) {
        var link = invite(console, "{\"name\": \"Bob\"}").ok().json().path("link");
        var bob = console.stranger().logIn(URI.create(link.asString()));

        assertThat(bob.get("nowhere").html().select(".account-who").text()).isEqualTo("Bob viewer");
        assertThat(invite(console, "{\"name\": \"Bob\", \"role\": \"operator\"}")
                        .status())
                .isEqualTo(403);
        assertThat(invite(console, "{\"name\": \"two\\nlines\"}").status()).isEqualTo(400);
        assertThat(bob.postJson("api/v1/login-links", "{\"name\": \"Ada\"}").status())
                .isEqualTo(403);
    }

    @Test
    void the_token_opens_the_api_but_no_page(TestConsole console) {
        var script = console.stranger();
        var bearer = "Bearer " + TestConsole.TOKEN;

        assertThat(script.send(script.request(DOCUMENT).header("Authorization", bearer))
                        .status())
                .isEqualTo(200);
        assertThat(script.send(script.request("./").header("Authorization", bearer))
                        .status())
                .isEqualTo(401);
        assertThat(script.get(DOCUMENT).json().path("remedy").asString()).contains("TIDINGS_CONSOLE_TOKEN");
    }

    @Test
    void another_host_name_gets_nothing_and_does_not_use_up_a_link(TestConsole console) throws IOException {
        var link = console.standalone().loginLink();
        var target = link.getRawPath() + "?" + link.getRawQuery();

        for (var host : List.of("console.invalid", "127.0.0.1.invalid:3000", "localhost@console.invalid"))
            assertThat(raw(console, target, host)).startsWith("HTTP/1.1 403").contains("--public-url");
        assertThat(raw(console, target, "localhost:3000")).startsWith("HTTP/1.1 303");
    }

    @Test
    void two_consoles_with_one_address_have_different_cookies_through_their_tunnels() throws IOException {
        var address = URI.create("http://127.0.0.1:3000/");
        try (var one = StandaloneConsole.on(Services.builder().build())
                        .port(0)
                        .publicAddress(address)
                        .start();
                var other = StandaloneConsole.on(Services.builder().build())
                        .port(0)
                        .publicAddress(address)
                        .start()) {
            var names = Stream.of(one, other).map(console -> {
                var tunnel = new Visitor(URI.create("http://127.0.0.1:" + console.port() + "/"));
                var login = tunnel.request("login?" + console.loginLink().getRawQuery());
                return tunnel.send(login).header("Set-Cookie").split("=", 2)[0];
            });

            assertThat(names).doesNotHaveDuplicates();
        }
    }

    @Test
    void behind_tls_the_cookie_is_secure() throws IOException {
        var builder = StandaloneConsole.on(Services.builder().build()).port(0);
        try (var console =
                builder.publicAddress(URI.create("https://localhost/a/b")).start()) {
            var link = console.loginLink();
            var proxy = new Visitor(URI.create("http://127.0.0.1:" + console.port() + "/"));

            assertThat(link.toString()).startsWith("https://localhost/a/b/login?key=");
            assertThat(proxy.send(proxy.request("login?" + link.getRawQuery())).header("Set-Cookie"))
                    .endsWith("; Secure");
        }
    }

    @Test
    void beyond_loopback_the_console_needs_its_public_address() throws IOException {
        var everywhere = InetAddress.getByAddress(new byte[4]);
        var builder = StandaloneConsole.on(Services.builder().build()).host(everywhere);

        assertThatThrownBy(builder::check).hasMessageContaining("Beyond loopback"); // it opens no socket
    }

    private static Reply invite(TestConsole console, String json) {
        var script = console.stranger();
        return script.send(script.request("api/v1/login-links")
                .header("Authorization", "Bearer " + TestConsole.TOKEN)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json)));
    }

    /** The JDK's client does not let a caller set {@code Host}. */
    private static String raw(TestConsole console, String target, String host) throws IOException {
        try (var socket = new Socket(
                InetAddress.getLoopbackAddress(), console.standalone().port())) {
            var request = "GET " + target + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }
}
