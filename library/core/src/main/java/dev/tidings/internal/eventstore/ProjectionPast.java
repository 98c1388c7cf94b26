package dev.tidings.internal.eventstore;

import dev.tidings.ConfigurationException;
import dev.tidings.eventstore.Projection;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.ProjectionLog.Known;
import dev.tidings.internal.store.ProjectionLog.Shard;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the projections of an application with those that have run. It refuses a change after which a read model would
 * lack events, or have them twice. Thread-safe.
 */
record ProjectionPast(Collection<Projection> declared, ProjectionLog log, EventLog events) {

    private static final String REBUILD = "Add a new version with empty tables beside this one, and then switch to it.";

    /** @throws ConfigurationException if a projection must not run; nothing has changed then */
    void requireAll() {
        if (declared.isEmpty()) return;
        var known = log.known();
        for (var projection : declared) require(projection, known);
    }

    /** The next step of a projection that may run. */
    enum Start {
        REGISTER,
        /** It has just got the progress and the definitions of its former name. */
        RENAMED,
        /** It runs under a later name in other instances. */
        WAIT
    }

    /** Moves the progress of a renamed projection. A rollback takes it back when the later name no longer runs. */
    Start prepare(Projection projection) {
        var versions = require(projection, log.known());
        if (versions.isEmpty() || versions.getFirst().family().equals(projection.family())) return Start.REGISTER;
        var other = versions.getFirst().family();
        if (!formerNamesOf(projection).contains(other) && versions.stream().anyMatch(Known::isRunning))
            return Start.WAIT;
        log.rename(other, projection.family());
        return Start.RENAMED;
    }

    /** Returns the stored versions of the projection, under whichever name. */
    private List<Known> require(Projection projection, List<Known> known) {
        var versions = versionsOf(projection, known);
        var own = ownOf(projection, versions);
        if (own != null) requireContinuable(projection, own);
        else requireOwnTarget(projection, versions);
        if (versions.isEmpty()) requireNoRename(projection, known);
        return versions;
    }

    private static @Nullable Known ownOf(Projection projection, List<Known> versions) {
        return versions.stream()
                .filter(each -> each.version() == projection.settings().version())
                .findFirst()
                .orElse(null);
    }

    private List<Known> versionsOf(Projection projection, List<Known> known) {
        var names = formerNamesOf(projection);
        names.add(projection.family());
        for (var other : declared)
            if (!other.family().equals(projection.family())
                    && (names.contains(other.family()) || !Collections.disjoint(names, formerNamesOf(other))))
                throw refusal(
                        projection, "and " + other.name() + " share a present or former name. Only one can go on.");
        var versions = known.stream()
                .filter(each -> names.contains(each.family()) || !Collections.disjoint(names, each.formerNames()))
                .toList();
        var families = versions.stream().map(Known::family).distinct().toList();
        if (families.size() > 1 || families.stream().anyMatch(each -> isOtherDeclared(each, projection)))
            throw refusal(
                    projection,
                    "has a name that belongs to the progress of " + String.join(" and ", families)
                            + ". Give it a name that no other projection has had, and at most one former name that has run.");
        return versions;
    }

    private boolean isOtherDeclared(String family, Projection projection) {
        return !family.equals(projection.family())
                && declared.stream().anyMatch(each -> each.family().equals(family));
    }

    private Stream<Projection> familyOf(Projection projection) {
        return declared.stream().filter(each -> each.family().equals(projection.family()));
    }

    private Set<String> formerNamesOf(Projection projection) {
        var names = new HashSet<String>();
        familyOf(projection).forEach(each -> each.changes().formerNames().ifPresent(names::addAll));
        return names;
    }

    private void requireNoRename(Projection projection, List<Known> known) {
        if (familyOf(projection).anyMatch(each -> each.changes().isNew())) return;
        var types =
                new HashSet<>(ProjectionHandlers.typesOf(projection.handlers().keySet()));
        types.remove("tidings.person-erased");
        var present = new HashSet<String>();
        for (var each : declared) {
            present.add(each.family());
            present.addAll(formerNamesOf(each));
        }
        for (var other : known) {
            if (other.isRetired() || Collections.disjoint(types, other.types())) continue;
            if (!present.contains(other.family()) && Collections.disjoint(present, other.formerNames()))
                throw refusal(
                        projection,
                        "is new, and " + other.name()
                                + " is missing, which handles the same events. After a rename, each"
                                + " stored event would take effect again. If it is one, add .formerly(\""
                                + other.family()
                                + "\"). Otherwise add .formerly() without a name.");
            if (!Collections.disjoint(types, droppedBy(other)))
                throw refusal(
                        projection,
                        "is new, and takes over a handler of " + other.name()
                                + ", so each of its stored events would take"
                                + " effect again. Let it fill an empty table, and add .formerly() without a name.");
        }
    }

