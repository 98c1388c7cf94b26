package dev.tidings.postgres.internal.schema;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.PrivatePostgres;
import dev.tidings.fixtures.store.StoreContract;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.internal.inbox.InboxUpkeep;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.postgres.internal.monitoring.PostgresTrends;
import dev.tidings.postgres.internal.service.PostgresServiceRecords;
import dev.tidings.testkit.internal.simulation.StoreFixture;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A service whose role owns nothing and has only the grants of docs/operations/least-privileges.md. Another role
 * migrates. The server is Debian's PostgreSQL 15 with its default configuration, the oldest version that Tidings
 * supports.
 */
@Tag("release-contracts")
class LeastPrivilegesTest implements StoreContract {

    private static final String MIGRATOR = "shop_migrator";
    private static final String SERVICE = "shop_service";

    @TempDir
    static Path directory;

    private static @Nullable PrivatePostgres server;
    private static @Nullable HikariDataSource administrator;
    private static @Nullable HikariDataSource migrator;
    private static @Nullable HikariDataSource service;

    private static @Nullable OwnSchema tables;

    private OwnSchema schema;

    @BeforeAll
    static void startServer() throws Exception {
        assumeTrue(
                PrivatePostgres.isInstalled(PrivatePostgres.POSTGRESQL_15),
                "no PostgreSQL 15 in " + PrivatePostgres.POSTGRESQL_15 + "; `apt-get install postgresql-15` brings it");
        server = PrivatePostgres.start(PrivatePostgres.POSTGRESQL_15, directory);
        administrator = OwnSchema.pool(server.jdbcUrl(), PrivatePostgres.USER, "");
        execute("create role " + MIGRATOR + " login; create role " + SERVICE + " login");
        migrator = OwnSchema.pool(server.jdbcUrl(), MIGRATOR, "");
        service = OwnSchema.pool(server.jdbcUrl(), SERVICE, "");
    }

    @AfterAll
    static void endServer() {
        for (var pool : new HikariDataSource[] {administrator, migrator, service}) if (pool != null) pool.close();
        if (server != null) server.close();
    }

    @BeforeEach
    void makeTables() throws Exception {
        if (tables == null) {
            tables = OwnSchema.named(requireNonNull(migrator), requireNonNull(service), requireNonNull(service));
            execute(grants(tables.name()));
            tables.migrate();
        }
        schema = tables;
    }

    @AfterEach
    void emptyTables() throws SQLException {
        if (tables != null) tables.empty();
    }

    /** Revokes a grant. The next test gets new tables with all grants. */
    private void revoke(String what) throws SQLException {
        tables = null;
        execute("revoke " + what);
    }

    @Override
    public StoreFixture fixture() {
        return schema;
    }

    /** This server compiles expensive plans, which the embedded one does not. */
    @Test
    @Tag("sample")
    void the_server_compiles_statements_as_it_does_by_default() throws SQLException {
        assertThat(schema.text("show server_version_num")).startsWith("15");
        assertThat(schema.text("select pg_jit_available()::text")).isEqualTo("true");
    }

    @Test
    @Tag("sample")
    void a_role_without_tables_can_maintain_the_inbox() throws Exception {
        var inbox = schema.store().inbox();
        inbox.keep(Map.of(), Duration.ofDays(7));
        assertThat(days()).hasSize(InboxUpkeep.DAYS_AHEAD + 2);
        schema.execute("select {schema}.inbox_add_day('2001-01-01')");

        inbox.keep(Map.of("a.queue", Instant.now()), Duration.ofDays(1));

        assertThat(days()).isNotEmpty().doesNotContain("inbox_20010101");
    }

