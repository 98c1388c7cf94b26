package dev.tidings.e2e.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * One application with JPA, Flyway, Actuator, tracing, Spring AMQP and the console on each supported version of Spring
 * Boot, with the dependencies that this version chooses. Its sources are in {@code src/test/resources/boot-versions}.
 */
@Tag("rabbitmq")
@Tag("release-versions")
class BootVersionsTest {

    private static final String WITNESS = "witness.queue";

    @TempDir
    static Path directory;

    private static EmbeddedDatabase server;
    private static RabbitNode node;

    @BeforeAll
    static void startTheServers() throws Exception {

        server = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        node = RabbitNode.shared();
        // One call for all vhosts, because each rabbitmqctl starts Erlang.
        var vhosts = Boot.SUPPORTED.stream()
                .map(boot -> "<<\"" + nameOf(boot) + "\">>")
                .toList();
        node.ctl("eval", """
                [{rabbit_vhost:add(V, <<"test">>),
                  rabbit_auth_backend_internal:set_permissions(<<"guest">>, V, <<".*">>, <<".*">>, <<".*">>, <<"test">>)}
                 || V <- %s].""".formatted(vhosts));
    }

    @AfterAll
    static void endTheDatabase() {
        if (server != null) server.close();
    }

    @Test
    @Tag("sample")
    void the_application_works_on_the_oldest_version() throws Exception {
        theApplicationWorksOn(Boot.V3_5);
    }

    static Stream<Boot> others() {
        return Boot.SUPPORTED.stream().filter(boot -> !boot.equals(Boot.V3_5));
    }

    @ParameterizedTest
    @MethodSource("others")
    void a_rollback_publishes_nothing_and_a_duplicate_takes_effect_once(Boot boot) throws Exception {
        theApplicationWorksOn(boot);
    }

    /** One test for all steps, because the start of the application takes most of the time. */
    private static void theApplicationWorksOn(Boot boot) throws Exception {
        var name = nameOf(boot);
        var url = server.jdbcUrl().replaceFirst("/[^/]+$", "/" + name);
        database(server.jdbcUrl()).sql("create database " + name).update();
        var database = database(url);
        database.sql("create schema tidings").update(); // as after a first start: now the role's default schema
        var factory = new ConnectionFactory();
        factory.setUri(node.uri() + "/" + name);

        var projects = new UserProjects(List.of(boot));
        try (var application = start(projects, boot, name, url);
                var connection = factory.newConnection()) {
            application.awaitStart();
            assertThat(projects.directoryOf(boot).resolve("class-path.txt"))
                    .content()
                    .doesNotContain("kafka-clients");
            for (var queue : List.of("shipping.queue", "sending.queue", "tracking.queue", "scale.queue"))
                await().ignoreExceptions()
                        .until(() -> connection.createChannel().consumerCount(queue) > 0);
            var channel = connection.createChannel();
            channel.queueDeclare(WITNESS, false, true, false, null);
            channel.queueBind(WITNESS, "order.events", "#");

            aFailedCommitHasTheExceptionOfSpring(application);
            onlyTheCommittedOrderLeaves(application, database, channel);
            aDuplicateTakesEffectOnce(database, channel);
            healthAndMetricsShowTidings(application);
            theConsoleSeesTheBrokerAndItsFormPassesSpringSecurity(application);
            moreHandlersThanConnectionsKeepTenantAndTrace(application, database);
            assertThat(application.post("/weights", "request").body()).isEqualTo("500");
            await().until(() -> application.log().contains("Counted in main")); // a broadcast of a recurring message
            theMigrationsOfTheApplicationRanFirstInTheirOwnSchema(database);
            assertThat(application.log())
                    .contains("v" + boot.version(), "The database refuses the login", "In a test: [Sent[number=-1]]")
                    .containsSubsequence("user or password refused", "With connection details: Connected");
        }
    }

    @Test
    void with_old_annotations_of_jackson_the_start_names_the_dependency_to_add() throws Exception {
        var projects = new UserProjects(List.of(Boot.OLD_ANNOTATIONS));
        try (var application = start(projects, Boot.OLD_ANNOTATIONS, "/", server.jdbcUrl())) {
            application.awaitEnd();

            assertThat(application.log())
                    .contains("APPLICATION FAILED TO START", "Add com.fasterxml.jackson.core:jackson-annotations:2.21");
        }
    }

    private static void aFailedCommitHasTheExceptionOfSpring(RunningApplication application) throws Exception {
        var withoutMessage =
                application.post("/orders/failed-commit/false", "plain").body();

        assertThat(application.post("/orders/failed-commit/true", "publishing").body())
                .endsWith("Exception")
                .isEqualTo(withoutMessage);
    }

