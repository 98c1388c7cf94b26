package dev.tidings.torture.process;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;

/** Copies a running database for a standby. The embedded database has neither pg_basebackup nor a superuser's login. */
final class BaseBackup {

    private static final String SUPERUSER = "host all postgres 127.0.0.1/32 trust\n";
    private static final String REPLICATION = "host replication all 127.0.0.1/32 scram-sha-256\n";

    private BaseBackup() {}

    /** @param data must not exist */
    static void copy(DatabaseProcess database, Path data) throws IOException, SQLException, InterruptedException {
        allowReplication(database);
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute("select pg_backup_start('standby', true)");
            Files.walkFileTree(
                    database.files().data(), new Copying(database.files().data(), data));
            try (var label = statement.executeQuery("select labelfile from pg_backup_stop(false)")) {
                label.next();
                Files.writeString(data.resolve("backup_label"), label.getString(1));
            }
        }
    }

    /** Admits the superuser for a moment, to grant the rights. */
    private static void allowReplication(DatabaseProcess database)
            throws IOException, SQLException, InterruptedException {
        var file = database.files().data().resolve("pg_hba.conf");
        var clients = Files.readString(file);
        if (clients.contains(REPLICATION)) return;
        Files.writeString(file, SUPERUSER + clients + REPLICATION);
        database.files().signalServer("-HUP");
        try (var superuser = await().atMost(Duration.ofMinutes(2))
                        .ignoreExceptions()
                        .until(() -> DriverManager.getConnection(database.url(), "postgres", ""), Objects::nonNull);
                var statement = superuser.createStatement()) {
            statement.execute("alter role " + database.user() + " replication");
            statement.execute(
                    "grant execute on function pg_backup_start, pg_backup_stop, pg_promote to " + database.user());
            statement.execute("alter system set wal_keep_size = '512MB'"); // until the standby has started
        } finally {
            Files.writeString(file, clients + REPLICATION);
            database.files().signalServer("-HUP");
        }
    }

    /** Leaves out the log, which the standby fetches itself, and files that the server deletes meanwhile. */
    private static final class Copying extends SimpleFileVisitor<Path> {
        private final Path from;
        private final Path to;

        Copying(Path from, Path to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
            Files.copy(directory, to.resolve(from.relativize(directory)), COPY_ATTRIBUTES);
            return directory.endsWith("pg_wal") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            try {
                if (!file.endsWith("postmaster.pid")) Files.copy(file, to.resolve(from.relativize(file)));
                return FileVisitResult.CONTINUE;
            } catch (IOException e) {
                return visitFileFailed(file, e);
            }
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
            if (failure instanceof NoSuchFileException) return FileVisitResult.CONTINUE;
            throw failure;
        }
    }
}
