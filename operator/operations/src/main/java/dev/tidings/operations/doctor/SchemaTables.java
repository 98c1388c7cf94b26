package dev.tidings.operations.doctor;

import dev.tidings.StoreException;
import dev.tidings.operations.access.MissingMigrations;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** Check that a schema has all tables, in the current version. The other checks of a schema need them. */
final class SchemaTables implements Check {

    private static final String CODE = "tables-missing";
    private static final String OUTDATED = "tables-old";
    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    /** Services upgrade one at a time, so the doctor meets healthy ones with these tables. */
    private static final int OF_PREVIEW_6 = 32;

    private static final Set<String> AFTER_PREVIEW_6 = Set.of(
            "outbox_subject",
            "outbox_link",
            "queue_start",
            "queue_turn",
            "queue_holder",
            "queue_passed",
            "archive_type",
            "archive_step",
            "archive_reader",
            "archive_erasure",
            "queue_cursor",
            "queue_progress");

    private final StoreInspection store;
    private final List<String> there;

    /** @param there the schemas of this database with the tables of Tidings */
    SchemaTables(StoreInspection store, List<String> there) {
        this.store = store;
        this.there = there;
    }

    @Override
    public String about() {
        return "schema " + store.schema();
    }

    @Override
    public List<Finding> look() {
        var missing = store.missingTables();
        if (missing.isEmpty() || (AFTER_PREVIEW_6.containsAll(missing) && version() == OF_PREVIEW_6)) return outdated();
        if (missing.size() == StoreInspection.tables().size())
            return List.of(Finding.error(
                    CODE,
                    about(),
                    "has none of Tidings' tables",
                    "Create them: " + Tool.COMMAND + " schema --schema " + store.schema()
                            + " prints the SQL. Or choose another schema with --schema"
                            + (there.isEmpty() ? "." : "; these have the tables: " + String.join(", ", there) + ".")));
        return List.of(Finding.error(
                CODE,
                about(),
                "lacks tables: " + String.join(", ", missing),
                MissingMigrations.remedy(store)
                        .orElse("Run the missing migrations: " + Tool.COMMAND + " schema --schema " + store.schema()
                                + " --after N prints those after number N, each with its file name.")));
    }

    private List<Finding> outdated() {
        int version = version();
        if (version >= Migrations.latest()) return List.of();
        if (version == OF_PREVIEW_6)
            return List.of(Finding.note(
                    OUTDATED,
                    about(),
                    "has the tables of preview 6. Its upgrade needs one stop: see docs/operations/upgrading.md"));
        return List.of(Finding.error(
                OUTDATED,
                about(),
                "has the tables of migration " + version + ", but this version of Tidings needs " + Migrations.latest(),
                "Run the SQL that " + Tool.COMMAND + " schema --schema " + store.schema() + " --after " + version
                        + " prints."));
    }

    /**
     * Returns the version of the tables. If this role may not read it, returns the latest one: the other checks report
     * the missing right.
     */
    private int version() {
        try {
            return store.version();
        } catch (StoreException e) {
            if (e.getCause() instanceof SQLException refused && INSUFFICIENT_PRIVILEGE.equals(refused.getSQLState()))
                return Migrations.latest();
            throw e;
        }
    }
}
