package dev.tidings.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.cli.Parts;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.internal.schema.MigrationScripts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Parts.Extension.class)
@Tag("release-large")
class DatabaseFindingsTest {

    private static final Duration LEASE = Duration.ofMinutes(10);

    @Test
    void a_schema_with_running_services_has_no_findings(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        relay(parts, schema, 64);
        parts.execute("insert into %s.inbox_consumer values ('orders.queue', now())".formatted(schema));
        PostgresStore.of(parts.dataSource(), schema).parts().inbox().keep(Map.of(), Duration.ofDays(7));

        var outcome = parts.atDatabase().doctor("--schema", schema);

        assertThat(outcome.findings()).isEmpty();
        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.notes())
                .contains(
                        "durability database: fsync, full_page_writes and synchronous_commit are on",
                        "clock-difference clock: this machine and the database agree within a second",
                        "outbox-old outbox of " + schema + ": is empty",
                        "lanes-ownerless lanes of " + schema + ": each has an owner; instances that relay: 1",
                        "inbox-days-missing inbox of " + schema + ": has partitions for the next days",
                        "retries-waiting messages of " + schema + ": no message waits for a retry")
                .anyMatch(note -> note.startsWith("database-version database: PostgreSQL 18"));
    }

    @Test
    void a_schema_without_tables_names_the_command(Parts parts) {
        var outcome = parts.atDatabase().doctor("--schema", "nothing_there");

        assertThat(outcome.findings())
                .containsExactly("error tables-missing schema nothing_there: has none of Tidings' tables");
        assertThat(outcome.remedies()).allMatch(remedy -> remedy.contains("tidings schema --schema nothing_there"));
        assertThat(outcome.exitCode()).isEqualTo(3);
    }

    @Test
    void missing_tables_of_a_schema_are_named(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        parts.execute("drop table %1$s.inbox_horizon; drop table %1$s.outbox_relay".formatted(schema));

        assertThat(parts.atDatabase().doctor("--schema", schema).findings())
                .containsExactly(
                        "error tables-missing schema " + schema + ": lacks tables: outbox_relay, inbox_horizon");
    }

    @Test
    void old_tables_name_the_command_that_updates_them(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        parts.execute(
                "create or replace function %s.store_last_migration() returns int language sql immutable as 'select 4'"
                        .formatted(schema));

        var outcome = parts.atDatabase().doctor("--schema", schema);

        assertThat(outcome.findings())
                .containsExactly("error tables-old schema " + schema
                        + ": has the tables of migration 4, but this version of Tidings needs "
                        + Migrations.latest());
        assertThat(outcome.remedies()).allMatch(remedy -> remedy.contains("--after 4"));
    }

    @Test
    void a_service_of_preview_6_is_healthy_and_its_troubles_are_found(Parts parts) throws SQLException {
        var schema = "of_preview_6";
        var script = MigrationScripts.statements(schema, 0);
        parts.execute("begin; " + script.substring(0, script.indexOf("-- V33__")) + "; commit");
        parts.execute("""
            insert into %1$s.outbox_relay values ('old', now() + interval '1 hour');
            update %1$s.outbox_lane set owner = 'old', expires_at = now() + interval '1 hour'""".formatted(schema));

        var healthy = parts.atDatabase().doctor("--schema", schema);
        parts.execute("insert into " + schema + ".subscription_pause (queue, why) values ('mails', 'maintenance')");
        var paused = parts.atDatabase().doctor("--schema", schema);
        parts.execute("drop schema " + schema + " cascade");

        assertThat(healthy.findings()).isEmpty();
        assertThat(healthy.notes()).anyMatch(note -> note.startsWith("tables-old") && note.contains("one stop"));
        assertThat(paused.findings()).singleElement().asString().contains("queue-paused");
    }

    @Test
    void an_old_row_is_reported_with_its_age(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        relay(parts, schema, 64);
        row(parts, schema, "order.placed", "interval '1 second'", null);
        row(parts, schema, "order.placed", "interval '2 hours 5 minutes'", null);

        var strict = parts.atDatabase().doctor("--schema", schema);
        var patient = parts.atDatabase().doctor("--schema", schema, "--max-age", "3h");

        var what = "outbox of " + schema + ": rows: 2, the oldest has waited for 2 h 5 min";
        assertThat(strict.findings()).containsExactly("error outbox-old " + what);
        assertThat(strict.exitCode()).isEqualTo(3);
        assertThat(patient.findings()).isEmpty();
        assertThat(patient.notes()).contains("outbox-old " + what);
    }

    @Test
    void held_rows_are_grouped_by_type_and_reason(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        relay(parts, schema, 64);
        for (int i = 0; i < 2; i++) row(parts, schema, "reserve.inventory", "interval '1 second'", "no queue takes it");
        row(parts, schema, "order.placed", "interval '1 second'", "the queue is full");

        assertThat(parts.atDatabase().doctor("--schema", schema).findings())
                .containsExactly(
                        "warning rows-held outbox of " + schema
                                + ": rows of reserve.inventory held back: 2, because: no queue takes it",
                        "warning rows-held outbox of " + schema
                                + ": rows of order.placed held back: 1, because: the queue is full");
    }

    @Test
    void rows_that_were_given_up_wait_for_a_person(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        relay(parts, schema, 64);
        row(parts, schema, "reserved", "interval '1 second'", "given up after 24 h: there is no queue shop.replies");
        parts.execute("update %s.outbox set given_up_at = now(), held_until = 'infinity'".formatted(schema));

        var outcome = parts.atDatabase().doctor("--schema", schema);

        assertThat(outcome.findings())
                .containsExactly("warning rows-given-up outbox of " + schema
                        + ": rows of reserved that the relay does not try again: 1, given up after 24 h: there is no queue"
                        + " shop.replies");
        var remedy = outcome.remedies().getFirst();
        assertThat(remedy).doesNotContain("The relay retries", "Start the service");
        parts.execute(remedy.substring(remedy.indexOf("delete from "), remedy.indexOf(';') + 1));
        assertThat(parts.atDatabase().doctor("--schema", schema).findings()).isEmpty();
    }

    @Test
    void lanes_without_an_owner_are_named(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        relay(parts, schema, 62);

        assertThat(parts.atDatabase().doctor("--schema", schema).findings())
                .containsExactly("warning lanes-ownerless lanes of " + schema
                        + ": without an owner: 62, 63; instances that relay: 1");
    }

    @Test
    void waiting_rows_without_a_relay_are_an_error(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        var idle = parts.atDatabase().doctor("--schema", schema);
        row(parts, schema, "order.placed", "interval '1 second'", null);
        var waiting = parts.atDatabase().doctor("--schema", schema);

        assertThat(idle.findings()).as("a service that is scaled to zero").isEmpty();
        assertThat(waiting.findings())
                .containsExactly("error lanes-ownerless lanes of " + schema + ": no instance relays; waiting rows: 1");
    }

    @Test
    void days_without_a_partition_are_named(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        relay(parts, schema, 64);
        var unused = parts.atDatabase().doctor("--schema", schema);
        var today = LocalDate.now(ZoneOffset.UTC);
        parts.execute("select %s.inbox_add_day('%s')".formatted(schema, today));
        var used = parts.atDatabase().doctor("--schema", schema);

        assertThat(unused.findings()).isEmpty();
        assertThat(unused.notes())
                .contains("inbox-days-missing inbox of " + schema
                        + ": is not in use: no service of this schema has subscribed");
        assertThat(used.findings())
                .containsExactly("warning inbox-days-missing inbox of " + schema + ": has no partition for "
                        + today.plusDays(1) + ", " + today.plusDays(2));
    }

    @Test
    void each_setting_that_loses_commits_is_reported(@TempDir Path directory) throws Exception {
        start(directory).close();
        Files.writeString(
                directory.resolve("data/postgresql.conf"),
                "\nfsync = off\nfull_page_writes = off\nsynchronous_commit = off\n",
                StandardOpenOption.APPEND);

        try (var reckless = start(directory)) {
            var outcome = Parts.at(reckless).doctor();

            assertThat(outcome.findings("fsync-off")).hasSize(1);
            assertThat(outcome.findings("full-page-writes-off")).hasSize(1);
            assertThat(outcome.findings("synchronous-commit-off"))
                    .singleElement()
                    .asString()
                    .startsWith("error synchronous-commit-off database: synchronous_commit is off");
            assertThat(outcome.findings("tables-missing"))
                    .containsExactly("error tables-missing schema tidings: has none of Tidings' tables");
            assertThat(outcome.exitCode()).isEqualTo(3);
        }
    }

    @Test
    void asynchronous_commits_of_one_role_are_reported(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        var url = parts.database().jdbcUrl() + "?options=-c%20synchronous_commit=off";

        var outcome = parts.atDatabase().with("TIDINGS_DATABASE_URL", url).doctor("--schema", schema);

        assertThat(outcome.findings("synchronous-commit-off")).hasSize(1);
        assertThat(outcome.findings("fsync-off")).isEmpty();
    }

    @Test
    void a_role_without_access_learns_which_right_is_missing(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        var url = parts.database().jdbcUrl() + "?options=-c%20role=pg_monitor";

        var outcome = parts.atDatabase().with("TIDINGS_DATABASE_URL", url).doctor("--schema", schema);

        assertThat(outcome.findings("check-failed"))
                .contains("error check-failed outbox of " + schema
                        + ": cannot be checked: ERROR: permission denied for schema " + schema);
        assertThat(outcome.remedies()).anyMatch(remedy -> remedy.contains("grant this one usage of the schema"));
    }

    @Test
    void by_default_all_schemas_are_checked(Parts parts) throws SQLException {
        var one = parts.freshSchema();
        var other = parts.freshSchema();

        assertThat(parts.atDatabase().doctor().notes())
                .contains("outbox-old outbox of " + one + ": is empty", "outbox-old outbox of " + other + ": is empty");
    }

    private static EmbeddedDatabase start(Path directory) {
        return EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
    }

    private static void relay(Parts parts, String schema, int lanes) throws SQLException {
        var leases =
                PostgresStore.of(parts.dataSource(), schema).parts().outbox().lanes();
        leases.renew("one", LEASE, true);
        assertThat(leases.take("one", lanes, LEASE)).hasSize(lanes);
    }

    private static void row(Parts parts, String schema, String type, String age, @Nullable String heldBecause)
            throws SQLException {
        var held = heldBecause == null ? "null, null" : "now() + interval '1 minute', '" + heldBecause + "'";
        parts.execute("""
            insert into %1$s.outbox (lane, id, created_at, must_route, exchange, routing_key, message_id, source, type,
                                     time, media_type, correlation_id, body, held_until, reason)
            values (3, nextval('%1$s.outbox_id_3'), now() - %2$s, true, 'order.events', '%3$s',
                    gen_random_uuid()::text, 'urn:test', '%3$s', now(), 'application/json', 'c', '', %4$s)""".formatted(schema, age, type, held));
    }
}
