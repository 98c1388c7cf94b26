package dev.tidings.operations.access;

import dev.tidings.StoreException;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.StoreInspection;
import java.util.Optional;
import java.util.Set;

/** The remedy for tables of an earlier release. */
public final class OldTables {

    /** The last migration of preview 4. Later ones add only the record of changes, and the archive. */
    private static final int BEFORE_CHANGES = 24;

    private static final Set<String> OF_CHANGES = Set.of(
            "service_revision",
            "service_declaration",
            "service_link",
            "service_dropped",
            "service_broker_note",
            "archive",
            "archive_state",
            "archive_instance",
            "archive_queue");

    private OldTables() {}

    /** Returns whether the tables serve everything but the verb {@code queues} and the archive. */
    public static boolean lackOnlyChanges(StoreInspection store) {
        return OF_CHANGES.equals(Set.copyOf(store.missingTables())) && versionOf(store) == BEFORE_CHANGES;
    }

    /** Returns whether the verbs find their tables. */
    public static boolean areUsable(StoreInspection store) {
        return store.missingTables().isEmpty() || lackOnlyChanges(store);
    }

    private static int versionOf(StoreInspection store) {
        try {
            return store.version();
        } catch (StoreException e) { // the caller reports its own failure, with a general remedy
            return 0;
        }
    }

    /** Returns how to update the tables; empty if they are current, or their version is unknown. */
    public static Optional<String> remedy(StoreInspection store) {
        int version = versionOf(store);
        if (version == 0 || version >= Migrations.latest()) return Optional.empty();
        return Optional.of("Run the missing migrations: " + Tool.COMMAND + " schema --schema " + store.schema()
                + " --after " + version + " prints the SQL. Or use the tool of the services' version.");
    }
}
