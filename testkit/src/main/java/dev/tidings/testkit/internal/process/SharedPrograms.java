package dev.tidings.testkit.internal.process;

import java.nio.file.Path;

/** Programs that the tests of this repository share, because unpacking them takes seconds. */
public final class SharedPrograms {

    /** The directory for the programs of the embedded PostgreSQL. The parent POM sets the property. */
    public static final Path POSTGRESQL = Path.of(
                    System.getProperty("tidings.postgresql.programs", "target/postgresql"))
            .toAbsolutePath();

    private SharedPrograms() {}
}
