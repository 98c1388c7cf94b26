package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Place;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.util.FileSystemUtils;

/** The PostgreSQL server for a benchmark: a private or a given one. */
interface DatabaseServer extends AutoCloseable {

    /** Returns its address, without a broker. */
    Place place();

    /** Describes the disk, for the report. */
    String disk() throws IOException;

    /** Returns whether others use the server too. The benchmark must then remove its tables. */
    boolean isShared();

    @Override
    void close();

    /**
     * Starts an embedded server in a new directory, which is deleted at the end. It writes to disk as in production.
     */
    static DatabaseServer startPrivate() throws IOException {
        var directory = Files.createTempDirectory("tidings-bench-postgres-");
        return new Private(
                directory,
                EmbeddedDatabase.at(directory)
                        .programs(SharedPrograms.POSTGRESQL)
                        .port(0)
                        .start());
    }

    /** @param place address without a broker */
    static DatabaseServer given(Place place) {
        return new Given(place);
    }

    /** A server on this machine for one scenario. */
    record Private(Path directory, EmbeddedDatabase server) implements DatabaseServer {

        @Override
        public Place place() {
            return new Place(Place.NOWHERE, server.jdbcUrl(), server.user(), server.password());
        }

        @Override
        public String disk() throws IOException {
            return FsyncTime.in(directory);
        }

        @Override
        public boolean isShared() {
            return false;
        }

        @Override
        public void close() {
            server.close();
            FileSystemUtils.deleteRecursively(directory.toFile());
        }
    }

    /** An existing server, whose settings stay unchanged. */
    record Given(Place place) implements DatabaseServer {

        @Override
        public String disk() {
            return "given at "
                    + URI.create(place.jdbcUrl().substring("jdbc:".length())).getHost();
        }

        @Override
        public boolean isShared() {
            return true;
        }

        @Override
        public void close() {}
    }
}
