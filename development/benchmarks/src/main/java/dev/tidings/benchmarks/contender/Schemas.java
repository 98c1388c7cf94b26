package dev.tidings.benchmarks.contender;

import dev.tidings.postgres.PostgresStore;

/** The schemas of the contenders, and the number of rows in them. */
public final class Schemas {

    /** Tidings' tables of the publisher. */
    public static final String SCHEMA = PostgresStore.DEFAULT_SCHEMA;

    /** Tidings' tables of a service that only subscribes. */
    public static final String READER = "reader";

    /** Prefix of the schemas of an earlier release. */
    public static final String PREVIOUS = "previous_";

    /** The system property that tells a worker the prefix of its schemas. */
    public static final String PREFIX_PROPERTY = "bench.schemas";

    /** Schemas in which other libraries create their tables. */
    public static final String GRUELBOX = "gruelbox";

    public static final String EVENTUATE = "eventuate";
    public static final String AXON = "axon";

    /** Number of rows that handlers change. */
    public static final int ACCOUNTS = 10_000;

    private Schemas() {}

    /** Returns the name of {@link #SCHEMA} or {@link #READER} for this worker, which may run an earlier release. */
    public static String own(String schema) {
        return System.getProperty(PREFIX_PROPERTY, "") + schema;
    }
}
