package dev.tidings.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tidings.operations.Service;
import dev.tidings.operations.services.Answers;
import dev.tidings.operations.services.Outage;
import dev.tidings.operations.services.OutageException;
import dev.tidings.operations.services.Services;
import dev.tidings.postgres.Migrations;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** It is in this module because it shares the console's PostgreSQL. */
@ExtendWith(TestConsole.Extension.class)
class ServicesTest {

    private static final Path PGBOUNCER = Path.of("/usr/sbin/pgbouncer");

    @Test
    void databases_with_the_same_schema_stay_apart_also_while_one_is_down(TestConsole console) {
        var first = console.database();
        var second = console.addDatabase("orders");
        var services = console.context().services();
        assertThat(databasesOf(services).answers())
                .allMatch(answer -> answer.service().name().equals(answer.value() + ".orders"))
                .hasSize(2);
        assertThat(services.named("orders")).isEmpty();

        second.stop();

        for (int i = 0; i < 2; i++) {
            var answers = databasesOf(services);
            assertThat(answers.values()).containsExactly(first.name());
            assertThat(answers.outages()).extracting(Outage::about).containsExactly("database " + second.name());
        }
        assertThat(services.names()).containsExactly(first.name() + ".orders", second.name() + ".orders");
        assertThatThrownBy(() -> services.named("unknown")).isInstanceOf(OutageException.class);

        second.resume();
        await().until(() -> databasesOf(services).values().size() == 2);
    }

    @Test
    void a_new_schema_appears_and_old_tables_are_an_outage_with_a_remedy(TestConsole console) {
        var services = console.context().services();
        assertThat(services.all().values()).extracting(Service::name).containsExactly("orders");

        console.database().execute(Migrations.script("payments"));
        console.database()
                .execute(
                        "create or replace function orders.store_last_migration() returns int language sql as 'select 18'");

        assertThat(services.named("payments")).isPresent();
        assertThat(services.all().values()).extracting(Service::name).containsExactly("payments");
        assertThat(services.all().outages()).singleElement().satisfies(outage -> {
            assertThat(outage.about()).isEqualTo("service orders");
            assertThat(outage.remedy()).contains("schema --schema orders --after 18");
        });
    }

    @Test
    void a_third_borrower_waits_for_a_bounded_time(TestConsole console) throws SQLException {
        var pool = console.database().dataSource();
        try (var services =
                Services.builder(Duration.ofMillis(50)).database("shop", pool).build()) {
            var source = services.databases().getFirst().source();
            try (var first = source.getConnection();
                    var second = source.getConnection()) {
                assertThat(first).isNotSameAs(second);
                assertThatThrownBy(source::getConnection).hasMessageContaining("both connections were busy");
            }
            source.getConnection().close();
        }
    }

    /** An interrupt would close the socket, and leave the statement on the server. */
    @Test
    void a_question_that_misses_its_deadline_is_not_interrupted(TestConsole console) {
        var pool = console.database().dataSource();
        var isLate = new Semaphore(0);
        var hasBegun = new AtomicBoolean();
        var wasInterrupted = new CompletableFuture<Boolean>();
        try (var services =
                Services.builder(Duration.ofMillis(100)).database("shop", pool).build()) {
            await().until(() -> {
                services.ask(service -> {
                    hasBegun.set(true);
                    isLate.acquireUninterruptibly();
                    isLate.release();
                    return wasInterrupted.complete(Thread.currentThread().isInterrupted());
                });
                return hasBegun.get();
            });
            isLate.release();

            assertThat(wasInterrupted.join()).isFalse();
        }
    }

    @Test
    void closing_ends_the_sessions_also_one_that_is_in_use(TestConsole console) throws SQLException {
        var services = console.context().services();
        var source = services.databases().getFirst().source();
        try (var inUse = source.getConnection()) {
            source.getConnection().close();
            services.close();
            assertThat(inUse.isClosed()).isFalse();
        }

        await().until(() -> console.database()
                        .count("select count(*) from pg_stat_activity"
                                + " where datname = current_database() and application_name = 'tidings'")
                == 0);
        assertThatThrownBy(source::getConnection).hasMessageContaining("closed");
    }

    @Test
    @Tag("faults")
    void a_slow_statement_ends_on_the_server_also_behind_pgbouncer(TestConsole console, @TempDir Path directory)
            throws Exception {
        assumeTrue(Files.isExecutable(PGBOUNCER), "`apt-get install pgbouncer` brings " + PGBOUNCER);
        var database = console.database();
        int port = FreePort.take();
        var pooler = pooler(database, port, directory);
        var url = "jdbc:postgresql://127.0.0.1:" + port + "/" + database.name();
        try (var services =
                Services.builder(Duration.ofSeconds(1)).database(url, "any", "").build()) {
            var source = services.databases().getFirst().source();
            await().ignoreExceptions().until(() -> ask(source, "select 1").equals("1"));

            assertThatThrownBy(() -> ask(source, "select pg_sleep(100000)")).isInstanceOf(SQLException.class);

            await().until(() ->
                    database.count("select count(*) from pg_stat_activity where wait_event = 'PgSleep'") == 0);
            await().ignoreExceptions()
                    .until(() -> ask(source, "show statement_timeout").equals("0"));
        } finally {
            pooler.destroy();
            pooler.waitFor();
        }
    }

    private static Answers<String> databasesOf(Services services) {
        return services.ask(service -> service.query("select current_database()", row -> row.getString(1))
                .getFirst());
    }

    private static String ask(DataSource source, String query) throws SQLException {
        return new Service("orders", source, "orders")
                .query(query, row -> row.getString(1))
                .getFirst();
    }

    private static Process pooler(TestDatabase database, int port, Path directory) throws Exception {
        var server = database.server();
        var settings = Files.writeString(directory.resolve("pgbouncer.ini"), """
            [databases]
            * = host=127.0.0.1 port=%d user=%s password=%s
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = any
            pool_mode = transaction
            default_pool_size = 1
            ignore_startup_parameters = extra_float_digits
            """.formatted(
                        server.port(), server.user(), server.password(), port));
        var words = new ArrayList<String>();
        // PgBouncer refuses to run as root; a user namespace gives it another user.
        if ("root".equals(System.getProperty("user.name"))) words.addAll(List.of("unshare", "-U"));
        words.addAll(List.of(PGBOUNCER.toString(), settings.toString()));
        return new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("pgbouncer.log").toFile())
                .start();
    }
}
