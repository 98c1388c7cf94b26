package dev.tidings.operations.access;

import dev.tidings.StoreException;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.util.Optional;

/** The remedy for tables that lack migrations. */
public final class MissingMigrations {

    private MissingMigrations() {}

    /** Returns how to update the tables; empty if they are current, or their version is unknown. */
    public static Optional<String> remedy(StoreInspection store) {
        int version = versionOf(store);
        if (version == 0 || version >= Migrations.latest()) return Optional.empty();
        return Optional.of("Run the missing migrations: " + Tool.COMMAND + " schema --schema " + store.schema()
                + " --after " + version + " prints the SQL. Or use the tool of the services' version.");
    }

    private static int versionOf(StoreInspection store) {
        try {
            return store.version();
        } catch (StoreException e) { // the caller reports its own failure, with a general remedy
            return 0;
        }
    }
}
