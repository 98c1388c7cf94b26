package dev.tidings.postgres;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.StoreParts;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.schema.SchemaUpgrade;
import dev.tidings.spi.store.Store;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A store on PostgreSQL 15 or newer, in the database of the application's own tables. Thread-safe.
 *
 * <p>{@link Migrations} creates its tables. The store uses one connection of the pool nearly all the time, to listen to
 * other instances, and others for single statements.
 */
public final class PostgresStore implements Store {

    /** The default schema of Tidings' tables. */
    public static final String DEFAULT_SCHEMA = "tidings";

    private final DataSource dataSource;
    private final @Nullable DataSource listening;
    private final Schema schema;
    private final boolean changesPartitions;
    private final PostgresParts parts;

    private PostgresStore(
            DataSource dataSource, @Nullable DataSource listening, Schema schema, boolean changesPartitions) {
        this.dataSource = requireNonNull(dataSource, "dataSource");
        this.listening = listening;
        this.schema = schema;
        this.changesPartitions = changesPartitions;
        this.parts = new PostgresParts(dataSource, listening, schema, changesPartitions);
    }

    /** Returns a store with its tables in the schema {@value #DEFAULT_SCHEMA}. */
    public static PostgresStore of(DataSource dataSource) {
        return of(dataSource, DEFAULT_SCHEMA);
    }

    /**
     * Returns a store with its tables in this schema. Services that share a database need a schema each.
     *
     * @throws dev.tidings.ConfigurationException if the name is not valid
     */
    public static PostgresStore of(DataSource dataSource, String schema) {
        return new PostgresStore(dataSource, null, new Schema(schema), true);
    }

    /**
     * Returns the same store, but with direct connections for listening.
     *
     * <p>Behind a pooler such as PgBouncer, an instance needs them to hear of others' messages at once. Without them,
     * it finds these messages by polling, within a second.
     *
     * @param direct connections to the same database, without a pooler in transaction mode. One is in use while the
     *     relay runs
     */
    public PostgresStore listeningOn(DataSource direct) {
        return new PostgresStore(dataSource, requireNonNull(direct, "direct"), schema, changesPartitions);
    }

    /**
     * Returns the same store, but it neither creates nor drops the daily partitions of the inbox. For times in which the
     * database allows no DDL, such as a blue/green upgrade. Duplicates are still detected.
     */
    public PostgresStore withFrozenPartitions() {
        return new PostgresStore(dataSource, listening, schema, false);
    }

    /**
     * Creates the tables, or brings them up to date, in one transaction. Several instances may call this at the same
     * time. The user of the {@link DataSource} becomes the owner of the tables.
     *
     * <p>It fails while an instance of preview 6 or earlier runs on these tables. If a table is locked, the migration
     * gives way and tries again, for a minute.
     *
     * @return this store
     * @throws dev.tidings.StoreException if the migration fails; the tables are then unchanged
     */
    public PostgresStore migrate() {
        new SchemaUpgrade(Database.patient(dataSource), schema).run();
        return this;
    }

    @Override
    public void verify() {
        parts.verify();
    }

    @Override
    public StoreParts parts() {
        return parts;
    }
}
