package dev.tidings.e2e.stored;

import static dev.tidings.e2e.stored.Dumps.FORMAT_4;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Trouble;
import dev.tidings.e2e.stored.Yard.Shunted;
import dev.tidings.spi.Broker;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The current version empties the queues of a release's service that has died. {@link QueueWriter} fills them. */
@Tag("faults")
class ReleasedQueuesTest {

    private static final List<String> EACH_ONCE = List.of(
            "tanker: 1 2 3 4",
            "first: acme",
            "second: acme",
            "third: acme",
            "fourth: acme",
            "fifth: acme",
            "answered: coupled",
            "asked: coupled",
            "planned: coupled");

    @AutoClose
    private static Dumps dumps;

    @AutoClose
    private final HikariDataSource pool = new HikariDataSource();

    private final Sql sql = new Sql(pool);

    @BeforeAll
    static void start(@TempDir Path directory) {
        dumps = new Dumps(directory);
    }

    @Test
    void messages_that_wait_in_postgresql_take_effect_once_and_in_order(@TempDir Path directory) throws Exception {
        assertContinues(FORMAT_4, Transport.POSTGRES, directory);
    }

    @Test
    @Tag("rabbitmq")
    void messages_that_wait_in_rabbitmq_take_effect_once_and_in_order(@TempDir Path directory) throws Exception {
        assertContinues(FORMAT_4, Transport.RABBITMQ, directory);
    }

    @Test
    void messages_that_wait_in_kafka_take_effect_once_and_in_order(@TempDir Path directory) throws Exception {
        assertContinues(FORMAT_4, Transport.KAFKA, directory);
    }

    private void assertContinues(String release, Transport transport, Path directory) throws Exception {
        dumps.restoreCompressed(transport.file(release, ".sql.gz"));
        pool.setJdbcUrl(dumps.jdbcUrl());
        try (var server = transport.start(directory)) {
            server.restore(transport.file(release, ".json"));
            publishByTheReleasesBindings(transport.connect(server.address(), pool));
            handleAll(transport.connect(server.address(), pool));
        }

        assertThat(sql.texts(ReleasedDataTest.EFFECTS)).containsExactlyInAnyOrderElementsOf(EACH_ONCE);
        assertThat(sql.count("tidings.unhandled")).isZero();
    }

    private void publishByTheReleasesBindings(Broker broker) {
        try (var tidings = Yard.on(pool, broker).build()) {
            tidings.start();
            tidings.inTransaction(tx -> tx.publish(new Shunted("tanker", 4)));
            await().until(() -> sql.count("tidings.outbox") == 0);
        }
    }

    private void handleAll(Broker broker) throws SQLException {
        try (var tidings = new Yard(effect -> false)
                .handlersIn(Yard.on(pool, broker))
                .saga(Yard.saga())
                .build()) {
            tidings.start();
            await().untilAsserted(() ->
                    assertThat(sql.texts(ReleasedDataTest.EFFECTS)).containsAll(EACH_ONCE));
            await().until(() -> sql.count("tidings.saga where status = 'COMPLETED'") == 3);
            await().until(() -> sql.count("tidings.unhandled") == 0);
            assertThat(sql.count("tidings.service_bindings() where not is_used or renamed_from is not null"))
                    .as("differences from the release's record")
                    .isZero();
            await().untilAsserted(() ->
                    assertThat(tidings.troubles()).extracting(Trouble::code).isSubsetOf("replicas-few"));
        }
    }
}