    @Test
    @Tag("sample")
    void an_upgrade_by_a_superuser_leaves_everything_to_the_owner() throws Exception {
        var all = Migrations.script("upgraded");
        execute(grants("upgraded"));
        execute("set role " + MIGRATOR + ";" + all.substring(0, all.indexOf("\n-- V10")) + "commit; reset role");
        execute("create function upgraded.of_an_extension() returns int language sql as 'select 1'");

        PostgresStore.of(requireNonNull(administrator), "upgraded").migrate();

        PostgresStore.of(requireNonNull(service), "upgraded").verify();
        assertThat(schema.text("select string_agg(distinct proowner::regrole::text, ',') from pg_proc"
                        + " where pronamespace = 'upgraded'::regnamespace and proname <> 'of_an_extension'"))
                .isEqualTo(MIGRATOR);
    }

    @Test
    @Tag("sample")
    void the_function_that_raises_sequences_has_the_owner_and_the_grants_of_those_for_the_inbox() throws Exception {
        var all = Migrations.script("mixed");
        int last = all.indexOf("\n-- V16");
        execute("create schema mixed authorization " + MIGRATOR);
        execute("set role " + MIGRATOR + ";" + all.substring(0, last) + "commit; reset role");
        execute("grant execute on all functions in schema mixed to " + SERVICE);

        execute("begin; set local search_path to mixed;" + all.substring(last)); // as a superuser

        assertThat(schema.text("""
                select concat_ws(' ', proowner::regrole, has_function_privilege('shop_service', oid, 'execute'),
                                 has_function_privilege('pg_monitor', oid, 'execute'))
                  from pg_proc where pronamespace = 'mixed'::regnamespace and proname = 'store_raise_sequences'""")).isEqualTo(MIGRATOR + " t f");
    }

    @Test
    @Tag("sample")
    void a_role_without_tables_can_raise_the_sequences() throws Exception {
        schema.execute(
                "insert into {schema}.event_projection (name, shard, shards, position, family, is_live, views, tables)"
                        + " values ('ahead', 0, 1, 1000000, 'ahead', true, '{}', '{}')");

        schema.store().verify();

        assertThat(schema.text("select nextval('{schema}.event_position')")).isEqualTo("1000001");
    }

    @Test
    @Tag("sample")
    void functions_of_the_owner_ignore_other_schemas() throws Exception {
        try (var connection = requireNonNull(service).getConnection();
                var statement = connection.createStatement()) {
            // Without its own search path, the function would find this table first.
            statement.execute("create temporary table inbox (id int)");
            statement.execute("select " + schema.name() + ".inbox_add_day('2001-01-01')");
            statement.execute("drop table pg_temp.inbox");
        }

        assertThat(days()).contains("inbox_20010101");
    }

    @Test
    @Tag("sample")
    void a_role_can_drop_only_days_of_the_inbox() throws SQLException {
        assertThatThrownBy(() -> schema.execute("select {schema}.inbox_drop_day('outbox')"))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("outbox is not the partition of a day");

        assertThat(schema.text("select count(*)::text from {schema}.outbox")).isEqualTo("0");
    }

    @Test
    @Tag("sample")
    void the_start_names_missing_rights_of_a_role() throws SQLException {
        assertThatCode(() -> schema.store().verify()).doesNotThrowAnyException();

        revoke("execute on function " + schema.name() + ".inbox_add_day(date, int) from " + SERVICE
                + "; revoke update on " + schema.name() + ".outbox from " + SERVICE
                + "; revoke usage on sequence " + schema.name() + ".outbox_id_7 from " + SERVICE);
        assertThatThrownBy(() -> schema.store().verify())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll(
                        "Role " + SERVICE, "inbox_add_day, outbox, outbox_id_7", "docs/operations/least-privileges.md");

        revoke("usage on schema " + schema.name() + " from " + SERVICE);
        assertThatThrownBy(() -> schema.store().verify())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("Role " + SERVICE, "schema " + schema.name());
    }