    private static void onlyTheCommittedOrderLeaves(
            RunningApplication application, JdbcClient database, Channel channel) throws Exception {
        assertThat(application.post("/orders/unicorn", "first").statusCode()).isEqualTo(500);
        var response = application.post("/orders/book", "second");

        assertThat(response.headers().firstValue("X-Correlation-Id")).hasValue("second");
        await().until(() -> !texts(database, "select item from shipment").isEmpty()
                && texts(database, "select id from tidings.outbox").isEmpty());
        assertThat(channel.messageCount(WITNESS)).isEqualTo(1);
        assertThat(texts(database, "select item from placed_order")).containsExactly("book");
    }

    /** The copy has a header that is too deep for the client, so it also tests Tidings' guard with that client. */
    private static void aDuplicateTakesEffectOnce(JdbcClient database, Channel channel) throws Exception {
        var original = await().until(() -> channel.basicGet(WITNESS, true), Objects::nonNull);
        Map<String, Object> headers = Map.of("end", "here");
        for (int i = 0; i < 40; i++) headers = Map.of("inner", headers);

        channel.basicPublish(
                "",
                "shipping.queue",
                original.getProps().builder().headers(headers).build(),
                original.getBody());
        channel.basicPublish("", "shipping.queue", null, "no event".getBytes(UTF_8));

        // The queue has one handler, so the copy is done when the message after it is parked.
        await().until(() -> !texts(database, "select 1 from tidings.unhandled").isEmpty());
        assertThat(texts(database, "select item || ' ' || correlation from shipment"))
                .containsExactly("book second");
    }

    private static void healthAndMetricsShowTidings(RunningApplication application) throws Exception {
        var health = await().until(
                        () -> application.get("/actuator/health"),
                        whole -> whole.at("/components/tidings/details").has("deadLetters"));

        assertThat(health.at("/status").asString()).isEqualTo("ATTENTION");
        assertThat(health.at("/components/tidings/details/broker").asString()).startsWith("RabbitMQ");
        await().until(() -> application
                        .get("/actuator/metrics/tidings.inbox.duplicates")
                        .at("/measurements/0/value")
                        .asDouble(0)
                == 1);
    }

    private static void theConsoleSeesTheBrokerAndItsFormPassesSpringSecurity(RunningApplication application)
            throws Exception {
        await().untilAsserted(() ->
                assertThat(application.console("api/v1/doctor", null).body()).contains("RabbitMQ", "shipping.queue"));
        var page = application.console("activity/new?service=tidings&verb=discard&all=true", null);
        var form = Pattern.compile("type=\"hidden\" name=\"(.*?)\" value=\"(.*?)\"")
                .matcher(page.body())
                .results()
                .map(field -> field.group(1) + "=" + field.group(2))
                .collect(Collectors.joining("&"));

        assertThat(form).contains("_csrf=");
        assertThat(application.console("activity/new", form).statusCode()).isEqualTo(303);
    }

    /** Before Spring Boot 4.1, each handler takes a connection at its start. */
    static void moreHandlersThanConnectionsKeepTenantAndTrace(RunningApplication application, JdbcClient database)
            throws Exception {
        application.post("/parcels", "third");

        await().until(() -> texts(database, "select distinct number from tracking where number >= 0")
                        .size()
                == 100);
        assertThat(texts(database, "select tenant || ' ' || trace from tracking where number >= 0"))
                .hasSize(100)
                .containsOnly("acme " + RunningApplication.TRACE);
    }

    private static void theMigrationsOfTheApplicationRanFirstInTheirOwnSchema(JdbcClient database) {
        assertThat(texts(database, "select had_outbox::text from public.at_migration"))
                .containsExactly("false");
        assertThat(texts(database, "select version from tidings.tidings_schema_history"))
                .isEqualTo(texts(database, "select tidings.store_last_migration()::text"));
    }

    private static RunningApplication start(UserProjects projects, Boot boot, String vhost, String url)
            throws Exception {
        return new RunningApplication(
                projects.directoryOf(boot),
                projects.build(boot),
                Map.of(
                        "spring.rabbitmq.host",
                        "127.0.0.1",
                        "spring.rabbitmq.port",
                        node.port(),
                        "spring.rabbitmq.virtual-host",
                        vhost,
                        "spring.datasource.url",
                        url,
                        "spring.datasource.username",
                        server.user(),
                        "spring.datasource.password",
                        server.password()));
    }

    /** Returns the name of its database and vhost. */
    private static String nameOf(Boot boot) {
        return "boot_" + boot.name().replace('.', '_');
    }

    private static JdbcClient database(String url) {
        return JdbcClient.create(new DriverManagerDataSource(url, server.user(), server.password()));
    }

    static List<String> texts(JdbcClient database, String query) {
        return database.sql(query).query((row, number) -> row.getString(1)).list();
    }
}
