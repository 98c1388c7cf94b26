package dev.tidings.spring.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Publisher;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.spi.Broker;
import dev.tidings.spring.dev.Harbour.ShipSighted;
import dev.tidings.testkit.rabbit.FreePort;
import java.io.IOException;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@ExtendWith(OutputCaptureExtension.class)
class DevelopmentTest {

    private static final String STARTED = "one for development has started";
    private static final String NOWHERE = "jdbc:postgresql://127.0.0.1:1/nowhere";

    /** The build itself may run on Kubernetes. */
    private static final String NO_PLATFORM = "spring.main.cloud-platform=none";

    private static SpringApplicationBuilder application() {
        return new SpringApplicationBuilder(Harbour.class)
                .properties(NO_PLATFORM)
                .properties("spring.application.name=harbour", "tidings.subscriptions.[pilot.queue].retry.attempts=1");
    }

    @Test
    void the_starter_chooses_its_transport_and_the_database_keeps_its_rows() {
        var table = "kept_" + UUID.randomUUID().toString().replace('-', '_');
        try (var context = application().run()) {
            assertThat(context.getBean(Broker.class).system()).isEqualTo("postgresql");
            context.getBean(JdbcClient.class)
                    .sql("create table " + table + " ()")
                    .update();
        }
        try (var context = application().run()) {
            assertThat(context.getBean(JdbcClient.class)
                            .sql("drop table " + table)
                            .update())
                    .isZero();
        }
    }

    @Test
    void a_property_fixes_the_port_of_the_database() {
        int port = FreePort.take();

        try (var context = application().run("--spring.application.name=pier", "--tidings.dev.database-port=" + port)) {
            assertThat(context.getBean(JdbcConnectionDetails.class).getJdbcUrl())
                    .isEqualTo("jdbc:postgresql://127.0.0.1:" + port + "/tidings");
        }
    }

    @Test
    void a_taken_port_is_named() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var port = "tidings.dev.database-port=" + taken.getLocalPort();

