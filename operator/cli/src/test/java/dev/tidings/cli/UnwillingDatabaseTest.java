package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A database refuses the work of a verb. Each refusal has its own text and remedy, without a stack trace or a password.
 */
@ExtendWith(Parts.Extension.class)
@Tag("release-large")
class UnwillingDatabaseTest {

    private static final String SECRET = "geheim";

    @ParameterizedTest
    @ValueSource(strings = {"dlq list", "retries list", "saga list", "dlq replay --all", "saga show --name o --key k"})
    void an_unknown_schema_lists_the_existing_ones(String call, Parts parts) throws SQLException {
        var there = parts.freshSchema();

        var outcome = parts.atDatabase().run((call + " --schema ordres").split(" "));

        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.err())
                .contains(
                        "schema ordres of ",
                        "has none of Tidings' tables",
                        "→ Use a schema that has them: ",
                        "--schema " + there);
        assertThat(outcome.out()).isEmpty();
    }

    @Test
    void the_doctor_lists_the_existing_schemas_too(Parts parts) throws SQLException {
        var there = parts.freshSchema();

        assertThat(parts.atDatabase().doctor("--schema", "ordres").remedies())
                .anyMatch(remedy -> remedy.contains("these have the tables: ") && remedy.contains(there));
    }

    @Test
    void a_database_without_tables_names_the_command(Parts parts) throws SQLException {
        parts.execute("create database empty_one");
        try {
            var outcome = parts.atDatabase()
                    .with(
                            "TIDINGS_DATABASE_URL",
                            parts.database().jdbcUrl().replaceAll("/[^/?]+(\\?.*)?$", "/empty_one"))
                    .run("dlq", "list");

            assertThat(outcome.exitCode()).isEqualTo(3);
            assertThat(outcome.err())
                    .contains("schema tidings of ", "/empty_one has none of Tidings' tables", "tidings schema");
        } finally {
            parts.execute("drop database empty_one");
        }
    }

    @Test
    void tables_of_an_older_version_are_named(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        parts.execute("drop table %s.saga_participation cascade".formatted(schema));

        var outcome = parts.atDatabase().run("dlq", "list", "--schema", schema);

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.err()).contains("lacks tables: saga_participation", "→ Run the missing migrations");
    }

    @Test
    void a_failure_on_old_tables_names_their_update(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts);
        var inSchema = "set search_path = " + rows.schema() + "; ";
        var update = "tidings schema --schema " + rows.schema() + " --after 5 ";
        parts.execute(
                inSchema + "create or replace function store_last_migration() returns int language sql as 'select 5'");

        parts.execute(inSchema + "alter table saga rename column id to former_id");
        assertThat(rows.run("saga", "list").err()).contains("does not exist", update);

        parts.execute(inSchema + "drop table saga_participation cascade");
        assertThat(rows.run("dlq", "list").err()).contains("lacks tables", update);
        assertThat(rows.run("doctor", "--json").remedies()).anyMatch(remedy -> remedy.contains(update));
    }

    @Test
    void each_refused_connection_has_its_own_remedy(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        var url = parts.database().jdbcUrl();
        var right = parts.atDatabase();
        var wrongPassword = right.with("TIDINGS_DATABASE_PASSWORD", SECRET);
        var noPassword = right.with("TIDINGS_DATABASE_PASSWORD", "");
        var noDatabase = right.with("TIDINGS_DATABASE_URL", url + "_elsewhere");
        var nobodyThere = right.with("TIDINGS_DATABASE_URL", "jdbc:postgresql://127.0.0.1:9/shop?password=" + SECRET);
        var noRight = right.with("TIDINGS_DATABASE_URL", url + "?options=-c%20role=pg_monitor");

        assertRemedy(wrongPassword, schema, "Correct TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD.");
        assertRemedy(noPassword, schema, "Set TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD");
        assertRemedy(noDatabase, schema, "Correct the database's name in TIDINGS_DATABASE_URL");
        assertRemedy(nobodyThere, schema, "Start the database, or correct TIDINGS_DATABASE_URL");
        assertRemedy(noRight, schema, "Use the role of the services, or grant this one usage of the schema");
    }

    @Test
    void a_replica_has_its_own_remedy(Parts parts) throws SQLException {
        var rows = UnhandledRows.fresh(parts).dead("a", "user.created", "java.io.IOException", "{}");
        var replica = parts.atDatabase()
                .with(
                        "TIDINGS_DATABASE_URL",
                        parts.database().jdbcUrl() + "?options=-c%20default_transaction_read_only=on");

        assertThat(replica.run("dlq", "list", "--schema", rows.schema()).exitCode())
                .isZero();
        var outcome = replica.run("dlq", "replay", "--all", "--schema", rows.schema());

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.err()).contains("read-only", "→ This is a replica, or read-only");
    }

    @Test
    void an_unreadable_row_is_reported_without_a_stack(Parts parts) throws SQLException {
        var schema = parts.freshSchema();
        parts.execute("""
            insert into %s.saga (id, name, version, key, status, state, progress, correlation_id)
            values (gen_random_uuid(), 'order', 1, 'o-7', 'STUCK', '{}', '{"steps": [{"name": "pay", "phase": "WHAT"}]}', 'c-1')""".formatted(schema));

        var listed = parts.atDatabase().run("saga", "list", "--schema", schema);
        var looked = parts.atDatabase().doctor("--schema", schema);

        assertThat(listed.exitCode()).isEqualTo(1);
        assertThat(listed.err()).contains("Internal error: ").doesNotContain("\tat ");
        assertThat(looked.findings("check-failed")).singleElement().asString().contains("sagas of " + schema);
        assertThat(looked.out()).as("the other checks").contains("lanes of " + schema);
    }

    private static void assertRemedy(Operator operator, String schema, String remedy) {
        for (var call : new String[] {"dlq list", "retries list", "saga list"}) {
            var outcome = operator.run(Stream.concat(Stream.of(call.split(" ")), Stream.of("--schema", schema))
                    .toArray(String[]::new));

            assertThat(outcome.exitCode()).as(call).isEqualTo(1);
            assertThat(outcome.err()).as(call).contains("→ " + remedy).doesNotContain(SECRET, "\tat ");
            assertThat(outcome.out()).as(call).isEmpty();
        }
    }
}