    private Set<String> droppedBy(Known other) {
        var dropped = new HashSet<String>();
        for (var each : declared)
            if (each.name().equals(other.name())) {
                dropped.addAll(other.types());
                ProjectionHandlers.typesOf(each.handlers().keySet()).forEach(dropped::remove);
            }
        return dropped;
    }

    private void requireOwnTarget(Projection projection, List<Known> versions) {
        int version = projection.settings().version();
        var earlier = Stream.concat(
                        familyOf(projection)
                                .filter(each -> each.settings().version() < version)
                                .map(each -> each.settings().tables()),
                        versions.stream()
                                .filter(each -> each.version() < version)
                                .map(each -> each.isRetired() ? Map.<String, String>of() : each.tables()))
                .toList();
        if (earlier.isEmpty() || projection.changes().hasOwnTarget()) return;
        var tables = projection.settings().tables().values();
        if (tables.isEmpty())
            throw refusal(
                    projection,
                    "would apply each stored event again. Give it an empty table of its own with .table(view, table)."
                            + " If it fills something else that no earlier version fills, add .ownTarget().");
        for (var table : tables) {
            boolean isShared =
                    earlier.stream().flatMap(each -> each.values().stream()).anyMatch(other -> isSame(table, other));
            // Another instance may have begun to fill it just now.
            if (isShared || (log.hasRows(table) && ownOf(projection, versionsOf(projection, log.known())) == null))
                throw refusal(
                        projection,
                        "would apply each stored event to " + table
                                + ", which has rows or belongs to an earlier version."
                                + " Give it an empty table of its own. If you have put the rows there, add .ownTarget().");
        }
    }

    /** The store adds the schema to a name. */
    private static boolean isSame(String table, String other) {
        return table.equals(other) || table.endsWith("." + other) || other.endsWith("." + table);
    }

    private void requireContinuable(Projection projection, Known own) {
        var settings = projection.settings();
        if (own.shards() != settings.shards())
            throw refusal(
                    projection,
                    "has " + own.shards() + " shards since its first start, and the application declares "
                            + settings.shards() + ". Declare " + own.shards()
                            + ", or give the projection another version.");
        if (!own.tables().isEmpty() && !projection.changes().hasOwnTarget())
            settings.tables().forEach((view, table) -> {
                if (lacksEvents(own, view, table))
                    throw refusal(
                            projection,
                            "has filled other tables, so " + table + " would lack the earlier events. " + REBUILD
                                    + " If the table is complete, add .ownTarget().");
            });
        if (settings.startsNow()) return;
        var handled = new HashSet<>(projection.handlers().keySet());
        handled.removeAll(projection.changes().handledFromNow());
        for (var type : ProjectionHandlers.typesOf(handled))
            if (hasSkipped(own, type))
                throw refusal(
                        projection,
                        "has passed stored events of the type " + type + " without a handler. " + REBUILD
                                + " To leave them out, add the handler with onFromNow(…).");
    }

    /** A table that is gone may have been renamed. One with rows may have been filled before it was declared. */
    private boolean lacksEvents(Known own, String view, String table) {
        for (var filled : own.tables().entrySet())
            if (isSame(view, filled.getKey())) return !filled.getValue().isEmpty() && !isSame(table, filled.getValue());
        return own.position() > 0 && !log.hasRows(table);
    }

    /** Looks at the last stretch in which the projection has lacked the type. It may have ended at an earlier start. */
    private boolean hasSkipped(Known own, String type) {
        long upTo = own.position();
        long after = -1;
        for (var definition : own.definitions().reversed()) {
            if (!definition.types().contains(type)) after = definition.position();
            else if (after < 0) upTo = definition.position();
            else break;
        }
        if (after < 0 || after >= upTo) return false;
        var first = events.peek(after, List.of(type), Shard.WHOLE).events();
        return !first.isEmpty() && first.getFirst().position() <= upTo;
    }

    private static ConfigurationException refusal(Projection projection, String why) {
        return new ConfigurationException("Projection " + projection.name() + " " + why);
    }
}
