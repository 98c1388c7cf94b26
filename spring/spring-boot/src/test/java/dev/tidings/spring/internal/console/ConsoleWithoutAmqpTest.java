package dev.tidings.spring.internal.console;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.Console;
import dev.tidings.console.web.Request;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.User;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Topology;
import dev.tidings.spring.Database;
import dev.tidings.spring.TidingsAutoConfiguration;
import java.io.File;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.jdbc.support.JdbcTransactionManager;

@Tag("faults")
class ConsoleWithoutAmqpTest {

    @RegisterExtension
    static final Database database = new Database();

    /** A FilteredClassLoader would not do, because its parent links the classes. */
    @Test
    void the_console_shows_queues_in_postgresql_without_the_clients_of_other_brokers() throws Exception {
        var path = new ArrayList<URL>();
        for (var entry : System.getProperty("java.class.path").split(File.pathSeparator, -1))
            if (!entry.matches(
                    ".*(amqp-client|kafka-clients|spring-(rabbit|amqp)|tidings-(kafka|rabbitmq)|(kafka|rabbitmq).target).*"))
                path.add(Path.of(entry).toUri().toURL());
        var source = database.another();
        PostgresStore.of(source, "tidings").migrate();
        var thread = Thread.currentThread();
        var own = thread.getContextClassLoader();
        try (var loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThat(loader.getResource("com/rabbitmq/client/Connection.class"))
                    .isNull();
            thread.setContextClassLoader(loader);
            loader.loadClass(Application.class.getName())
                    .getMethod("run", DataSource.class)
                    .invoke(null, source);
        } finally {
            thread.setContextClassLoader(own);
        }
    }

    public static final class Application {

        private Application() {}

        public static void run(DataSource source) {
            new WebApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                    .withPropertyValues(
                            "spring.application.name=harbour",
                            "tidings.broker.type=postgres",
                            "tidings.console.enabled=true")
                    .withBean(DataSource.class, () -> source)
                    .withBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(source))
                    .run(context -> {
                        context.getBean(Broker.class)
                                .declare(Topology.empty().queue("forgotten"))
                                .toCompletableFuture()
                                .join();
                        var console = requireNonNull(
                                context.getBean(ConsoleLifecycle.class).console());
                        await().untilAsserted(() -> assertThat(page(console, ""))
                                .contains("tidings_broker.drop_queue")
                                .doesNotContain("--management", "TIDINGS_BROKER_URI"));
                        assertThat(page(console, "flow")).contains("Other queues", "forgotten");
                        for (var path : List.of("trends", "failed", "sagas", "events", "activity", "flow/leftovers"))
                            assertThat(answer(console, path).status()).as(path).isEqualTo(200);
                    });
        }

        static String page(Console console, String path) {
            return new String(answer(console, path).body(), StandardCharsets.UTF_8);
        }

        private static Response answer(Console console, String path) {
            var user = new User("ada", Role.OPERATOR, "secret");
            var request = new Request("GET", path, "", Map.of(), InputStream.nullInputStream(), user, Map.of());
            return console.answer(request);
        }
    }
}
