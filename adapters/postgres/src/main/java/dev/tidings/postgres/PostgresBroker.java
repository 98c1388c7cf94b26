package dev.tidings.postgres;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.transaction.ConnectionLimiter;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.queues.BrokerClient;
import dev.tidings.postgres.internal.queues.BrokerTables;
import dev.tidings.postgres.internal.queues.QueueMove;
import dev.tidings.spi.Broker;
import dev.tidings.spi.DatabaseOutage;
import javax.sql.DataSource;

/**
 * A factory for a {@link Broker} whose queues are tables in PostgreSQL 15 or newer. Services exchange messages if they
 * use the same database and schema for it. Each keeps its own {@link PostgresStore}, which may be in another database.
 *
 * <p>The broker always holds one connection of the pool, and borrows up to three more for single statements. If an
 * instance is silent for six seconds, its unsettled messages go to others. Behind a pooler such as PgBouncer, it polls
 * four times a second for the messages of other instances.
 */
public final class PostgresBroker {

    /** The default schema of the queues. */
    public static final String DEFAULT_SCHEMA = "tidings_broker";

    /** The broker and the store each keep one connection. */
    private static final int SMALLEST_POOL = 3;

    private PostgresBroker() {}

    /** Returns a broker with the default settings, which is not started yet. */
    public static Broker of(DataSource pool) {
        return builder(pool).build();
    }

    /** Returns the settings of a broker on a pool of connections. */
    public static Builder builder(DataSource pool) {
        return new Builder(pool);
    }

    /** Returns the SQL that creates the schema and its tables. Run it in one transaction. */
    public static String script(String schema) {
        return BrokerTables.script(new Schema(schema));
    }

    /**
     * Declares all queues and bindings on another broker, and moves the waiting messages there in their order. Stop all
     * services first. After a failure, call it again; subscribers skip a message that was moved twice. From
     * then on, no service can start on these queues.
     *
     * @param target is started here; the caller closes it
     * @return the number of moved messages
     * @throws ConfigurationException if a service still uses the queues, or the target refuses one
     * @throws dev.tidings.UnavailableException if a server does not answer, or the target does not take a message
     */
    public static long move(DataSource database, String schema, Broker target) {
        return DatabaseOutage.ask(new QueueMove(new Database(database), new Schema(schema), target)::run);
    }

    /** Settings of a broker. Each has a default. */
    public static final class Builder {

        private final DataSource pool;
        private Schema schema = new Schema(DEFAULT_SCHEMA);
        private boolean migrates = true;

        private Builder(DataSource pool) {
            this.pool = requireNonNull(pool, "pool");
        }

        /** Sets the schema of the queues (default {@value #DEFAULT_SCHEMA}). It must hold no other tables. */
        public Builder schema(String schema) {
            this.schema = new Schema(schema);
            return this;
        }

        /** Sets whether the broker creates its tables when it connects (default true). Otherwise run the {@link #script}. */
        public Builder migrate(boolean migrates) {
            this.migrates = migrates;
            return this;
        }

        /**
         * Returns the broker, which is not started yet.
         *
         * @throws ConfigurationException if the pool has fewer than three connections
         */
        public Broker build() {
            int size = ConnectionLimiter.sizeOf(pool);
            if (size > 0 && size < SMALLEST_POOL)
                throw new ConfigurationException(
                        "The pool has " + size + " connection(s), and queues in PostgreSQL need at least "
                                + SMALLEST_POOL + ". Make it larger.");
            var database = new Database(pool);
            database.requirePrimary();
            return new BrokerClient(database, new BrokerTables(database, schema, migrates));
        }
    }
}
