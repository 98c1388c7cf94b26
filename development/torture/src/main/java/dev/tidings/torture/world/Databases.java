package dev.tidings.torture.world;

import dev.tidings.torture.process.DatabaseProcess;

/** The databases of producers and consumers. */
public record Databases(DatabaseProcess producers, DatabaseProcess consumers) implements AutoCloseable {

    @Override
    public void close() {
        producers.close();
        consumers.close();
    }
}
