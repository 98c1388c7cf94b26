package dev.tidings.postgres.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import dev.tidings.postgres.fixtures.World;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The folder {@code schema} and the page on tables describe a migrated database. */
class SchemaReferenceTest {

    private static final Path COMMITTED = Path.of("schema");
    private static final Path GENERATED = Path.of("target", "schema");

    @RegisterExtension
    final World world = new World();

    @Test
    void the_reference_equals_a_migrated_database() throws Exception {
        var current = reference();
        FileUtils.deleteDirectory(GENERATED.toFile());
        Files.createDirectories(GENERATED);
        for (var file : current.entrySet()) Files.writeString(GENERATED.resolve(file.getKey()), file.getValue());

        var committed = new TreeMap<String, String>();
        try (var files = Files.newDirectoryStream(Files.createDirectories(COMMITTED), "*.sql")) {
            for (var file : files) committed.put(file.getFileName().toString(), Files.readString(file));
        }
        var stale = new TreeSet<>(current.keySet());
        stale.addAll(committed.keySet());
        stale.removeIf(name -> current.getOrDefault(name, "").equals(committed.get(name)));

        assertThat(stale)
                .as(
                        "stale files. Write them: rm -r adapters/postgres/schema && cp -R adapters/postgres/target/schema adapters/postgres")
                .isEmpty();
    }

    @Test
    @Tag("release-tools")
    void each_kind_of_change_alters_the_reference() throws Exception {
        for (var change : List.of(
                "alter table {schema}.saga add column note text",
                "alter table {schema}.saga alter column note set default ''",
                "alter table {schema}.saga alter column note set storage external",
                "alter table {schema}.saga add check (note <> 'x')",
                "alter table {schema}.saga set (fillfactor = 11)",
                "create index on {schema}.saga (note)",
                "alter sequence {schema}.outbox_id_7 cache 20",
                "alter function {schema}.backlogs set work_mem = '8MB'",
                "alter function {schema}.backlogs security definer",
                "revoke all on function {schema}.backlogs from public",
                "create function {schema}.saga_noted() returns trigger language plpgsql as 'begin end'",
                "create trigger noted after insert on {schema}.saga execute function {schema}.saga_noted()")) {
            var before = reference();

            world.execute(change);

            assertThat(reference().equals(before)).as(change).isFalse();
        }
    }

    @Test
    void the_page_for_administrators_names_each_table_once() throws Exception {
        var page = Files.readString(Checkout.file("docs", "reference", "tables.md"));
        var named = Pattern.compile("(?m)^\\| `([^|]+)` \\|")
                .matcher(page)
                .results()
                .flatMap(row -> Pattern.compile("`, `").splitAsStream(row.group(1)));

        assertThat(named).containsExactlyInAnyOrderElementsOf(world.texts("""
            select relname::text from pg_class
             where relnamespace = '{schema}'::regnamespace and relkind in ('r', 'p') and not relispartition
               and relname <> 'effect'"""));
    }

    private Map<String, String> reference() throws Exception {
        world.execute("drop table if exists {schema}.effect");
        try (var connection = world.dataSource().getConnection()) {
            return SchemaReference.of(connection, world.schema());
        }
    }
}
