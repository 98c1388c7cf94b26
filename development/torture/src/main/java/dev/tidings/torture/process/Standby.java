package dev.tidings.torture.process;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.awaitility.Awaitility.await;

import dev.tidings.testkit.rabbit.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;

/** A server that follows a database by asynchronous streaming replication, and can take its place. Not thread-safe. */
public final class Standby implements AutoCloseable {

    private final DatabaseProcess primary;
    private final DatabaseProcess follower;

    private Standby(DatabaseProcess primary, DatabaseProcess follower) {
        this.primary = primary;
        this.follower = follower;
    }

    /** @param directory for the data and the log */
    public static Standby of(DatabaseProcess primary, Path directory)
            throws IOException, SQLException, InterruptedException {
        var home = Files.createTempDirectory(directory, "database-");
        var name = String.valueOf(home.getFileName());
        var standby = new Standby(primary, new DatabaseProcess(home, FreePort.take(), directory, name));
        BaseBackup.copy(primary, standby.follower.files().data());
        standby.follow();
        return standby;
    }

    private void follow() throws IOException {
        followAt("host=127.0.0.1 port=%s user=%s password=%s"
                .formatted(primary.port(), primary.user(), primary.password()));
        Files.createFile(follower.files().data().resolve("standby.signal"));
        follower.start();
    }

    private void followAt(String address) throws IOException {
        var settings = follower.files().data().resolve("postgresql.auto.conf");
        Files.writeString(settings, "primary_conninfo = '" + address + "'\n", APPEND);
    }

    /** Lets the standby get all commits so far, and no later ones. */
    public void cutOff() throws IOException, SQLException, InterruptedException {
        catchUp();
        followAt("");
        follower.files().signalServer("-HUP");
        awaitFollower("not exists (select from pg_stat_wal_receiver)");
    }

    private void catchUp() throws SQLException {
        var end = ask(primary, "pg_current_wal_flush_lsn()");
        awaitFollower("pg_last_wal_replay_lsn() >= '" + end + "'"
                + " and exists (select from pg_stat_wal_receiver where status = 'streaming')");
    }

    /** Promotes the standby with whatever it has, sends new connections there, and kills the former primary. */
    public void failOver() throws SQLException {
        ask(follower, "pg_promote(false)");
        awaitFollower("not pg_is_in_recovery()");
        primary.exchangeServers(follower);
        follower.kill();
    }

    /** Exchanges the roles without a loss. The former primary is then the standby. */
    public void switchOver() throws IOException, SQLException, InterruptedException {
        catchUp();
        primary.files().stopServer();
        failOver();
        follow();
    }

    private void awaitFollower(String condition) {
        await(condition)
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> ask(follower, condition).equals("t"));
    }

    private static String ask(DatabaseProcess database, String expression) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement();
                var row = statement.executeQuery("select " + expression)) {
            row.next();
            return String.valueOf(row.getString(1));
        }
    }

    /** Ends the server that is not the primary now, and deletes its data. */
    @Override
    public void close() throws IOException {
        follower.close();
        try (var files = Files.walk(follower.files().data())) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
    }
}
