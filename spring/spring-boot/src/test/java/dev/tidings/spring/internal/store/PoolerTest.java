package dev.tidings.spring.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tidings.spring.Database;
import dev.tidings.spring.Harbour;
import dev.tidings.testkit.rabbit.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** An application with a DataSource that goes through PgBouncer. */
@Tag("faults")
class PoolerTest {

    private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @TempDir
    Path directory;

    @BeforeEach
    void clear() {
        database.run("drop schema if exists tidings cascade");
    }

    @Test
    void a_migration_through_a_pooler_leaves_its_session_unchanged() throws Exception {
        assumeTrue(Files.isExecutable(PROGRAM), "`apt-get install pgbouncer` brings " + PROGRAM);
        int port = FreePort.take();
        var url = through(port);
        var pooler = start(port, "transaction", 1);
        try {
            var pooled = new DriverManagerDataSource(url, "any", "");
            await().until(() -> answers(pooled));
            var usual = searchPath(pooled);
            var application = application().withPropertyValues("spring.datasource.url=" + url);

            application.run(context -> assertThat(context).hasNotFailed());
            assertThat(searchPath(pooled)).isEqualTo(usual);

            clear();
            application
                    .withPropertyValues("spring.flyway.url=" + database.url())
                    .run(context -> assertThat(context).hasNotFailed());
            application.run(context -> assertThat(context).hasNotFailed()); // nothing left to migrate
            assertThat(searchPath(pooled)).isEqualTo(usual);
        } finally {
            pooler.destroy();
            pooler.waitFor(2, TimeUnit.MINUTES);
        }
    }

    /** A client cannot detect the mode of a pooler. */
    @Test
    void a_pooler_in_springs_flyway_url_is_accepted() throws Exception {
        assumeTrue(Files.isExecutable(PROGRAM), "`apt-get install pgbouncer` brings " + PROGRAM);
        int port = FreePort.take();
        var pooler = start(port, "session", 20);
        try {
            await().until(() -> answers(new DriverManagerDataSource(through(port), "any", "")));

            application()
                    .withPropertyValues("spring.datasource.url=" + through(port), "spring.flyway.url=" + through(port))
                    .run(context -> assertThat(context).hasNotFailed());
        } finally {
            pooler.destroy();
            pooler.waitFor(2, TimeUnit.MINUTES);
        }
    }

    private static String through(int port) {
        return "jdbc:postgresql://127.0.0.1:" + port + database.url().replaceFirst(".*/", "/") + "?prepareThreshold=0";
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 4);
    }

    private static String searchPath(DataSource dataSource) {
        return JdbcClient.create(dataSource)
                .sql("show search_path")
                .query(String.class)
                .single();
    }

    private static boolean answers(DataSource dataSource) {
        try (var connection = dataSource.getConnection()) {
            return connection.isValid(5);
        } catch (SQLException notYet) {
            return false;
        }
    }

    /** @param sessions number of database sessions that the clients share */
    private Process start(int port, String mode, int sessions) throws IOException {
        var server = database.pool(1);
        var settings = Files.writeString(directory.resolve("pgbouncer.ini"), """
                [databases]
                * = host=127.0.0.1 port=%d user=%s password=%s
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = %s
                default_pool_size = %d
                ignore_startup_parameters = extra_float_digits
                """.formatted(
                        database.port(), server.getUsername(), server.getPassword(), port, mode, sessions));
        server.close();
        var words = new ArrayList<String>();
        // PgBouncer refuses to run as root; a user namespace gives it another user.
        if ("root".equals(System.getProperty("user.name"))) words.addAll(List.of("unshare", "-U"));
        words.addAll(List.of(PROGRAM.toString(), settings.toString()));
        return new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("pgbouncer.log").toFile())
                .start();
    }
}