            assertThat(catchThrowable(() -> application().run("--spring.application.name=quay", "--" + port)))
                    .hasStackTraceContaining(port)
                    .hasStackTraceContaining("choose another port");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "65536", "postgres"})
    void an_invalid_port_is_refused(String port) {
        assertThat(catchThrowable(() -> application().run("--tidings.dev.database-port=" + port)))
                .hasStackTraceContaining("tidings.dev.database-port is '" + port + "'");
    }

    @Test
    void the_console_shows_and_replays_a_dead_letter_after_its_login(CapturedOutput output) throws Exception {
        try (var context = application().run();
                var browser = HttpClient.newBuilder()
                        .cookieHandler(new CookieManager())
                        .followRedirects(HttpClient.Redirect.ALWAYS)
                        .build()) {
            var ship = UUID.randomUUID().toString();
            long letter = park(ship, context);
            var link = URI.create(first("Tidings console: (\\S+)", output.getOut()));
            var page = link.resolve("/failed/tidings/" + letter);
            assertThat(link.getHost()).isEqualTo("127.0.0.1");
            assertThat(get(browser, page)).doesNotContain(ship);

            get(browser, link);
            var shown = get(browser, page);
            assertThat(shown).contains("no berth for " + ship);
            var harbour = context.getBean(Harbour.class);
            harbour.isFull = false;
            post(browser, URI.create(page + "/replay"), field("token", shown) + "&" + field("version", shown));

            await().until(() -> harbour.isMoored);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.datasource.url=" + NOWHERE,
                "spring.datasource.url=",
                "spring.datasource.url=${UNSET_DATABASE}",
                "spring.datasource.uri=" + NOWHERE,
                "spring.datasource.hikari.jdbc-url=" + NOWHERE,
                "spring.datasource.username=shop",
                "spring.flyway.url=" + NOWHERE
            })
    void no_database_starts_in_place_of_one_that_a_property_names(String property, CapturedOutput output) {
        assertStartsNone(application().properties(property), property.split("=", 2)[0] + " is set", output);
    }

    @Test
    void a_variable_of_the_environment_counts_too(CapturedOutput output) {
        var variables = new SystemEnvironmentPropertySource(
                "test-systemEnvironment", Map.<String, Object>of("SPRING_DATASOURCE_URL", NOWHERE));

        assertStartsNone(
                application()
                        .initializers(context ->
                                context.getEnvironment().getPropertySources().addFirst(variables)),
                "spring.datasource.url is set",
                output);
    }

    @Test
    void no_database_starts_beside_an_own_data_source(CapturedOutput output) {
        assertStartsNone(
                application()
                        .initializers((GenericApplicationContext context) ->
                                context.registerBean("own", DataSource.class, () -> {
                                    var pool = new HikariDataSource();
                                    pool.setJdbcUrl(NOWHERE);
                                    return pool;
                                })),
                "the application has the bean own",
                output);
    }

    @ParameterizedTest
    @CsvSource({
        "spring.profiles.active=prod, the profile prod is active",
        "spring.profiles.default=production, the profile production is active",
        "spring.profiles.include=prod-eu, the profile prod-eu is active",
        "spring.main.cloud-platform=kubernetes, the application runs on KUBERNETES",
        "spring.main.cloud-platform=heroku, the application runs on HEROKU"
    })
    void no_database_starts_in_production(String property, String reason, CapturedOutput output) {
        assertStartsNone(application().properties(property), reason, output);
    }

    /** Boot's extracted layout and a shaded jar both have the application's classes in a plain jar. */
    @Test
    void no_database_starts_for_a_jar_in_the_directory_of_its_project(@TempDir Path directory, CapturedOutput output)
            throws Exception {
        var source = Files.writeString(
                directory.resolve("Packaged.java"),
                "package shipped; @org.springframework.boot.autoconfigure.EnableAutoConfiguration public class Packaged {}");
        var classes = directory.resolve("classes").toString();
        var jar = directory.resolve("application.jar");
        runTool("javac", "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes, source.toString());
        runTool("jar", "cf", jar.toString(), "-C", classes, ".");

        try (var loader =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, getClass().getClassLoader())) {
            assertStartsNone(
                    new SpringApplicationBuilder(
                                    new DefaultResourceLoader(loader), loader.loadClass("shipped.Packaged"))
                            .properties(NO_PLATFORM),
                    "the application runs from its archive",
                    output);
        }
    }

    private static void runTool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    @Test
    void a_database_that_is_named_too_late_fails_the_start() {
        var application = application()
                .initializers((GenericApplicationContext context) -> context.registerBean(
                        SmartInitializingSingleton.class,
                        () -> () -> TestPropertyValues.of("spring.datasource.url=" + NOWHERE)
                                .applyTo(context)));

        assertThat(catchThrowable(() -> application.run().close()))
                .hasMessageContaining("spring.datasource.url was set after");
    }

    @Test
    void a_second_instance_is_told_of_the_first() throws IOException {
        var directory = Files.createDirectories(Path.of("target/tidings-dev/applications/twice"));
        try (var first =
                FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            first.lock();

            assertThat(catchThrowable(() ->
                            application().run("--spring.application.name=twice").close()))
                    .hasMessageContaining("This application runs already");
        }
    }

    /** Docker Compose and {@code @ServiceConnection} define such a bean. */
    @Test
    void connection_details_win(CapturedOutput output) {
        var login = Servers.newDatabase();
        var details = new JdbcConnectionDetails() {
            @Override
            public String getJdbcUrl() {
                return login.url();
            }

            @Override
            public String getUsername() {
                return login.user();
            }

            @Override
            public String getPassword() {
                return login.password();
            }
        };

        try (var context = application()
                .initializers((GenericApplicationContext each) ->
                        each.registerBean("details", JdbcConnectionDetails.class, () -> details))
                .run()) {
            assertThat(context.getBean(JdbcClient.class)
                            .sql("select current_database()")
                            .query(String.class)
                            .single())
                    .startsWith("test_");
        }
        assertThat(output.getAll()).doesNotContain(STARTED, "Tidings console");
    }

    private static void assertStartsNone(SpringApplicationBuilder application, String reason, CapturedOutput output) {
        var unused = catchThrowable(
                () -> application.properties("tidings.enabled=false").run().close());

        assertThat(output.getAll())
                .contains("no database for development starts, because " + reason)
                .doesNotContain(STARTED);
    }

    private static long park(String ship, ConfigurableApplicationContext context) {
        var letters = context.getBean(Tidings.class).deadLetters();
        long before = letters.count(UnhandledFilter.ALL);
        context.getBean(TransactionOperations.class)
                .executeWithoutResult(status -> context.getBean(Publisher.class).publish(new ShipSighted(ship)));
        await().until(() -> letters.count(UnhandledFilter.ALL) > before);
        return context.getBean(JdbcClient.class)
                .sql("select max(id) from tidings.unhandled")
                .query(Long.class)
                .single();
    }

    private static String field(String name, String page) {
        return name + "=" + URLEncoder.encode(first("name=\"" + name + "\" value=\"([^\"]*)", page), UTF_8);
    }

    private static String first(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static String get(HttpClient browser, URI page) throws IOException, InterruptedException {
        return browser.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static void post(HttpClient browser, URI action, String form) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(action)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("Origin", "http://" + action.getAuthority())
                .POST(HttpRequest.BodyPublishers.ofString(form))
                .build();
        assertThat(browser.send(request, HttpResponse.BodyHandlers.ofString()).statusCode())
                .isEqualTo(200);
    }
}
