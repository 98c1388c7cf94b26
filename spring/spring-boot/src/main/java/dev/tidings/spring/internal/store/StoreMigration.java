package dev.tidings.spring.internal.store;

import javax.sql.DataSource;

/** Creation of the store's tables, or their migration to the current version. */
@FunctionalInterface
interface StoreMigration {

    void migrate(DataSource dataSource, String schema);

    /** Returns whether the application may start while the database is down, and migrate later. */
    default boolean canWait() {
        return false;
    }
}
