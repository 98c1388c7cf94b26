package dev.tidings.e2e.stored;

import static dev.tidings.e2e.stored.Dumps.FORMAT_4;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.e2e.stored.Yard.Shunted;
import dev.tidings.operations.Service;
import dev.tidings.operations.audit.Delivery;
import dev.tidings.postgres.PostgresStore;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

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

    private static final List<String> WEIGHINGS = List.of(
            "hopper: 1 2 3 4",
            "hopper-ticket: 1 2 3 4",
            "flatcar: 1 2 3 4",
            "flatcar-ticket: 1 2 3 4",
            "caboose: 1",
            "caboose-ticket: 1");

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
        assertContinuesWithItsArchiveAndItsMove(Dumps.NEWEST, Transport.POSTGRES, directory);
    }

    @Test
    @Tag("rabbitmq")
    void messages_that_wait_in_rabbitmq_take_effect_once_and_in_order(@TempDir Path directory) throws Exception {
        assertContinuesWithItsArchiveAndItsMove(Dumps.NEWEST, Transport.RABBITMQ, directory);
    }

    @Test
    void messages_that_wait_in_kafka_take_effect_once_and_in_order(@TempDir Path directory) throws Exception {
        assertContinuesWithItsArchiveAndItsMove(Dumps.NEWEST, Transport.KAFKA, directory);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("rabbitmq")
    @Tag("release-versions")
    void so_do_the_messages_of_format_4(Transport transport, @TempDir Path directory) throws Exception {
        try (var server = transport.start(directory)) {
            restore(FORMAT_4, transport, server);
            publishByTheReleasesBindings(Yard.on(pool, transport.connect(server.address(), pool)));
            handleAll(Yard.on(pool, transport.connect(server.address(), pool)), EACH_ONCE);
        }
    }

    static Stream<Arguments> olderArchives() {
        return Dumps.OLDER_FROM_FORMAT_5.stream()
                .flatMap(release -> Stream.of(Transport.values()).map(transport -> Arguments.of(release, transport)));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("olderArchives")
    @Tag("rabbitmq")
    @Tag("release-versions")
    void so_do_the_messages_of_later_releases(String release, Transport transport, @TempDir Path directory)
            throws Exception {
        assertContinuesWithItsArchiveAndItsMove(release, transport, directory);
    }

    private void assertContinuesWithItsArchiveAndItsMove(String release, Transport transport, Path directory)
            throws Exception {
        boolean hasFerry = Dumps.FROM_FORMAT_6.contains(release);
        var effects = new ArrayList<>(EACH_ONCE);
        effects.addAll(WEIGHINGS);
        if (hasFerry) effects.addAll(List.of("forwarded-queue: 1 2", "accepted-queue: 1 2", "coded-queue: 1 2"));

        try (var server = transport.start(directory)) {
            restore(release, transport, server);
            assertThat(sql.count("tidings.service_binding where is_leaving")).isPositive();
            readTheArchive();
            publishByTheReleasesBindings(
                    Weighbridge.archiveIn(Yard.on(pool, transport.connect(server.address(), pool))));
            var application =
                    new Weighbridge(false).afterTheRename(Yard.on(pool, transport.connect(server.address(), pool)));
            handleAll(hasFerry ? new Ferry(sql, Ferry.Handlers.WORK).in(application) : application, effects);
        }

        assertThat(sql.count("tidings.service_binding where is_leaving")).isZero();
    }

    private void restore(String release, Transport transport, Transport.Server server) throws Exception {
        server.restore(transport.file(release, ".json"));
        dumps.restoreCompressed(transport.file(release, ".sql.gz"), server::withNewIds);
        pool.setJdbcUrl(dumps.jdbcUrl());
    }

    private void readTheArchive() throws Exception {
        PostgresStore.of(pool).migrate();
        var services = List.of(new Service("yard", pool, "tidings"));
        assertThat(Delivery.of(services, List.of("caboose"), Long.MAX_VALUE).all())
                .extracting(Delivery::type)
                .contains("ticket.printed");
    }

    private void publishByTheReleasesBindings(Tidings.Builder application) {
        try (var tidings = application.build()) {
            tidings.start();
            tidings.inTransaction(tx -> tx.publish(new Shunted("tanker", 4)));
            await().until(() -> sql.count("tidings.outbox") == 0);
        }
    }

    private void handleAll(Tidings.Builder application, List<String> effects) throws SQLException {
        try (var tidings = new Yard(effect -> false)
                .handlersIn(application)
                .saga(Yard.saga())
                .build()) {
            tidings.start();
            await().untilAsserted(() ->
                    assertThat(sql.texts(ReleasedDataTest.EFFECTS)).containsAll(effects));
            await().until(() -> sql.count("tidings.saga where status = 'COMPLETED'") == 3);
            await().until(() -> sql.count("tidings.unhandled") == 0);
            await("no differences from the release's record")
                    .until(() ->
                            sql.count("tidings.service_bindings() where not is_used or renamed_from is not null") == 0);
            await().untilAsserted(() ->
                    assertThat(tidings.troubles()).extracting(Trouble::code).isSubsetOf("replicas-few"));
        }

        assertThat(sql.texts(ReleasedDataTest.EFFECTS)).containsExactlyInAnyOrderElementsOf(effects);
        assertThat(sql.count("tidings.unhandled")).isZero();
    }
}
