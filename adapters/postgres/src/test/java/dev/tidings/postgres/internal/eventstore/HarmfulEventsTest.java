package dev.tidings.postgres.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.StoreException;
import dev.tidings.Tidings;
import dev.tidings.eventstore.StreamId;
import dev.tidings.fixtures.PrivatePostgres;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.ProjectionLog.Shard;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.ThreeMoves;
import dev.tidings.testkit.internal.process.Watchdog;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Events that could block a projection, with the real driver and server (H47). */
@Tag("faults")
class HarmfulEventsTest extends ThreeMoves {

    /** An append refuses so much data, but an import with SQL does not. */
    private static final String ENLARGE_PIANO =
            "update {schema}.event set data = data || repeat(' ', 80000000) where stream_id = 'piano'";

    /** Moves the data out of its row, and destroys it there. */
    private static final String DAMAGE_PIANO = """
        update tidings.event set data = data || repeat(' ', 900000) where stream_id = 'piano';
        create extension pg_surgery;
        do $$ begin
            execute (select format('select heap_force_kill(%1$L, array(select ctid from %1$s))', reltoastrelid::regclass)
                       from pg_class where oid = 'tidings.event'::regclass);
        end $$""";

    /** Only a superuser may damage a table, so this test has a server of its own. */
    @Test
    void an_event_whose_data_is_damaged_on_disk_is_parked(@TempDir Path directory) throws Exception {
        assumeTrue(PrivatePostgres.isInstalled(PrivatePostgres.POSTGRESQL_15));
        try (var server = PrivatePostgres.start(PrivatePostgres.POSTGRESQL_15, directory);
                var pool = OwnSchema.pool(server.jdbcUrl(), PrivatePostgres.USER, "");
                var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            var store = PostgresStore.of(pool).migrate();
            appendEvents(store);
            statement.execute(DAMAGE_PIANO);
            var seen = new CopyOnWriteArrayList<String>();

            try (var tidings = world.start(application -> application
                    .store(store)
                    .project(moves((event, tx) -> seen.add(event.data().thing()))))) {
                await().until(() -> seen.contains("table"));

                assertThat(seen).containsExactly("chair", "table");
                assertThat(tidings.events().projections().list().getFirst().parked())
                        .singleElement()
                        .asString()
                        .contains("piano", "missing chunk");
            }
        }
    }

    @Test
    void an_event_beyond_the_limit_of_the_driver_is_parked_and_keeps_this_reason_at_a_retry() throws Exception {
        appendEvents(world.store());
        world.execute("update {schema}.event set data = data || repeat(' ', 900000) where stream_id = 'piano'");
        var limited = world.pool(pool -> pool.addDataSourceProperty("maxResultBuffer", "500000"));
        var tidings = world.start(application ->
                application.store(PostgresStore.of(limited, world.schema())).project(moves((event, tx) -> {})));
        await().until(this::hasPassedAll);

        assertThat(tidings.events().projections().retry("moves", StreamId.of("thing", "piano")))
                .isTrue();
        await().until(() -> world.count("select count(*) from {schema}.event_parked where is_wanted") == 0);

        assertThat(world.texts("select why from {schema}.event_parked"))
                .singleElement()
                .asString()
                .contains("maxResultBuffer");
    }

    @Test
    void a_retry_does_not_blame_the_last_event_of_a_page_for_the_next_one() throws Exception {
        appendEvents(world.store());
        world.execute("update {schema}.event set data = data || repeat(' ', " + EventLog.PAGE_BYTES
                + ") where stream_id = 'piano'");
        appendEvents(world.store());
        parkAllAndRetryPiano();
        var store = storeWith((method, answer) -> {
            if (answer instanceof List<?> page
                    && page.stream()
                            .anyMatch(each -> each instanceof EventLog.EventRecord event && event.version() == 2))
                throw new StoreException("the database refused a query", new SQLException("missing chunk", "XX001"));
        });

        world.start(application -> application.store(store).project(moves((event, tx) -> {})));
        await().until(() -> world.count("select count(*) from {schema}.event_parked where is_wanted") == 0);

        assertThat(world.text("select version || ': ' || why from {schema}.event_parked where stream_id = 'piano'"))
                .startsWith("2: ")
                .contains("missing chunk");
    }

