package dev.tidings.console.standalone;

import static dev.tidings.console.audit.RestoredShop.EMAILS;
import static dev.tidings.console.audit.RestoredShop.RECEIPTS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.TestConsole;
import dev.tidings.console.TestDatabase;
import dev.tidings.console.Visitor;
import dev.tidings.console.audit.RestoredShop;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Role;
import dev.tidings.operations.services.Services;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Several consoles behind one address. Each request may reach any of them. */
@ExtendWith(TestConsole.Extension.class)
class ReplicasTest {

    private static final String DOCUMENT = "api/v1/openapi.json";
    private static final String REPAIR = "api/v1/archive/repair";
    private static final String QUEUE = "{\"service\": \"" + EMAILS + "\", \"queue\": \"" + RECEIPTS + "\"";

    private final List<StandaloneConsole> replicas = new ArrayList<>();

    @AfterEach
    void stop() {
        replicas.forEach(StandaloneConsole::close);
    }

    @Test
    void the_probe_needs_no_login_and_no_known_host_and_tells_nothing_else(TestConsole console) throws Exception {
        int port = console.standalone().port();
        console.database().stop();

        assertThat(raw(port, "/health")).startsWith("HTTP/1.1 200").endsWith("\r\n\r\n{\"status\":\"UP\"}");
        assertThat(raw(port, "/health/../")).startsWith("HTTP/1.1 403");
        assertThat(raw(port, "/")).startsWith("HTTP/1.1 403");
    }

    @Test
    void a_link_works_once_on_any_replica_and_a_logout_holds_on_all(TestConsole console) throws Exception {
        var one = start(TestConsole.TOKEN, console.database());
        var other = start(TestConsole.TOKEN, console.database());
        var link = one.loginLink("Zoë", Role.READER);

        var zoe = logIn(other, link);

        assertThat(zoe.at(local(one)).page("activity").select(".account-who").text())
                .isEqualTo("Zoë reader");
        assertThat(logIn(one, link).get(DOCUMENT).status()).isEqualTo(401);
        zoe.at(local(one)).post("logout");
        assertThat(zoe.get(DOCUMENT).status()).isEqualTo(401);
    }

    @Test
    void a_login_has_at_most_the_role_of_the_console_that_serves_it(TestConsole console) throws Exception {
        var before = start(TestConsole.TOKEN, console.database());
        var zoe = logIn(before, before.loginLink("Zoë", Role.OPERATOR));

        var after = start(TestConsole.TOKEN, Role.VIEWER, console.database());

        assertThat(zoe.at(local(after)).page("activity").select(".account-who").text())
                .isEqualTo("Zoë viewer");
    }

    @Test
    void a_login_needs_the_token_and_not_only_its_row(TestConsole console) throws Exception {
        var own = start(TestConsole.TOKEN, console.database());
        var link = start("another-" + TestConsole.TOKEN, console.database()).loginLink("eve", Role.OPERATOR);

        assertThat(console.database().count("select count(*) from orders.operator_note"))
                .isOne();
        assertThat(logIn(own, link).get(DOCUMENT).status()).isEqualTo(401);
    }

    @Test
    void links_and_sessions_expire(TestConsole console) throws Exception {
        var replica = start(TestConsole.TOKEN, console.database());
        var ada = logIn(replica, replica.loginLink());
        var link = replica.loginLink();

        console.database().execute("update orders.operator_note set expires_at = expires_at - interval '61 minutes'");
        assertThat(logIn(replica, link).get(DOCUMENT).status()).isEqualTo(401);
        assertThat(ada.get(DOCUMENT).status()).isEqualTo(200);

        console.database().execute("update orders.operator_note set expires_at = expires_at - interval '11 hours'");
        assertThat(ada.get(DOCUMENT).status()).isEqualTo(401);
        replica.loginLink();
        assertThat(console.database().count("select count(*) from orders.operator_note"))
                .isOne();
    }

    @Test
    void while_the_database_of_a_session_is_down_a_new_link_uses_another(TestConsole console) throws Exception {
        var replica = start(TestConsole.TOKEN, console.database(), console.addDatabase("mails"));
        var ada = logIn(replica, replica.loginLink());

        console.database().stop();

        var refused = ada.get("");
        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.html().text()).contains("cannot reach its logins", "A new link");
        ada.logIn(local(replica).resolve("login?" + replica.loginLink().getRawQuery()));
        assertThat(ada.get(DOCUMENT).status()).isEqualTo(200);
    }

    @Test
    void on_outdated_tables_no_link_is_made_and_the_error_says_why(TestConsole console) throws Exception {
        console.database().execute("""
            drop table orders.operator_note;
            create or replace function orders.store_last_migration() returns int language sql as 'select 31'""");
        var replica = start(TestConsole.TOKEN, console.database());

        assertThatThrownBy(replica::loginLink)
                .isInstanceOfSatisfying(
                        Refusal.class, e -> assertThat(e.reason()).contains("has tables older than migration"));
    }

    @Test
    @Tag("faults")
    void a_repair_is_planned_started_and_audited_through_different_replicas(TestConsole console) throws Exception {
        var sent = RestoredShop.open(console);
        var one = operator(start(TestConsole.TOKEN, console.database()));
        var other = one.at(local(start(TestConsole.TOKEN, console.database())));
        await().until(() -> one.page("audit").text().contains("3 messages are missing."));

        assertThat(one.postJson(REPAIR, QUEUE + "}").text()).contains(RECEIPTS + " handles 3 messages again.");
        other.postJson(REPAIR, QUEUE + ", \"confirmed\": true}").ok();

        await().untilAsserted(() -> assertThat(sent).containsExactlyInAnyOrder("4738", "4739", "4740"));
        await().until(() -> !one.page("audit").text().contains("are missing"));
    }

    private StandaloneConsole start(String token, TestDatabase... databases) throws Exception {
        return start(token, Role.OPERATOR, databases);
    }

    private StandaloneConsole start(String token, Role role, TestDatabase... databases) throws Exception {
        var services = Services.builder(Duration.ofMinutes(2));
        for (var each : databases)
            services.database(each.url(), each.server().user(), each.server().password());
        var replica = StandaloneConsole.on(services.build())
                .port(0)
                .publicAddress(URI.create("http://ops.example.org/"))
                .token(token)
                .role(role)
                .shareLogins()
                .start();
        replicas.add(replica);
        return replica;
    }

    private static Visitor operator(StandaloneConsole replica) {
        return logIn(replica, replica.loginLink());
    }

    private static Visitor logIn(StandaloneConsole replica, URI link) {
        return new Visitor(local(replica)).logIn(local(replica).resolve("login?" + link.getRawQuery()));
    }

    private static URI local(StandaloneConsole replica) {
        return URI.create("http://127.0.0.1:" + replica.port() + "/");
    }

    /** Asks as a kubelet does, with the pod's address as the host. */
    private static String raw(int port, String path) throws Exception {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            var request = "GET " + path + " HTTP/1.1\r\nHost: 10.42.0.7:3000\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
