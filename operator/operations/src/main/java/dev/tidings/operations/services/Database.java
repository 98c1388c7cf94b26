package dev.tidings.operations.services;

import dev.tidings.TidingsException;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.DatabaseReason;
import dev.tidings.operations.access.MissingMigrations;
import dev.tidings.operations.doctor.PostgresInspection.Place;
import dev.tidings.operations.doctor.QueueSchema;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** One database of {@link Services}, and the schemas that it had at the last look. Thread-safe. */
public final class Database {

    private static final Duration FRESH = Duration.ofSeconds(5);

    private static final String UNREADABLE = """
        select n.nspname from pg_class c join pg_namespace n on n.oid = c.relnamespace
         where c.relname = 'outbox_lane' and c.relkind = 'r' and not has_schema_privilege(n.oid, 'usage') order by 1""";

    private final String name;
    private final TwoConnections source;
    private final List<String> chosen;
    private final UnaryOperator<String> withoutSecrets;
    private volatile @Nullable Look last;
    private volatile List<String> queueSchemas = List.of();
    private volatile List<String> unreadable = List.of();

    /** A reason why the tables of a schema cannot be used. */
    record Flaw(String reason, String remedy) {}

    /** @param application null if it is unknown */
    record Schema(
            String name, @Nullable Flaw flaw, @Nullable String application) {}

    private record Look(List<Schema> schemas, long at) {}

    /** @param chosen the schemas to show; empty for all */
    Database(String name, TwoConnections source, List<String> chosen, UnaryOperator<String> withoutSecrets) {
        this.name = name;
        this.source = source;
        this.chosen = List.copyOf(chosen);
        this.withoutSecrets = withoutSecrets;
    }

    /** Returns a name that is unique among the databases, and safe in a URL. */
    public String name() {
        return name;
    }

    /** Returns the two connections that all services of this database share. */
    public DataSource source() {
        return source;
    }

    /** Returns the schemas of the last look, also if the database is down now. */
    List<Schema> known() {
        var look = last;
        return look == null ? List.of() : look.schemas();
    }

    /** Names the schemas of the last look that the role may not use. */
    List<String> unreadable() {
        return unreadable;
    }

    List<String> chosen() {
        return chosen;
    }

    /** Returns the queues of the last look for them, also if the database is down now. */
    Optional<Place> queues() {
        var schemas = queueSchemas;
        return schemas.isEmpty() ? Optional.empty() : Optional.of(new Place(name, source, schemas, withoutSecrets));
    }

    boolean lookForQueues() throws SQLException {
        queueSchemas = QueueSchema.namesIn(source);
        return !queueSchemas.isEmpty();
    }

    /** Looks for schemas, unless the last look is recent. Returns null if that worked. */
    @Nullable
    Outage look(boolean evenIfRecent) {
        var look = last;
        if (!evenIfRecent && look != null && System.nanoTime() - look.at() < FRESH.toNanos() && !source.isDown())
            return null;
        // Meanwhile, other callers use the former look instead of repeating this one.
        if (look != null) last = new Look(look.schemas(), System.nanoTime());
        try {
            var schemas = new ArrayList<Schema>();
            for (var schema : chosen.isEmpty() ? StoreInspection.schemas(source) : chosen)
                schemas.add(new Schema(schema, flawOf(StoreInspection.of(source, schema)), applicationOf(schema)));
            if (chosen.isEmpty())
                unreadable = new Service(name, source, "public")
                        .query(UNREADABLE, row -> "the schema " + row.getString(1) + " of the " + about());
            last = new Look(List.copyOf(schemas), System.nanoTime());
            return null;
        } catch (SQLException e) {
            return outage(about(), e);
        } catch (TidingsException e) {
            return outage(about(), cause(e));
        }
    }

    private @Nullable String applicationOf(String schema) {
        try {
            return ApplicationName.read(new Service(schema, source, schema));
        } catch (SQLException e) { // the former name stays; the questions to the service report a lasting failure
            for (var former : known()) if (former.name().equals(schema)) return former.application();
            return null;
        }
    }

    private @Nullable Flaw flawOf(StoreInspection store) {
        var missing = store.missingTables();
        if (missing.size() == StoreInspection.tables().size())
            return new Flaw(
                    "has none of Tidings' tables",
                    "Create them: " + Tool.COMMAND + " schema --schema " + store.schema() + " prints the SQL.");
        var update = MissingMigrations.remedy(store);
        if (update.isPresent())
            return new Flaw("has tables older than migration " + Migrations.latest(), update.orElseThrow());
        if (missing.isEmpty()) return null;
        return new Flaw("lacks tables: " + String.join(", ", missing), "Restore them from a backup.");
    }

    void close() {
        source.close();
    }

    String about() {
        return "database " + name;
    }

    /** Returns whether the failure concerns the whole database, not one statement. */
    boolean isLost(SQLException failure) {
        var state = String.valueOf(failure.getSQLState());
        return source.isDown() || state.startsWith("08") || state.startsWith("57P");
    }

    Outage outage(String about, SQLException failure) {
        return new Outage(about, withoutSecrets(DatabaseReason.of(failure)), DatabaseReason.remedy(failure));
    }

    String withoutSecrets(String text) {
        return withoutSecrets.apply(text);
    }

    /** Returns the database's own failure, or throws the exception again if there is none. */
    static SQLException cause(TidingsException failure) {
        var refused = DatabaseReason.behind(failure);
        if (refused == null) throw failure;
        return refused;
    }
}