    @Test
    void a_row_without_a_valid_stream_is_named_and_waits_for_its_repair() throws Exception {
        appendEvents(world.store());
        long position =
                world.count("update {schema}.event set stream_id = '' where stream_id = 'piano' returning position");
        var types = Set.copyOf(world.texts("select type from {schema}.event"));
        assertThatThrownBy(() -> world.store().events().next(0, types, new Shard("moves", 0, 1), 10))
                .hasMessageContainingAll("position " + position, "1 to 255 characters");
        var seen = new CopyOnWriteArrayList<String>();
        world.start(application ->
                application.project(moves((event, tx) -> seen.add(event.data().thing()))));
        await().until(() -> seen.contains("chair"));

        world.execute("update {schema}.event set stream_id = 'piano' where stream_id = ''");
        await().until(this::hasPassedAll);

        assertThat(seen).containsExactly("chair", "piano", "table");
    }

    /** A pool that closes drops its sockets, as a process does that ends. */
    @ParameterizedTest
    @CsvSource({"pool", "Tidings"})
    void the_statement_of_an_instance_that_has_ended_does_not_keep_the_shard(String closed) {
        appendEvents(world.store());
        var pool = world.pool(settings -> {});
        var endless = "select pg_sleep(3600) as " + world.schema();
        var first = world.start(application -> application
                .drainTimeout(Duration.ofMillis(1))
                .store(PostgresStore.of(pool, world.schema()))
                .project(moves((event, tx) -> {
                            try (var statement = tx.connection().createStatement()) {
                                statement.execute(endless);
                            }
                        })
                        .lease(Duration.ofSeconds(1))));
        await().until(() -> world.texts("select query from pg_stat_activity where wait_event = 'PgSleep'")
                .contains(endless));
        var seen = new CopyOnWriteArrayList<String>();

        if (closed.equals("pool")) pool.close();
        else first.close();
        world.start(application ->
                application.project(moves((event, tx) -> seen.add(event.data().thing()))));
        await().until(this::hasPassedAll);

        assertThat(seen).containsExactly("chair", "piano", "table");
    }

    @ParameterizedTest
    @CsvSource({"-XX:+ExitOnOutOfMemoryError, 6, 5 instances ended", "-XX:-ExitOnOutOfMemoryError, 0, Java heap space"})
    @Tag("release-large")
    void an_event_that_is_larger_than_the_heap_is_parked(String option, int expectedDeaths, String why)
            throws Exception {
        appendEvents(world.store());
        world.execute(ENLARGE_PIANO);

        int deaths = 0;
        while (deaths <= expectedDeaths && dies(option)) deaths++;

        assertThat(deaths).isEqualTo(expectedDeaths);
        assertThat(world.texts("select stream_id || ': ' || why from {schema}.event_parked"))
                .singleElement()
                .asString()
                .contains("piano: ", why);
    }

    private boolean dies(String option) throws IOException, InterruptedException {
        var pool = (HikariDataSource) world.dataSource();
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-XX:TieredStopAtLevel=1",
                        option,
                        "-cp",
                        System.getProperty("java.class.path"),
                        SmallService.class.getName(),
                        pool.getJdbcUrl(),
                        pool.getUsername(),
                        pool.getPassword(),
                        world.schema())
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "small-service.log").toFile())
                .start();
        Watchdog.over(process);
        try {
            await().until(() -> !process.isAlive() || hasPassedAll());
            return !process.isAlive();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** A process that runs the projection until it is killed. */
    static final class SmallService {

        private SmallService() {}

        /** @param arguments URL, user, password and schema of the database */
        public static void main(String[] arguments) {
            var pool = new HikariDataSource();
            pool.setJdbcUrl(arguments[0]);
            pool.setUsername(arguments[1]);
            pool.setPassword(arguments[2]);
            Tidings.builder()
                    .source("urn:tidings:test")
                    .broker(InMemoryBroker.create().connect())
                    .format(CloudEventsJson.format())
                    .store(PostgresStore.of(pool, arguments[3]))
                    .types(Moved.class)
                    .project(moves((event, tx) -> {}).lease(Duration.ofSeconds(1)))
                    .build()
                    .start();
        }
    }
}
