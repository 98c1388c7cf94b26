package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.contracts.ContractFolder;
import dev.tidings.contracts.RecordContracts;
import dev.tidings.internal.store.Announcements.Announcement;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.MessageTypes;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The announcements of subscribers decide whether a version can be published. */
@ExtendWith(Parts.Extension.class)
@Tag("faults")
class CanPublishTest {

    @TempDir
    Path directory;

    @EventType("bell.rung")
    record BellRung(String tower, int strokes) {}

    @EventType(value = "bell.rung", version = "1.1.0")
    record SilentBellRung(String tower) {}

    @EventType("bell.rung")
    record Tower(String tower) {}

    @BeforeEach
    void accept() {
        for (var version : new Class<?>[] {BellRung.class, SilentBellRung.class})
            ContractFolder.at(directory).acknowledge(CloudEventsJson.format(), version);
    }

    private static Announcement reading(String queue, Class<?> record) {
        var type = MessageTypes.of(record).all().iterator().next();
        var contract = new RecordContracts().describe(type, CloudEventsJson.format());
        return new Announcement("urn:town", queue, type.name(), type.version(), contract, Instant.now());
    }

    private UnhandledRows town(Parts parts, Announcement... announcements) throws SQLException {
        var rows = UnhandledRows.fresh(parts);
        PostgresStore.of(parts.dataSource(), rows.schema())
                .parts()
                .announcements()
                .replace("urn:town", Arrays.asList(announcements));
        return rows;
    }

    private Operator.Outcome ask(UnhandledRows town) {
        return town.run("contracts", "can-publish", directory.toString(), "bell.rung", "1.1.0");
    }

    @Test
    void a_subscriber_that_reads_a_removed_component_breaks(Parts parts) throws SQLException {
        var told = ask(town(parts, reading("clock.queue", BellRung.class), reading("map.queue", Tower.class)));

        assertThat(told.exitCode()).isEqualTo(3);
        assertThat(told.out())
                .containsPattern("clock.queue .* breaks +\\$.strokes: a required component is missing")
                .containsPattern("map.queue .* fine");
    }

    @Test
    void a_version_that_everybody_reads_breaks_no_subscriber(Parts parts) throws SQLException {
        var told = ask(town(parts, reading("map.queue", Tower.class)));

        assertThat(told.exitCode()).isZero();
        assertThat(told.out()).contains("bell.rung 1.1.0 breaks no subscriber");
    }

    @Test
    void a_handler_of_a_pattern_reads_each_version(Parts parts) throws SQLException {
        var town = town(parts);
        var store = PostgresStore.of(parts.dataSource(), town.schema());
        try (var tidings = Tidings.builder()
                .source("urn:town")
                .broker(InMemoryBroker.create().connect())
                .store(store)
                .format(CloudEventsJson.format())
                .announceContracts(new RecordContracts())
                .subscribe(Subscription.of("audit.queue").onPattern("bell.events", "#", (message, tx) -> {}))
                .subscribe(Subscription.of("casting.queue").onPattern("bell.events", "*.cast", (message, tx) -> {}))
                .subscribe(Subscription.of("clock.queue")
                        .on(BellRung.class, (message, tx) -> {})
                        .onPattern("bell.events", "#", (message, tx) -> {}))
                .build()) {
            tidings.start();
            await().until(() -> !store.parts().announcements().list().isEmpty());
        }

        assertThat(ask(town).out())
                .containsPattern("audit.queue .* any +fine")
                .containsPattern("clock.queue .* breaks")
                .doesNotContainPattern("clock.queue .* fine")
                .doesNotContain("casting.queue");
    }

    /** Starts the town's service, waits for its announcement, and returns it. */
    private static Tidings started(PostgresStore store, Class<? extends Record> reads, String version) {
        var tidings = Tidings.builder()
                .source("urn:town")
                .broker(InMemoryBroker.create().connect())
                .store(store)
                .format(CloudEventsJson.format())
                .announceContracts(new RecordContracts())
                .subscribe(Subscription.of("clock.queue").on(reads, (message, tx) -> {}))
                .build();
        tidings.start();
        await().until(() -> store.parts().announcements().list().stream()
                .anyMatch(each -> each.version().equals(version)));
        return tidings;
    }

    @Test
    void an_old_instance_still_breaks_after_a_new_one_was_withdrawn(Parts parts) throws SQLException {
        var town = town(parts);
        var old = started(PostgresStore.of(parts.dataSource(), town.schema()), BellRung.class, "1.0.0");
        try (old) {
            started(PostgresStore.of(parts.dataSource(), town.schema()), SilentBellRung.class, "1.1.0")
                    .close();

            var told = ask(town);

            assertThat(told.exitCode()).isEqualTo(3);
            assertThat(told.out()).containsPattern("clock.queue .* 1.0.0 +breaks");
        }
    }

    @EventType(value = "bell.rung", version = "1.2.0")
    record SecretBellRung(@Subject String bell, @Personal String tower) {}

    @Test
    void a_subscriber_breaks_if_its_text_becomes_personal(Parts parts) throws SQLException {
        ContractFolder.at(directory).acknowledge(CloudEventsJson.format(), SecretBellRung.class);

        var told = town(parts, reading("map.queue", Tower.class))
                .run("contracts", "can-publish", directory.toString(), "bell.rung", "1.2.0");

        assertThat(told.exitCode()).isEqualTo(3);
        assertThat(told.out()).containsPattern("map.queue .* breaks +\\$.tower: it is personal");
    }

    @Test
    void a_service_that_announces_nothing_is_unknown(Parts parts) throws SQLException {
        var town = town(parts);
        parts.execute("insert into %s.inbox_consumer (consumer, progress) values ('old.queue', now())"
                .formatted(town.schema()));

        var told = ask(town);

        assertThat(told.exitCode()).isEqualTo(3);
        assertThat(told.out()).containsPattern("old.queue .* unknown +its service announces nothing");
    }

    @Test
    void stored_messages_are_counted_by_version(Parts parts) throws SQLException {
        var older = "{\"dataschema\":\"urn:tidings:schema:bell.rung:1.0.0\",\"data\":{}}";
        var town = town(parts, reading("map.queue", Tower.class))
                .dead("m1", "bell.rung", "java.io.IOException", older)
                .dead("m2", "bell.rung", "java.io.IOException", older)
                .retry("m3", "bell.rung");

        assertThat(ask(town).out())
                .containsPattern("1.0.0 .* dead letters of mails.queue +2 +can read them")
                .containsPattern("no version .* retries of mails.queue +1 +unknown");
    }

    @Test
    void a_retired_queue_is_no_longer_listed(Parts parts) throws SQLException {
        var town = town(parts, reading("clock.queue", BellRung.class));

        assertThat(town.run("contracts", "retire", "clock.queue").exitCode()).isZero();

        assertThat(ask(town).exitCode()).isZero();
        assertThat(town.run("contracts", "retire", "clock.queue").exitCode()).isEqualTo(3);
    }
}
