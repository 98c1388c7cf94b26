package dev.tidings.e2e.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Tidings;
import dev.tidings.e2e.repair.Operator;
import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.PrivatePostgres;
import dev.tidings.spring.Subscribe;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import tools.jackson.databind.JsonNode;

/** The job, the service, the autoscaler's query and the audit, each with the settings and the role of its manifest. */
@Tag("release-large")
@EnabledIf("hasPostgresql")
class DeploymentTest {

    private static final Pattern SQL = Pattern.compile("(?s)```sql\n(.*?)```");
    private static final List<String> shipped = new CopyOnWriteArrayList<>();

    private static volatile boolean isCarrierDown;
    private static PrivatePostgres server;

    @EventType("order.paid")
    record OrderPaid(String order) {}

    static class Shipping {
        @Subscribe(queue = "shipping")
        void on(OrderPaid paid) {
            if (isCarrierDown) throw new IllegalStateException("the carrier is down");
            shipped.add(paid.order());
        }
    }

    @EnableAutoConfiguration
    @Import(Shipping.class)
    static class Orders {}

    /** The embedded database lets nobody create roles. */
    static boolean hasPostgresql() {
        return PrivatePostgres.isInstalled(PrivatePostgres.POSTGRESQL_15);
    }

    @BeforeAll
    static void followTheManual(@TempDir Path directory) throws Exception {
        server = PrivatePostgres.start(PrivatePostgres.POSTGRESQL_15, directory);
        for (var role : List.of("shop_migrator", "shop_service", "shop_operator", "onlooker"))
            asOwner("create role " + role + " login");
        asOwner("grant shop_service to shop_operator");
        var rights = sqlOf("least-privileges.md");
        asOwner(rights.getFirst());
        asOwner(rights.getFirst()
                .replace("schema tidings", "schema tidings_broker")
                .replace("exists tidings", "exists tidings_broker"));
        for (int deployment = 0; deployment < 2; deployment++)
            for (var container : Manifests.containers("Job", "orders-migrate")) tool(container);
        asOwner(sqlOf("kubernetes.md").getFirst());
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @Test
    void a_service_without_instances_has_work_when_its_retry_is_due_and_none_afterwards() throws Exception {
        isCarrierDown = true;
        try (var service = start()) {
            assertProbesPass(service);
            service.getBean(Tidings.class).inTransaction(tx -> tx.publish(new OrderPaid("4711")));
            await().until(() ->
                    number(PrivatePostgres.USER, "select count(*) from tidings.unhandled where ended = 1") == 1);
            await().until(() -> number(
                            PrivatePostgres.USER,
                            "select count(*) from tidings.service_broker_note where key = 'location'")
                    == 1);
            await().until(() -> workDue() == 0);
        }
        isCarrierDown = false;
        assertThat(workDue()).isZero();

        asOwner("update tidings.unhandled set due_at = now()"); // the hour passes
        assertThat(workDue()).isOne();

        try (var service = start()) {
            await().until(() -> workDue() == 0);
            assertThat(shipped).containsExactly("4711");
            assertProbesPass(service);
        }
        assertThat(workDue()).isZero();
        assertThat(tool(Manifests.containers("CronJob", "tidings-audit").getFirst()))
                .containsPattern("shipping +stopped ");
        assertThatThrownBy(() -> number("onlooker", "delete from tidings.unhandled returning 1"))
                .hasMessageContaining("permission denied");
        assertThat(number("onlooker", sqlOf("kubernetes.md").getLast())).isZero();
    }

    private static void assertProbesPass(ConfigurableApplicationContext service) throws Exception {
        var origin = "http://127.0.0.1:" + service.getEnvironment().getProperty("local.server.port");
        try (var http = HttpClient.newHttpClient()) {
            for (var path : orders().findValuesAsString("path"))
                assertThat(http.send(
                                        HttpRequest.newBuilder(URI.create(origin + path))
                                                .build(),
                                        BodyHandlers.discarding())
                                .statusCode())
                        .as(path)
                        .isEqualTo(200);
        }
    }

    private static JsonNode orders() {
        return Manifests.containers("Deployment", "orders").getFirst();
    }

    private static ConfigurableApplicationContext start() {
        var environment = new StandardEnvironment();
        var name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment
                .getPropertySources()
                .replace(name, new SystemEnvironmentPropertySource(name, new HashMap<>(variables(orders()))));
        return new SpringApplicationBuilder(Orders.class)
                .environment(environment)
                .run(
                        "--server.port=0",
                        "--server.address=127.0.0.1",
                        "--spring.config.name=none",
                        "--spring.application.name=orders",
                        "--spring.flyway.enabled=false",
                        "--tidings.broker.type=postgres",
                        "--tidings.subscriptions.shipping.retry.initial=1h",
                        "--tidings.subscriptions.shipping.retry.max=2h");
    }

    /** Runs a container of the tool's image, and returns its output. It must succeed. */
    private static String tool(JsonNode container) throws Exception {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                Operator.tool().toString(),
                "dev.tidings.cli.Launcher"));
        container.path("args").forEach(each -> command.add(each.asString()));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("TIDINGS_"));
        builder.environment().putAll(variables(container));
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private static Map<String, String> variables(JsonNode container) {
        var variables = Manifests.variables(container);
        variables.replaceAll((name, value) -> value.startsWith("jdbc:") ? server.jdbcUrl() : value);
        return variables;
    }

    private static long workDue() throws SQLException {
        var role = URI.create(Manifests.of("Secret", "orders-autoscaler")
                        .at("/stringData/connection")
                        .asString())
                .getUserInfo();
        return number(
                role.replaceFirst(":.*", ""),
                Manifests.of("ScaledObject", "orders").findValue("query").asString());
    }

    private static long number(String role, String query) throws SQLException {
        try (var connection = DriverManager.getConnection(server.jdbcUrl(), role, "");
                var statement = connection.createStatement();
                var row = statement.executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }

    private static void asOwner(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(server.jdbcUrl(), PrivatePostgres.USER, "");
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static List<String> sqlOf(String page) throws Exception {
        return SQL.matcher(Files.readString(Checkout.file("docs", "operations", page)))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
