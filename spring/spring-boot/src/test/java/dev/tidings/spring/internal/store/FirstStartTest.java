package dev.tidings.spring.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.spring.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** The start on a schema without tables, beside other instances and after earlier ones. */
@Tag("release-large")
class FirstStartTest {

    @RegisterExtension
    static final Database database = new Database();

    @BeforeEach
    void clear() {
        database.run("drop schema if exists tidings cascade; create schema tidings");
    }

    @Test
    void another_instance_creates_the_tables_if_the_first_freezes() {
        var frozen = overtakenAt("create table inbox");

        assertThat(frozen.state()).isEqualTo(Future.State.FAILED);
        assertReady();
    }

    /** Before it looks for dropped tables, takes its turn, or creates the history. */
    @ParameterizedTest
    @ValueSource(strings = {"outbox_claim", "pg_advisory_xact_lock", "CREATE TABLE"})
    void an_instance_starts_if_another_overtakes_it(String sql) throws Exception {
        overtakenAt(sql).get();

        assertReady();
    }

    @Test
    void a_function_of_the_application_is_no_sign_of_dropped_tables() {
        database.run("create function tidings.outbox_claim(int) returns int language sql as 'select 1'");

        start(database.another());

        assertReady();
    }

    @Test
    void tables_of_an_unknown_version_do_not_count_as_dropped() {
        start(database.another());
        database.run("drop function tidings.store_last_migration, tidings.store_version");

        assertThat(DroppedTables.in(database.another(), "tidings")).isFalse();
    }

    @Test
    void a_separate_flyway_accepts_the_history() {
        start(database.another());

        assertThat(flyway().load().migrate().migrationsExecuted).isZero();
    }

    @Test
    void the_history_of_a_failed_first_start_is_no_obstacle() {
        flyway().baselineVersion("0").load().baseline();

        start(database.another());

        assertReady();
        assertThat(flyway().load().migrate().migrationsExecuted).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "function tidings.outbox_claim, tidings.store_last_migration, tidings.store_version",
                "table tidings.tidings_schema_history"
            })
    void dropped_tables_are_not_created_again(String alsoDropped) {
        start(database.another());
        database.run("drop table tidings." + String.join(", tidings.", StoreInspection.tables()) + " cascade");
        database.run("drop " + alsoDropped);

        start(database.another());

        assertThat(StoreInspection.of(database.another(), "tidings").missingTables())
                .isEqualTo(StoreInspection.tables());
    }

    /** Stops a start before the given SQL until a second one has ended. Returns the result of the first. */
    private static FutureTask<Boolean> overtakenAt(String sql) {
        var gate = new Semaphore(0);
        var stopping = new DelegatingDataSource(database.another()) {
            @Override
            public Connection getConnection() throws SQLException {
                return (Connection) stoppingAt(sql, gate, super.getConnection());
            }
        };
        var first = new FutureTask<>(() -> start(stopping), true);
        Thread.ofPlatform().start(first);
        try {
            await().until(gate::hasQueuedThreads);
            start(database.another());
        } finally {
            gate.release(1_000);
            await().until(first::isDone);
        }
        return first;
    }

    private static Object stoppingAt(String sql, Semaphore gate, Object target) {
        var proxy = new ProxyFactory(target);
        proxy.addAdvice((MethodInterceptor) call -> {
            if (Arrays.toString(call.getArguments()).contains(sql)) gate.acquire();
            var result = call.proceed();
            return result instanceof Statement ? stoppingAt(sql, gate, result) : result;
        });
        return proxy.getProxy();
    }

    private static void start(DataSource dataSource) {
        new FlywayMigration().migrate(dataSource, "tidings");
    }

    private static void assertReady() {
        PostgresStore.of(database.another()).verify();
    }

    private static FluentConfiguration flyway() {
        return Flyway.configure()
                .dataSource(database.another())
                .locations("classpath:" + Migrations.LOCATION)
                .defaultSchema("tidings")
                .table(FlywayMigration.HISTORY);
    }
}
