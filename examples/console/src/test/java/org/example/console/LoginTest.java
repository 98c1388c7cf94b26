package org.example.console;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.postgres.PostgresStore;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.example.provider.Provider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Two replicas of the console behind one address, with two services in a database each, and a real provider. */
class LoginTest {

    private static final String IN_BODY = "ada@customers.example";
    private static final List<AutoCloseable> parts = new ArrayList<>();

    private static EmbeddedDatabase server;
    private static Browser browser;
    private static String console;
    private static String provider;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        server = keep(EmbeddedDatabase.at(directory)
                .programs(Path.of("target", "postgresql"))
                .port(0)
                .start());
        for (var name : List.of("console", "orders", "mails"))
            sql("postgres").sql("create database " + name).update();
        for (var service : List.of("orders", "mails"))
            PostgresStore.of(database(service), service).migrate();
        park("receipts");
        var balancer = keep(new Balancer());
        console = balancer.address();
        provider = origin(keep(Provider.start(console)));
        for (int i = 0; i < 2; i++) balancer.add(origin(keep(replica())));
        browser = keep(new Browser());
    }

    private static ConfigurableApplicationContext replica() {
        return SpringApplication.run(
                ConsoleApplication.class,
                "--server.port=0",
                "--server.request.header.forwarded.strategy=web-server",
                "--OIDC_ISSUER=" + provider,
                "--OIDC_CLIENT_ID=console",
                "--OIDC_CLIENT_SECRET=secret",
                "--spring.datasource.url=" + url("console"),
                "--TIDINGS_DATABASE_URL=" + url("orders"),
                "--TIDINGS_DATABASE_URL_2=" + url("mails"));
    }

    @AfterAll
    static void stop() throws Exception {
        for (var part : parts.reversed()) part.close();
    }

    @BeforeEach
    void beAVisitor() {
        browser.forgetEverybody();
    }

    @Test
    void a_visitor_sees_only_the_providers_login_and_the_probe() throws Exception {
        browser.open(console + "tidings/failed");

        browser.find("#username");
        assertThat(browser.address()).startsWith(provider);
        try (var http = HttpClient.newHttpClient()) {
            assertThat(get(http, "tidings/health")).isEqualTo("200 {\"status\":\"UP\"}");
            assertThat(get(http, "tidings/api/v1/dead-letters"))
                    .doesNotStartWith("200")
                    .doesNotContain("receipts");
        }
    }

    @Test
    void a_person_without_a_group_sees_nothing_but_can_log_out() throws Exception {
        logIn("nora", "tidings/failed");

        assertThat(browser.textWith("You have no role of the console."))
                .contains("tidings-viewers", "Log out nora@example.org")
                .doesNotContain("receipts");
        browser.screenshot("no-group");
    }

    @Test
    void a_viewer_sees_the_services_of_both_databases_and_their_audit_but_no_body() throws Exception {
        logIn("vera", "");

        browser.textWith("orders");
        assertThat(browser.textWith("mails")).contains("vera@example.org", "viewer");
        browser.screenshot("viewer");
        browser.open(console + "tidings/audit");
        browser.textWith("archive");
        openTheDeadLetter();
        assertThat(browser.textWith("receipts")).doesNotContain(IN_BODY);
    }

    @Test
    void a_reader_sees_a_body_but_has_no_form() {
        logIn("rita", "");

        openTheDeadLetter();

        browser.textWith(IN_BODY);
        assertThat(browser.has("main form[method=post]")).isFalse();
    }

    @Test
    void an_operator_comes_to_the_wanted_page_and_the_log_of_actions_names_the_person() throws Exception {
        var id = park("reviews");
        logIn("olga", "tidings/failed/mails/" + id);

        browser.find("[data-opens=discard]").click();
        browser.find("#discard-form [name=why]").sendKeys("a test order");
        browser.find("#discard-form button.primary").click();
        browser.find("#notice");

        browser.open(console + "tidings/activity");
        assertThat(browser.textWith("a test order")).contains("olga@example.org");
        browser.screenshot("operator");
        assertThat(sql("mails")
                        .sql("select who from mails.operator_audit")
                        .query(String.class)
                        .list())
                .containsExactly("olga@example.org");
    }

    @Test
    void after_a_logout_the_provider_asks_again() {
        logIn("olga", "");

        browser.find("a[aria-label='Log out']").click();
        browser.find("form[action$='/logout'] button").click();

        browser.find("#username");
        browser.open(console + "tidings/");
        browser.find("#username");
        assertThat(browser.address()).startsWith(provider);
    }

    @Test
    void an_open_page_says_when_its_session_is_too_old() {
        logIn("vera", "");
        browser.textWith("mails");

        sql("console")
                .sql("update spring_session set creation_time = creation_time - 9 * 3600000")
                .update();

        browser.textWith("your session has ended");
    }

    /** Stores a dead letter, and returns its number. */
    private static long park(String queue) {
        return sql("mails").sql("""
            insert into mails.unhandled (queue, state, blocks, attempts, ended, first_failure, last_failure, reason, detail,
                                         exchange, routing_key, properties, body)
            values (?, 'DEAD', false, 1, 1, now(), now(), 'unreadable', 'no JSON', 'orders', 'order.placed', '{}', convert_to(?, 'UTF8'))
            returning id""").params(queue, IN_BODY).query(Long.class).single();
    }

    private static void logIn(String name, String page) {
        browser.open(console + page);
        browser.find("#username").sendKeys(name);
        browser.find("#password").sendKeys("secret");
        browser.find("button[type=submit]").click();
        browser.textWith(name + "@example.org");
    }

    private static void openTheDeadLetter() {
        browser.open(console + "tidings/failed/mails/1");
    }

    private static String get(HttpClient http, String path) throws Exception {
        var answer =
                http.send(HttpRequest.newBuilder(URI.create(console + path)).build(), BodyHandlers.ofString());
        return answer.statusCode() + " " + answer.body();
    }

    private static <T extends AutoCloseable> T keep(T part) {
        parts.add(part);
        return part;
    }

    private static String origin(ConfigurableApplicationContext application) {
        return "http://127.0.0.1:" + requireNonNull(application.getEnvironment().getProperty("local.server.port"));
    }

    private static String url(String database) {
        return "jdbc:postgresql://127.0.0.1:%s/%s?user=%s&password=%s"
                .formatted(server.port(), database, server.user(), server.password());
    }

    private static DataSource database(String name) {
        return new DriverManagerDataSource(url(name));
    }

    private static JdbcClient sql(String database) {
        return JdbcClient.create(database(database));
    }
}
