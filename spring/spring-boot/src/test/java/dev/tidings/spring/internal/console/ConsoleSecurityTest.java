package dev.tidings.spring.internal.console;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.postgres.PostgresStore;
import dev.tidings.spring.Database;
import dev.tidings.spring.Harbour;
import dev.tidings.testkit.rabbit.FreePort;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The console inside applications with Spring Security: one with Boot's defaults, and one without sessions. */
@Tag("faults")
@ExtendWith(OutputCaptureExtension.class)
class ConsoleSecurityTest {

    @RegisterExtension
    static final Database database = new Database();

    private static final List<ConfigurableApplicationContext> applications = new ArrayList<>();
    private static final int NO_BROKER = FreePort.take();

    private static URI defaults;
    private static URI stateless;
    private static URI otherInstance;

    @BeforeAll
    static void start() {
        for (var schema : List.of("tidings", "neighbour"))
            PostgresStore.of(database.another(), schema).migrate();
        defaults = start(
                        Quay.class,
                        "--server.servlet.context-path=/quay",
                        "--server.forward-headers-strategy=framework")
                .resolve("/quay/tidings/");
        String[] own = {"--tidings.console.path=/admin/messages/", "--tidings.console.operator-role=CAPTAIN"};
        stateless = start(StatelessQuay.class, own).resolve("/admin/messages/");
        otherInstance = start(StatelessQuay.class, own).resolve("/admin/messages/");
    }

    @AfterAll
    static void stop() {
        applications.forEach(ConfigurableApplicationContext::close);
    }

    @Test
    void the_log_names_the_address(CapturedOutput output) {
        assertThat(output).contains("the console is at " + defaults, "the console is at " + stateless);
    }

    @Test
    void the_application_stays_closed_and_its_login_guards_the_console() throws Exception {
        for (var address : List.of("../berths", "", "api/v1/audit")) {
            var answer = new WebUser().get(defaults.resolve(address));

            assertThat(answer.statusCode()).isEqualTo(302);
            assertThat(location(answer)).endsWith("/quay/login");
        }
        assertThat(WebUser.basic("PASSENGER").get(defaults.resolve("../berths")).body())
                .isEqualTo("free");
    }

