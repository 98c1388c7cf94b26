package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
class SchemaCommandTest {

    @Test
    void the_script_creates_all_tables_of_the_doctor(Parts parts) throws SQLException {
        var printed = Operator.withoutEnvironment().run("schema", "--schema", "printed");

        parts.execute(printed.out());

        assertThat(printed.exitCode()).isZero();
        assertThat(StoreInspection.of(parts.dataSource(), "printed").missingTables())
                .isEmpty();
        for (var table : StoreInspection.tables())
            assertThat(printed.out()).containsPattern("create table " + table + "\\b");
    }

    @Test
    void the_doctor_checks_all_created_tables() {
        var script = Operator.withoutEnvironment().run("schema").out();
        var dropped = script.lines()
                .filter(line -> line.startsWith("drop table "))
                .flatMap(line -> Stream.of(line.split("[ ,;]+")))
                .toList();
        var made = script.lines()
                .filter(line -> line.startsWith("create table "))
                .map(line -> line.split(" ", 4)[2])
                .filter(table -> !dropped.contains(table));

        assertThat(made).containsExactlyInAnyOrderElementsOf(StoreInspection.tables());
    }

    @Test
    void the_default_schema_is_called_tidings() {
        assertThat(Operator.withoutEnvironment().run("schema").out()).contains("set local search_path to tidings;");
    }

    @Test
    void later_migrations_update_older_tables(Parts parts) throws SQLException {
        var all =
                Operator.withoutEnvironment().run("schema", "--schema", "older").out();
        parts.execute(all.substring(0, all.indexOf("\n-- V3")) + "\ncommit;\n");

        parts.execute(Operator.withoutEnvironment()
                .run("schema", "--schema", "older", "--after", "2")
                .out());

        var made = StoreInspection.of(parts.dataSource(), "older");
        assertThat(made.missingTables()).isEmpty();
        assertThat(made.version()).isEqualTo(Migrations.latest());
        assertThat(Operator.withoutEnvironment().run("schema", "--after", "99").err())
                .contains("--after: There is no migration 99");
    }

    @Test
    void an_invalid_schema_name_is_refused() {
        var refused = Operator.withoutEnvironment().run("schema", "--schema", "x; drop table users");

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("--schema: Invalid schema name 'x; drop table users'");
        assertThat(refused.out()).isEmpty();
    }

    @Test
    void the_queues_may_have_another_schema() {
        assertThat(Operator.withoutEnvironment()
                        .run("schema", "--broker", "--schema", "shared")
                        .out())
                .contains("create table shared.message");
    }

    @Test
    void the_update_of_the_queues_has_only_the_new_functions() {
        assertThat(Operator.withoutEnvironment()
                        .run("schema", "--broker", "--after", "1")
                        .out())
                .contains("create or replace function tidings_broker.publish_and_take")
                .doesNotContain("create table");
    }
}
