package dev.tidings.operations.doctor;

import dev.tidings.TidingsException;
import dev.tidings.operations.access.DatabaseReason;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.flow.Depth;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/** The inspection of queues in PostgreSQL. It also reports queues that no service knows any more. */
public final class PostgresInspection implements BrokerInspection {

    private static final String DEAD_LETTERS = ".dlq";

    private final Supplier<List<Place>> places;
    private final Set<String> chosen;

    /**
     * A database with queues.
     *
     * @param schemas the schemas of the queues; empty to find them
     * @param wording makes the reason and the remedy of a failure fit for the operator
     */
    public record Place(String address, DataSource source, List<String> schemas, UnaryOperator<String> wording) {}

    /** @param chosen the schemas of the services to show; empty for all */
    public PostgresInspection(Supplier<List<Place>> places, List<String> chosen) {
        this.places = places;
        this.chosen = Set.copyOf(chosen);
    }

    @Override
    public boolean isKnown() {
        return !places.get().isEmpty();
    }

    @Override
    public String address() {
        return places.get().stream().map(Place::address).collect(Collectors.joining(", ", "PostgreSQL ", ""));
    }

    @Override
    public boolean hasPolicies() {
        return false;
    }

    @Override
    public Report read(List<WatchedQueue> queues) throws UnreachableException {
        var watched = new HashMap<String, WatchedQueue>();
        for (var queue : queues) watched.putIfAbsent(queue.name(), queue);
        var report = new Report(new HashMap<>(), new ArrayList<>());
        for (var place : places.get()) {
            try {
                for (var schema : schemasOf(place)) add(place, schema, watched, report);
            } catch (SQLException e) {
                throw unreachable(place, e);
            } catch (TidingsException e) {
                var cause = DatabaseReason.behind(e);
                if (cause == null) throw e;
                throw unreachable(place, cause);
            }
        }
        for (var queue : queues)
            if (report.depths().putIfAbsent(queue.name(), Depth.MISSING) == null)
                report.findings().add(queue.missing().in(queue.service()));
        return new Report(Map.copyOf(report.depths()), List.copyOf(report.findings()));
    }

    private List<String> schemasOf(Place place) throws SQLException, UnreachableException {
        var schemas = new ArrayList<>(QueueSchema.namesIn(place.source()));
        if (!place.schemas().isEmpty()) schemas.retainAll(place.schemas());
        if (schemas.isEmpty())
            throw new UnreachableException(
                    address(),
                    "the tables of the queues are missing",
                    "Correct the address of the database, or create the tables: " + Tool.COMMAND
                            + " schema --broker prints the SQL.");
        return schemas;
    }

    private void add(Place place, String schema, Map<String, WatchedQueue> watched, Report report) throws SQLException {
        var tables = new QueueSchema(place.source(), schema);
        // If the view leaves services out, an unknown queue is probably theirs.
        boolean showsAll = chosen.isEmpty() || chosen.equals(Set.copyOf(StoreInspection.schemas(place.source())));
        for (var queue : tables.queues()) {
            var name = queue.name();
            boolean isDead = name.endsWith(DEAD_LETTERS) && !watched.containsKey(name);
            if (isDead) name = name.substring(0, name.length() - DEAD_LETTERS.length());
            if (!showsAll && !watched.containsKey(name)) continue;
            var owner = watched.getOrDefault(name, new WatchedQueue(name, false));
            if (!isDead) report.depths().merge(name, queue.depth(), PostgresInspection::fuller);
            var found = isDead
                    ? PostgresFindings.ofDeadLetters(schema, queue, owner)
                    : PostgresFindings.ofQueue(schema, queue, owner);
            for (var each : found) report.findings().add(each.in(owner.service()));
        }
        for (var snapshot : tables.oldSnapshots()) report.findings().add(PostgresFindings.of(snapshot, schema));
    }

    /** Two schemas may have a queue of the same name. Each still gets its own findings. */
    private static Depth fuller(Depth one, Depth other) {
        return one.ready() < other.ready() ? other : one;
    }

    private UnreachableException unreachable(Place place, SQLException failure) {
        return new UnreachableException(
                address(),
                place.wording().apply(DatabaseReason.of(failure)),
                place.wording().apply(DatabaseReason.remedy(failure)));
    }

    /** The connections belong to the caller. */
    @Override
    public void close() {}
}
