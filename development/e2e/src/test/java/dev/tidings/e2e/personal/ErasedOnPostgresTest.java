package dev.tidings.e2e.personal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.tidings.Backoff;
import dev.tidings.e2e.PooledDatabase;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.store.Store;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("faults")
class ErasedOnPostgresTest extends ErasedStaysErasedCases {

    private static PooledDatabase database;
    private Store store;

    @BeforeAll
    static void startDatabase(@TempDir Path directory) throws SQLException {
        database = new PooledDatabase(directory);
    }

    @AfterAll
    static void stopDatabase() {
        database.close();
    }

    @BeforeEach
    void createTables() throws SQLException {
        database.run("drop schema if exists tidings cascade");
        database.run(Migrations.script("tidings"));
        store = PostgresStore.of(database.pool());
    }

    private final Logger logger = (Logger) LoggerFactory.getLogger(Projection.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @AfterEach
    void stopListening() {
        logger.detachAppender(log);
    }

    @Override
    Store store() {
        return store;
    }

    @Override
    DataSource dataSource() {
        return database.pool();
    }

    /** A deferred constraint fails after the handler has returned. So does a write that JPA has delayed. */
    @Test
    void a_commit_that_fails_parks_its_stream_without_the_name() throws SQLException {
        log.start();
        logger.addAppender(log);
        database.run("create table guests (name text unique deferrable initially deferred)");
        var projection = Projection.named("guests").retry(Backoff.none()).on(Named.class, (named, tx) -> {
            try (var insert =
                    tx.connection().prepareStatement("insert into guests select ? from generate_series(1, 2)")) {
                insert.setString(1, named.data().name());
                insert.executeUpdate();
            }
        });
        var tidings = applications.start(application ->
                application.store(store).masterKeys(PersonalDataTest.MASTER_KEY).project(projection));
        var events = tidings.events();

        tidings.inTransaction(tx -> events.append(
                tx, StreamId.of("guest", "1"), ExpectedVersion.any(), List.of(new Named("1", "Ada Lovelace"))));

        var parked = await().until(
                        () -> events.projections().list().stream()
                                .flatMap(each -> each.parked().stream())
                                .toList(),
                        all -> !all.isEmpty());
        assertThat(parked.getFirst().why()).contains("unique constraint").doesNotContain("Lovelace");
        tidings.close();
        assertThat(log.list.toString()).contains("failed at attempt 1").doesNotContain("Lovelace");
    }
}
