package dev.tidings.e2e.stored;

import static dev.tidings.e2e.stored.Dumps.FORMAT_1;
import static dev.tidings.e2e.stored.Dumps.FORMAT_2;
import static dev.tidings.e2e.stored.Dumps.FORMAT_3;
import static dev.tidings.e2e.stored.Dumps.FORMAT_4;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.postgres.Migrations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each way to migrate, and each mix of them, leads to the tables of a new installation. */
@Tag("release-versions")
class MigrationWaysTest {

    /** Describes the schema, without comments, the order of columns, the inbox's days, and what Flyway adds. */
    private static final String STRUCTURE = """
        with relation as (
            select * from pg_class
             where relnamespace = 'tidings'::regnamespace and relname !~ '^(inbox_\\d{8}|tidings_schema_history)')
        select concat_ws(' ', relname, relkind, reloptions, pg_get_expr(relpartbound, oid), pg_get_indexdef(oid), pg_get_viewdef(oid))
          from relation
        union all
        select concat_ws(' ', relname, attname, atttypid::regtype, attnotnull, attstorage, attidentity, pg_get_expr(adbin, adrelid))
          from relation r join pg_attribute on attrelid = r.oid and attnum > 0 and not attisdropped
          left join pg_attrdef on adrelid = r.oid and adnum = attnum
         where relkind in ('r', 'p')
        union all
        select concat_ws(' ', relname, conname, pg_get_constraintdef(c.oid))
          from relation r join pg_constraint c on conrelid = r.oid and contype <> 'n'
        union all
        select concat_ws(' ', regexp_replace(pg_get_functiondef(oid), '\\n *--[^\\n]*|, ''(\\$user|public)''', '', 'g'))
          from pg_proc where pronamespace = 'tidings'::regnamespace""";

    @AutoClose
    private static Dumps dumps;

    private static List<String> fresh;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        dumps = new Dumps(directory);
        var sql = dumps.empty();
        Way.MIGRATE.upgrade(sql);
        fresh = sql.texts(STRUCTURE);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("sample")
    void upgraded_tables_equal_new_ones_and_each_other_way_accepts_them(Way first) throws Exception {
        assertUpgrades(List.of(FORMAT_1, FORMAT_2, FORMAT_4, Dumps.NEWEST), first);
    }

    @ParameterizedTest
    @EnumSource
    void so_do_the_tables_of_the_releases_between(Way first) throws Exception {
        assertUpgrades(List.of(FORMAT_3), first);
        assertUpgrades(Dumps.OLDER_FROM_FORMAT_5, first);
    }

    private static void assertUpgrades(List<String> releases, Way first) throws Exception {
        for (var release : releases) {
            var sql = dumps.restore(release);

            first.upgrade(sql);
            assertCurrent(sql);

            for (var next : Way.values()) next.upgrade(sql);
            Way.flyway(sql).load().validate();
            assertCurrent(sql);
        }
    }

    @Test
    void flyway_continues_after_migrations_by_hand() throws Exception {
        var sql = dumps.restore(FORMAT_1);
        Way.flyway(sql).target("7").load().migrate();
        var rest = Migrations.script("tidings", 7);
        sql.run(rest.substring(0, rest.indexOf("\n-- V12")) + "commit;");

        var result = Way.flyway(sql).load().migrate();

        assertThat(result.migrations.getFirst().version).isEqualTo("12");
        Way.flyway(sql).load().validate();
        assertCurrent(sql);
    }

    @Test
    void flyway_takes_over_tables_of_format_1_that_have_no_history() throws Exception {
        var sql = dumps.restore(FORMAT_1);
        sql.run("drop table tidings.tidings_schema_history");

        Way.flyway(sql)
                .table("flyway_schema_history")
                .baselineOnMigrate(true)
                .load()
                .migrate();

        sql.run("drop table tidings.flyway_schema_history");
        assertCurrent(sql);
    }

    @Test
    void flyway_still_refuses_an_unknown_checksum() throws Exception {
        var sql = dumps.restore(FORMAT_1);
        sql.run("update tidings.tidings_schema_history set checksum = 1 where version = '3'");

        assertThatThrownBy(() -> Way.FLYWAY.upgrade(sql)).hasMessageContaining("checksum mismatch");
    }

    @ParameterizedTest
    @EnumSource(names = {"MIGRATE", "FLYWAY"})
    void several_instances_may_upgrade_at_once(Way way) throws Exception {
        var sql = dumps.restore(FORMAT_1);
        Callable<Integer> upgrade = () -> {
            way.upgrade(sql);
            return Way.version(sql);
        };

        try (var instances = Executors.newFixedThreadPool(3)) {
            for (var version : instances.invokeAll(Collections.nCopies(3, upgrade)))
                assertThat(version.get()).isEqualTo(Migrations.latest());
        }
        assertCurrent(sql);
    }

    @ParameterizedTest
    @EnumSource(names = {"FLYWAY", "PRINTED_SQL"})
    void a_script_gives_way_to_a_transaction_and_works_afterwards(Way way) throws Exception {
        var sql = dumps.restore(FORMAT_1);
        Way.flyway(sql).target("5").load().migrate();

        try (var traffic = sql.dataSource().getConnection();
                var statement = traffic.createStatement()) {
            statement.execute("begin; update tidings.saga set revision = revision");
            assertThatThrownBy(() -> way.upgrade(sql)).hasMessageContaining("lock timeout");
            statement.execute("commit");
        }

        way.upgrade(sql);
        assertCurrent(sql);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("sample")
    void each_way_refuses_until_the_old_instance_has_stopped(Way way) throws Exception {
        var sql = dumps.restore(FORMAT_4);
        sql.run("insert into tidings.outbox_relay values ('old', 'infinity')");

        assertThatThrownBy(() -> way.upgrade(sql)).hasMessageContaining("Stop all instances of the service");
        assertThat(Way.version(sql)).isLessThan(33);

        sql.run("delete from tidings.outbox_relay");
        way.upgrade(sql);
        assertCurrent(sql);
    }

    @Test
    void only_the_migrations_of_tidings_get_its_lock_timeout(@TempDir Path own) throws Exception {
        var sql = dumps.restore(FORMAT_2);
        Files.writeString(own.resolve("V1000__own.sql"), "select");
        Files.writeString(
                own.resolve("afterEachMigrate.sql"),
                "insert into public.effect values (current_setting('lock_timeout'))");

        Way.flyway(sql)
                .locations("classpath:" + Migrations.LOCATION, "filesystem:" + own)
                .load()
                .migrate();

        assertThat(sql.texts("select what from public.effect order by at")).endsWith("200ms", "0");
    }

    private static void assertCurrent(Sql sql) throws Exception {
        var structure = sql.texts(STRUCTURE);
        assertThat(structure.stream().filter(part -> !fresh.contains(part)))
                .as("not in new tables")
                .isEmpty();
        assertThat(fresh.stream().filter(part -> !structure.contains(part)))
                .as("missing")
                .isEmpty();
    }
}
