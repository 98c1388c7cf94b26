package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventType;
import dev.tidings.contracts.ContractFolder;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.Migrations;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The database has the schemas mail, with the dead letters 1 and 2, and stock, with 1. Each has one retry. */
@ExtendWith(Parts.Extension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SeveralSchemasTest {

    private static final String ROW = """
        insert into %s.unhandled (queue, state, blocks, due_at, attempts, ended, first_failure, last_failure, reason,
               detail, exchange, routing_key, properties, body)
        values ('%1$s.queue', '%s', false, %s, 1, 1, now(), now(), 'handler-failed', 'no room', '', '', '{}', '{"a":1}');
        """;

    private final Parts parts;
    private final String url;
    private final Operator operator;

    SeveralSchemasTest(Parts parts) {
        this.parts = parts;
        this.url = parts.database().jdbcUrl().replaceFirst("(//[^/]+)/[^?]*", "$1/several_schemas");
        this.operator = parts.atDatabase().with("TIDINGS_DATABASE_URL", url);
    }

    @BeforeAll
    void twoServices() throws SQLException {
        parts.execute("create database several_schemas");
        execute(Migrations.script("mail"));
        execute(Migrations.script("stock"));
        execute(ROW.formatted("mail", "DEAD", "null").repeat(2) + ROW.formatted("stock", "DEAD", "null"));
        execute(ROW.formatted("mail", "RETRY", "now()") + ROW.formatted("stock", "RETRY", "now()"));
    }

    @Test
    void a_list_names_the_schema_of_each_part_and_of_the_next_page() {
        var listed = operator.run("dlq", "list", "--limit", "2");

        assertThat(listed.exitCode()).isZero();
        assertThat(listed.out())
                .startsWith("Schema mail")
                .containsSubsequence("mail.queue", "Next page: --after 2 --schema mail", "Schema stock", "stock.queue");
    }

    @Test
    void json_stays_one_document_whose_rows_name_their_schema() {
        var letters = operator.run("dlq", "list", "--limit", "2", "--json").json();
        var retries = operator.run("retries", "list", "--json").json();

        assertThat(letters.path("deadLetters").findValuesAsString("schema")).containsExactly("mail", "mail", "stock");
        assertThat(letters.has("next")).isFalse();
        assertThat(letters.path("nextBySchema")).hasToString("{\"mail\":2}");
        assertThat(retries.path("waiting").asInt()).isEqualTo(2);
        assertThat(operator.run("dlq", "export").out().lines())
                .hasSize(3)
                .last()
                .asString()
                .startsWith("{\"schema\":\"stock\",\"number\":1,");
    }

    @Test
    void subscriptions_are_listed_in_all_schemas_but_paused_in_one() throws SQLException {
        execute("insert into mail.inbox_consumer (consumer, progress) values ('mail.queue', now())");
        execute("insert into stock.inbox_consumer (consumer, progress) values ('stock.queue', now())");

        assertThat(operator.run("subscriptions", "list", "--json").json().findValuesAsString("schema"))
                .containsExactly("mail", "stock");
        assertThat(operator.run("subscriptions", "pause", "mail.queue", "--because", "a move")
                        .exitCode())
                .isEqualTo(2);
    }

    @Test
    void a_position_or_a_number_of_several_schemas_needs_a_choice() {
        var page = operator.run("dlq", "list", "--after", "1");
        var shown = operator.run("dlq", "show", "1");

        assertThat(page.exitCode()).isEqualTo(2);
        assertThat(page.err()).contains("--after belongs to one schema");
        assertThat(shown.exitCode()).isEqualTo(2);
        assertThat(shown.err())
                .contains("Several schemas have dead letter 1. Choose one: --schema mail or --schema stock");
    }

    @Test
    void show_finds_the_schema_that_has_the_number() {
        assertThat(operator.run("dlq", "show", "2").out()).startsWith("Schema mail");
        assertThat(operator.run("dlq", "show", "2", "--json")
                        .json()
                        .path("schema")
                        .asString())
                .isEqualTo("mail");
        assertThat(operator.run("dlq", "show", "2", "--body").out()).isEqualTo("{\"a\":1}");
        assertThat(operator.run("dlq", "show", "9").exitCode()).isEqualTo(3);
    }

    @Test
    void a_chosen_schema_is_not_named() {
        assertThat(operator.run("dlq", "list", "--schema", "mail").out()).startsWith("ID");
        assertThat(operator.run("dlq", "list", "--schema", "mail", "--json").out())
                .doesNotContain("schema");
    }

    @Test
    void a_changing_verb_still_needs_one_schema() {
        var cancelled = operator.run("retries", "cancel", "--all", "--because", "test");

        assertThat(cancelled.exitCode()).isEqualTo(2);
        assertThat(cancelled.err()).contains("Choose one: --schema mail or --schema stock");
    }

    @Test
    void an_export_that_leaves_a_schema_out_says_so() throws SQLException {
        execute("create schema old; create table old.outbox_lane ()");
        try {
            var exported = operator.run("dlq", "export");

            assertThat(exported.out().lines()).hasSize(3);
            assertThat(exported.err()).contains("Schema old is left out");
            assertThat(exported.exitCode()).isEqualTo(3);
        } finally {
            execute("drop schema old cascade");
        }
    }

    @EventType("bell.rung")
    record BellRung(String tower) {}

    @Test
    void a_schema_of_an_earlier_release_is_named_and_never_counts_as_fine(@TempDir Path folder) throws SQLException {
        ContractFolder.at(folder).acknowledge(CloudEventsJson.format(), BellRung.class);
        execute("create schema old; create table old.outbox_lane ()");
        try {
            var asked = operator.run("contracts", "can-publish", folder.toString(), "bell.rung", "1.0.0");

            assertThat(asked.out()).containsPattern("old .* unknown +its schema lacks tables");
            assertThat(asked.exitCode()).isEqualTo(3);
            assertThat(operator.run("explain", "4711").err()).contains("Schema old is left out");
            assertThat(operator.run("contracts", "retire", "old.queue").err()).contains("Schema old is left out");
        } finally {
            execute("drop schema old cascade");
        }
    }

    private void execute(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(
                        url, parts.database().user(), parts.database().password());
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
