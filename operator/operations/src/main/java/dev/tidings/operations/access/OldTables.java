package dev.tidings.operations.access;

import dev.tidings.StoreException;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.StoreInspection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The remedy for tables of an earlier release. */
public final class OldTables {

    /** The last migrations of previews 4 and 5. Later ones add only tables that few verbs need. */
    private static final int BEFORE_CHANGES = 24;

    private static final int BEFORE_ROUTES = 29;

    private static final Set<String> SINCE_PREVIEW_5 = Set.of(
            "outbox_route",
            "outbox_unrouted",
            "service_topology",
            "archive_place",
            "archive_loss",
            "archive_outside",
            "operator_note");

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

    /** Returns whether the tables serve everything but the verbs {@code queues} and {@code unrouted}, and the archive. */
    public static boolean lackOnlyChanges(StoreInspection store) {
        var missing = new HashSet<>(store.missingTables());
        return missing.containsAll(SINCE_PREVIEW_5)
                && missing.removeAll(SINCE_PREVIEW_5)
                && missing.equals(OF_CHANGES)
                && versionOf(store) == BEFORE_CHANGES;
    }

    /** Returns whether the tables lack something, and still serve most verbs. */
    public static boolean lackOnlyNewer(StoreInspection store) {
        return lackOnlyChanges(store)
                || (SINCE_PREVIEW_5.equals(Set.copyOf(store.missingTables())) && versionOf(store) == BEFORE_ROUTES);
    }

    /** Returns whether the verbs find their tables. */
    public static boolean areUsable(StoreInspection store) {
        return store.missingTables().isEmpty() || lackOnlyNewer(store);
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