    @Test
    void the_probe_needs_no_login_and_opens_no_session() throws Exception {
        for (var console : List.of(defaults, stateless)) {
            var answer = new WebUser().get(console.resolve("health"));

            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.body()).isEqualTo("{\"status\":\"UP\"}");
            assertThat(answer.headers().allValues("Set-Cookie")).isEmpty();
            assertThat(new WebUser().get(console.resolve("health/more")).statusCode())
                    .isIn(302, 401);
        }
    }

    @Test
    void a_form_passes_the_csrf_filter_with_all_its_letters() throws Exception {
        var operator = new WebUser();
        var login = operator.form(defaults.resolve("../login"), "/login");
        login.putAll(Map.of("username", "TIDINGS_OPERATOR", "password", "TIDINGS_OPERATOR"));
        operator.post(defaults.resolve("../login"), login);

        discard(operator, defaults, defaults, "größer & 100% + ☃");

        assertThat(database.text(
                        "select who || ' ' || what from tidings.operator_audit where why = 'größer & 100% + ☃'"))
                .isEqualTo("TIDINGS_OPERATOR dlq discard");
    }

    @Test
    @Tag("release-large")
    void an_instance_without_sessions_accepts_the_forms_of_another() throws Exception {
        var captain = WebUser.basic("CAPTAIN");

        discard(captain, stateless, otherInstance, "across");

        assertThat(database.text("select who || ' ' || what from tidings.operator_audit where why = 'across'"))
                .isEqualTo("CAPTAIN dlq discard");
        assertThat(WebUser.basic("CAPTAIN")
                        .get(stateless.resolve("activity"))
                        .headers()
                        .allValues("Set-Cookie"))
                .singleElement()
                .asString()
                .contains("tidings-forms=", "HttpOnly");
    }

    @Test
    void without_the_applications_csrf_filter_the_console_still_refuses_foreign_forms() throws Exception {
        var captain = WebUser.basic("CAPTAIN");
        var form = captain.form(choice(stateless, "any.queue"), "activity/new");
        var action = stateless.resolve("activity/new");

        assertThat(WebUser.basic("CAPTAIN").post(action, form).body()).contains("token");
        assertThat(captain.with("Origin", "https://elsewhere.example")
                        .post(action, form)
                        .body())
                .contains("another site");
    }

    @Test
    void a_script_needs_only_its_login_where_the_csrf_filter_leaves_it_alone() throws Exception {
        var count = "{\"service\": \"tidings\", \"verb\": \"replay\", \"queue\": \"any.queue\"}";

        var answer = WebUser.basic("CAPTAIN").post(stateless.resolve("api/v1/jobs"), "application/json", count);

        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 201);
    }

    @Test
    void an_open_application_serves_nothing_and_says_what_to_do() throws Exception {
        for (var address : List.of("", "activity", "api/v1/audit")) {
            var answer = new WebUser().get(stateless.resolve(address));

            assertThat(answer.statusCode()).isEqualTo(401);
            assertThat(answer.body()).contains("spring-boot-starter-security", "/admin/messages/**");
        }
    }

    @Test
    void the_applications_roles_decide() throws Exception {
        var passenger = WebUser.basic("PASSENGER").get(defaults.resolve("activity"));
        assertThat(passenger.statusCode()).isEqualTo(403);
        assertThat(passenger.body()).contains("TIDINGS_VIEWER, TIDINGS_READER or TIDINGS_OPERATOR");

        for (var role : List.of("TIDINGS_VIEWER", "TIDINGS_READER")) {
            assertThat(status(role, defaults.resolve("activity"))).isEqualTo(200);
            assertThat(status(role, choice(defaults, "any.queue"))).isEqualTo(403);
        }
        assertThat(status("TIDINGS_OPERATOR", stateless.resolve("activity")))
                .as("a role that the property has replaced")
                .isEqualTo(403);
    }

    @Test
    @Tag("release-large")
    void it_works_behind_a_proxy_with_a_prefix() throws Exception {
        var operator = WebUser.basic("TIDINGS_OPERATOR");
        var form = operator.form(choice(defaults, "any.queue"), "activity/new");
        operator.with("X-Forwarded-Prefix", "/a/b")
                .with("X-Forwarded-Host", "ops.example:8080")
                .with("Origin", "http://ops.example:8080");

        assertThat(location(operator.get(defaults.resolve("../tidings?x=1")))).isEqualTo("tidings/?x=1");
        assertThat(operator.get(defaults.resolve("activity")).statusCode()).isEqualTo(200);
        assertThat(location(operator.post(defaults.resolve("activity/new"), form)))
                .startsWith("../activity/tidings/");
    }

    @Test
    @Tag("release-large")
    void it_shows_the_applications_own_schema_and_broker() throws Exception {
        var viewer = WebUser.basic("TIDINGS_VIEWER");

        await().untilAsserted(() -> assertThat(
                        viewer.get(defaults.resolve("api/v1/doctor")).body())
                .contains("127.0.0.1:" + NO_BROKER, "nothing answers")
                .doesNotContain("hush"));
        assertThat(status("TIDINGS_VIEWER", defaults.resolve("activity?service=neighbour")))
                .isEqualTo(404);
        assertThat(Logger.getLogger("org.postgresql").getLevel())
                .as("the application's log of the driver")
                .isNotEqualTo(Level.OFF);
    }

    /** Discards a new dead letter. Reads each form from one address, and sends it to the other. */
    private static void discard(WebUser user, URI reading, URI sending, String why) throws Exception {
        var queue = UUID.randomUUID() + ".queue";
        database.addDeadLetter(queue);
        var count = user.form(choice(reading, queue), "activity/new");
        var counted = user.post(sending.resolve("activity/new?verb=replay"), count); // the form's verb wins
        assertThat(counted.statusCode()).as(counted.body()).isEqualTo(303);
        var job = location(counted).replaceFirst("^\\.\\./", "");

        var start = new HashMap<>(user.form(reading.resolve(job), "/start"));
        start.put("why", why);
        assertThat(user.post(sending.resolve(job + "/start"), start).statusCode())
                .isEqualTo(303);
        await().until(() -> database.deadLetters() == 0);
    }

    private static URI choice(URI console, String queue) {
        return console.resolve("activity/new?service=tidings&verb=discard&queue=" + queue);
    }

    private static int status(String user, URI address) throws Exception {
        return WebUser.basic(user).get(address).statusCode();
    }

    private static String location(HttpResponse<String> answer) {
        return answer.headers().firstValue("Location").orElse(answer.statusCode() + " " + answer.body());
    }

    private static URI start(Class<?> application, String... properties) {
        var arguments = new ArrayList<>(List.of(
                "--server.port=0",
                "--server.address=127.0.0.1",
                "--server.shutdown=immediate",
                "--spring.application.name=quay",
                "--spring.autoconfigure.exclude=org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration,"
                        + "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
                "--spring.data.jpa.repositories.enabled=false",
                "--tidings.broker.uri=amqp://sailor:hush@127.0.0.1:" + NO_BROKER,
                "--tidings.start-timeout=0s",
                "--tidings.store.migrate=false",
                "--tidings.console.enabled=true"));
        arguments.addAll(List.of(properties));
        var context = new SpringApplicationBuilder(application).run(arguments.toArray(String[]::new));
        applications.add(context);
        return URI.create(
                "http://127.0.0.1:" + requireNonNull(context.getEnvironment().getProperty("local.server.port")));
    }

    /** Each user has the role and the password of the own name. */
    @AutoConfigurationPackage(basePackageClasses = Harbour.class)
    @EnableAutoConfiguration
    @RestController
    static class Quay {

        @Bean
        DataSource pool() {
            return database.pool(5);
        }

        @Bean
        UserDetailsService users() {
            return name -> User.withUsername(name)
                    .password("{noop}" + name)
                    .roles(name)
                    .build();
        }

        @GetMapping("/berths")
        String berths() {
            return "free";
        }
    }

    static class StatelessQuay extends Quay {

        @Bean
        SecurityFilterChain open(HttpSecurity http) {
            return http.sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                    .csrf(csrf -> csrf.disable())
                    .httpBasic(Customizer.withDefaults())
                    .build();
        }
    }
}
