package dev.tidings.postgres;

import static dev.tidings.postgres.PrivatePostgres.POSTGRESQL_15;
import static dev.tidings.postgres.PrivatePostgres.USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.testkit.rabbit.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A primary with Tidings' tables, and a standby that follows it by asynchronous streaming replication. */
final class ReplicatedPostgres implements AutoCloseable {

    private final List<HikariDataSource> pools = new ArrayList<>();
    private Node primary;
    private Node standby;

    private record Node(Path directory, PrivatePostgres server) {

        Node restarted() throws IOException {
            server.close();
            return new Node(directory, PrivatePostgres.startOnData(POSTGRESQL_15, directory, server.port()));
        }

        /** Returns the first column of all rows. */
        List<String> run(String sql) throws SQLException {
            try (var connection = DriverManager.getConnection(server.jdbcUrl(), USER, "");
                    var statement = connection.createStatement()) {
                var values = new ArrayList<String>();
                if (!statement.execute(sql)) return values;
                for (var rows = statement.getResultSet(); rows.next(); ) values.add(rows.getString(1));
                return values;
            }
        }

        boolean says(String sql) throws SQLException {
            return run(sql).equals(List.of("t"));
        }

        String address() {
            return "host=127.0.0.1 port=" + server.port() + " user=" + USER;
        }
    }

    ReplicatedPostgres(Path directory) throws Exception {
        assumeTrue(PrivatePostgres.isInstalled(POSTGRESQL_15), "no PostgreSQL 15 in " + POSTGRESQL_15);
        var first = Files.createDirectory(directory.resolve("first"));
        var second = Files.createDirectory(directory.resolve("second"));
        primary = new Node(first, PrivatePostgres.start(POSTGRESQL_15, first));
        primary.run(Migrations.script(PostgresStore.DEFAULT_SCHEMA));
        primary.run("create table effect (number bigint not null)");
        var copy = PrivatePostgres.program(
                        second.resolve("postgresql.log"),
                        POSTGRESQL_15.resolve("pg_basebackup"),
                        List.of("-d", primary.address(), "-D", second + "/data", "-R", "-c", "fast", "--no-sync"))
                .start();
        assertThat(copy.waitFor()).as("exit code of pg_basebackup").isZero();
        standby = new Node(second, PrivatePostgres.startOnData(POSTGRESQL_15, second, FreePort.take()));
    }

    /** Returns a pool whose URL names both servers. */
    HikariDataSource pool(String options) {
        var hosts = "127.0.0.1:" + primary.server.port() + ",127.0.0.1:" + standby.server.port();
        var pool = OwnSchema.pool("jdbc:postgresql://" + hosts + "/postgres" + options, USER, "");
        pools.add(pool);
        return pool;
    }

    List<String> onPrimary(String sql) throws SQLException {
        return primary.run(sql);
    }

    List<String> onStandby(String sql) throws SQLException {
        return standby.run(sql);
    }

    /** Lets the standby catch up, and then follow no more. */
    void cutOffStandby() throws SQLException {
        awaitStandby();
        standby.run("alter system set primary_conninfo = ''");
        standby.run("select pg_reload_conf()");
        await().until(() -> standby.says("select not exists (select from pg_stat_wal_receiver)"));
    }

    private void awaitStandby() throws SQLException {
        var end = primary.run("select pg_current_wal_flush_lsn()").getFirst();
        await().until(() -> standby.says("select pg_last_wal_replay_lsn() >= '" + end + "'"
                + " and exists (select from pg_stat_wal_receiver where status = 'streaming')"));
    }

    void promoteStandby() throws SQLException {
        standby.run("select pg_promote(false)");
        await().until(() -> standby.says("select not pg_is_in_recovery()"));
    }

    /** Ends the primary, so that clients move to the promoted standby. */
    void moveClients() {
        primary.server.close();
        swap();
    }

    /** Replaces the primary by the standby, with whatever the standby has. */
    void failOver() throws SQLException {
        primary.server.close();
        promoteStandby();
        swap();
    }

    /** Exchanges the roles without a loss. */
    void switchOver() throws SQLException, IOException {
        awaitStandby();
        primary.run("alter system set primary_conninfo = '" + standby.address() + "'");
        failOver();
        Files.createFile(standby.directory.resolve("data/standby.signal"));
        standby = standby.restarted();
    }

    private void swap() {
        var former = primary;
        primary = standby;
        standby = former;
    }

    /** Kills one process, as a lack of memory does. The primary ends all sessions and recovers, without a restart. */
    void crashPrimary() throws SQLException {
        var checkpointer = "select pid from pg_stat_activity where backend_type = 'checkpointer'";
        var before = primary.run(checkpointer);
        ProcessHandle.of(Long.parseLong(before.getFirst())).orElseThrow().destroyForcibly();
        await().ignoreExceptions().until(() -> !primary.run(checkpointer).equals(before));
    }

    void stopPrimary() {
        primary.server.close();
    }

    void restartPrimary() throws IOException {
        primary = primary.restarted();
    }

    @Override
    public void close() {
        pools.forEach(HikariDataSource::close);
        standby.server.close();
        primary.server.close();
    }
}