    @Test
    @Tag("sample")
    void a_service_runs_without_the_right_to_record_its_queues() throws SQLException {
        for (var table : PostgresTrends.TABLES) revoke("all on " + schema.name() + "." + table + " from " + SERVICE);
        for (var table : PostgresServiceRecords.TABLES)
            revoke("all on " + schema.name() + "." + table + " from " + SERVICE);
        var handled = new CopyOnWriteArrayList<Knocked>();

        try (var tidings = Tidings.builder()
                .source("urn:door")
                .broker(InMemoryBroker.create().connect())
                .format(CloudEventsJson.format())
                .store(schema.store())
                .subscribe(Subscription.of("door").on(Knocked.class, (message, tx) -> handled.add(message.data())))
                .build()) {
            tidings.start();
            tidings.inTransaction(tx -> tx.publish(new Knocked("Ada")));

            await().until(() -> handled.contains(new Knocked("Ada")));
        }
        assertThat(StoreInspection.of(requireNonNull(service), schema.name()).consumers())
                .isSubsetOf("door");
    }

    @Test
    @Tag("sample")
    void a_joined_transaction_that_turns_triggers_off_links_its_event() throws SQLException {
        execute("grant set on parameter session_replication_role to " + SERVICE);
        try (var tidings = Tidings.builder()
                        .source("urn:door")
                        .broker(InMemoryBroker.create().connect())
                        .format(CloudEventsJson.format())
                        .store(schema.store())
                        .types(Knocked.class)
                        .build();
                var connection = requireNonNull(service).getConnection();
                var statement = connection.createStatement()) {
            tidings.start();
            connection.setAutoCommit(false);
            statement.execute("set local session_replication_role = replica");
            tidings.join(connection)
                    .publish(new Knocked("Ada"), PublishOptions.none().subject("front"));
            connection.commit();
        }

        assertThat(schema.text("select subject from {schema}.outbox_subject")).isEqualTo("front");
    }

    @EventType("door.knocked")
    record Knocked(String who) {}

    @Test
    @Tag("sample")
    void functions_of_others_in_the_schema_need_no_right() throws SQLException {
        execute("create function " + schema.name() + ".reset_statistics() returns int language sql as 'select 1'; "
                + "revoke all on function " + schema.name() + ".reset_statistics() from public, " + SERVICE);

        assertThatCode(() -> schema.store().verify()).doesNotThrowAnyException();

        execute("drop function " + schema.name() + ".reset_statistics()");
    }

    @Test
    @Tag("sample")
    void the_start_names_a_missing_right_on_the_version() throws SQLException {
        revoke("all on function " + schema.name() + ".store_last_migration() from public, " + SERVICE);

        assertThatThrownBy(() -> schema.store().verify())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("store_last_migration", "docs/operations/least-privileges.md");
    }

    @Test
    @Tag("sample")
    void a_server_with_no_connection_left_is_an_outage() throws SQLException {
        execute("create role shop_second login connection limit 1 in role " + SERVICE);
        try (var pool = OwnSchema.pool(requireNonNull(server).jdbcUrl(), "shop_second", "")) {
            pool.getConnection().close(); // the only one
            pool.setConnectionTimeout(3_000); // the wait for a second connection
            var store = PostgresStore.of(pool, schema.name());

            assertThatThrownBy(store::verify)
                    .isInstanceOf(UnavailableException.class)
                    .hasStackTraceContaining("too many connections");
        } finally {
            execute("drop role shop_second");
        }
    }

    private List<String> days() throws SQLException {
        return List.of(schema.text(
                        "select string_agg(relname, ' ' order by relname) from pg_class where relname ~ '^inbox_\\d+$'"
                                + " and relnamespace = '{schema}'::regnamespace")
                .split(" "));
    }

    /** Returns the script of the documentation page. */
    private static String grants(String schema) throws IOException {
        var page = Files.readString(Checkout.file("docs", "operations", "least-privileges.md"));
        int begin = page.indexOf("```sql\n") + 7;
        return page.substring(begin, page.indexOf("```", begin))
                .replace("schema tidings", "schema " + schema)
                .replace("exists tidings", "exists " + schema);
    }

    private static void execute(String sql) throws SQLException {
        try (var connection = requireNonNull(administrator).getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
