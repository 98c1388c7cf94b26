package dev.tidings.eventstore;

import dev.tidings.Backoff;
import dev.tidings.ConfigurationException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Code that follows the events of all streams and keeps a read model up to date. Add it with
 * {@code Tidings.builder().project(…)}. Immutable: each setter returns a new projection.
 *
 * <p>Changes through {@code tx.connection()} take effect once, because they commit together with the projection's
 * position. Events come one at a time, in the order of their positions. One instance of the application handles them;
 * if it stops, another one takes over.
 *
 * <p>A failing event is tried again. After the last attempt its stream is parked: the projection skips it, and
 * tries it again after growing pauses for about a day. {@link Projections#retry} does so at once.
 *
 * <p>The start fails after a change that would apply stored events twice, or leave some out.
 */
public final class Projection {

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,99}");
    private static final Pattern VERSIONED = Pattern.compile(".*\\.v\\d+");
    private static final Pattern RELATION = Pattern.compile("([a-z_][a-z0-9_]*\\.)?[a-z_][a-z0-9_]*");
    private static final int MOST_SHARDS = 64;
    private static final Duration SHORTEST_LEASE = Duration.ofSeconds(1);

    private final String family;
    private final Map<Class<?>, EventHandler<?>> handlers;
    private final Settings settings;
    private final @Nullable Duration timeout;
    private final Changes changes;

    /**
     * The settings of a projection, as its setters explain them.
     *
     * @param startsNow see {@link Projection#fromNow}
     * @param tables the tables by their views
     */
    public record Settings(
            int version, int shards, boolean startsNow, Duration lease, Backoff retry, Map<String, String> tables) {

        public Settings {
            if (version < 1) throw new ConfigurationException("The version of a projection is 1 or more: " + version);
            if (shards < 1 || shards > MOST_SHARDS)
                throw new ConfigurationException(
                        "A projection has 1 to " + MOST_SHARDS + " shards, not " + shards + ".");
            if (lease.compareTo(SHORTEST_LEASE) < 0)
                throw new ConfigurationException("The lease of a projection is a second or more: " + lease);
            tables = Map.copyOf(tables);
        }
    }

    /**
     * What the application has said about the past of a projection.
     *
     * @param formerNames see {@link Projection#formerly}; absent without that call
     * @param handledFromNow see {@link Projection#onFromNow}
     * @param hasOwnTarget see {@link Projection#ownTarget}
     */
    public record Changes(Optional<Set<String>> formerNames, Set<Class<?>> handledFromNow, boolean hasOwnTarget) {

        private static final Changes NONE = new Changes(Optional.empty(), Set.of(), false);

        public Changes {
            formerNames = formerNames.map(Set::copyOf);
            handledFromNow = Set.copyOf(handledFromNow);
        }

        /** Returns whether the application has said that the projection continues no other one. */
        public boolean isNew() {
            return formerNames.filter(Set::isEmpty).isPresent();
        }
    }

    private Projection(
            String family,
            Map<Class<?>, EventHandler<?>> handlers,
            Settings settings,
            @Nullable Duration timeout,
            Changes changes) {
        this.changes = changes;
        this.family = family;
        this.handlers = Map.copyOf(handlers);
        this.settings = settings;
        this.timeout = timeout;
    }

    /**
     * Returns a projection without handlers. It begins with the first stored event.
     *
     * @param name 1 to 100 lower-case letters, digits, dots, hyphens and underscores, such as
     *     {@code orders-by-customer}
     * @throws ConfigurationException if the name is invalid, or ends in a version such as {@code .v2}
     */
    public static Projection named(String name) {
        if (!NAME.matcher(name).matches())
            throw new ConfigurationException("Invalid projection name '" + name
                    + "'. Use 1 to 100 lower-case letters, digits, dots, hyphens and underscores.");
        if (VERSIONED.matcher(name).matches())
            throw new ConfigurationException(
                    "Invalid projection name '" + name + "'. Leave out the version, and set it with version(…).");
        return new Projection(
                name,
                Map.of(),
                new Settings(
                        1, 1, false, Duration.ofSeconds(10), Backoff.exponential(Duration.ofMillis(100)), Map.of()),
                null,
                Changes.NONE);
    }

    /**
     * Adds a handler for a type of event.
     *
     * @param type a record, or a sealed interface of records
     * @throws ConfigurationException if the type already has a handler
     */
    public <T> Projection on(Class<T> type, EventHandler<? super T> handler) {
        var all = new LinkedHashMap<>(handlers);
        if (all.put(type, handler) != null)
            throw new ConfigurationException("Projection " + name() + " handles " + type.getName() + " twice.");
        return new Projection(family, all, settings, timeout, changes);
    }

    /**
     * Adds a handler to a projection that has run without it, and leaves out the events that the projection has passed. A
     * new version gives the handler all events.
     */
    public <T> Projection onFromNow(Class<T> type, EventHandler<? super T> handler) {
        var types = new HashSet<>(changes.handledFromNow);
        types.add(type);
        return on(type, handler).with(new Changes(changes.formerNames, types, changes.hasOwnTarget));
    }

    /**
     * Lets the projection go on where it was under a former name, with all its versions. Instances with the former name
     * stop working on it, and take it back after a rollback. You can remove the call when all instances have the new name.
     *
     * @param names without a version. None declares a new projection, although another one for its events is missing
     */
    public Projection formerly(String... names) {
        var former = Stream.of(names).map(name -> named(name).family).collect(Collectors.toSet());
        return with(new Changes(Optional.of(former), changes.handledFromNow, changes.hasOwnTarget));
    }

    /**
     * Declares that this version fills nothing that an earlier one has filled, for example because it has a search index
     * of its own. Tidings then does not check its {@linkplain #table tables}.
     */
    public Projection ownTarget() {
        return with(new Changes(changes.formerNames, changes.handledFromNow, true));
    }

    /**
     * Sets the version. Default 1. A new version begins with the first stored event and fills its own
     * {@linkplain #table tables}, while readers still see the old one. Tidings drops the messages that its handlers
     * publish, until {@link Projections#switchTo} makes it live.
     */
    public Projection version(int version) {
        return with(new Settings(
                version, settings.shards, settings.startsNow, settings.lease, settings.retry, settings.tables));
    }

    /**
     * Names a table that this version fills, and the view through which readers see it. Handlers write to the table.
     * {@link Projections#switchTo} compares the tables of two versions, then shows the new table in the view.
     *
     * @param view such as {@code customer_order}; the application creates it
     * @param table such as {@code customer_order_v2}
     * @throws ConfigurationException if a name is invalid
     */
    public Projection table(String view, String table) {
        for (var name : new String[] {view, table})
            if (!RELATION.matcher(name).matches())
                throw new ConfigurationException(
                        "Projection " + name() + ": '" + name
                                + "' is no name of a table or view. Use lower-case letters, digits and underscores, and a schema with a dot.");
        var tables = new LinkedHashMap<>(settings.tables);
        tables.put(view, table);
        return with(new Settings(
                settings.version, settings.shards, settings.startsNow, settings.lease, settings.retry, tables));
    }

    /**
     * Divides the streams into parts that several instances can handle at the same time. Events of one stream stay in
     * order. The number cannot change after the first start.
     *
     * <p>Each part gets every {@link PersonErased}, and goes on when all parts have applied it.
     *
     * @param shards 1 to 64, default 1
     */
    public Projection shards(int shards) {
        return with(new Settings(
                settings.version, shards, settings.startsNow, settings.lease, settings.retry, settings.tables));
    }

    /** Skips the events from before the first start of the projection. */
    public Projection fromNow() {
        return with(
                new Settings(settings.version, settings.shards, true, settings.lease, settings.retry, settings.tables));
    }

    /**
     * Sets how long the projection stays with an instance that has died. Default 10 s, at least 1 s. An instance that
     * freezes during a batch loses its transaction after six times as long. For slow handlers, see
     * {@link #timeout(Duration)}.
     */
    public Projection lease(Duration lease) {
        return with(new Settings(
                settings.version, settings.shards, settings.startsNow, lease, settings.retry, settings.tables));
    }

    /**
     * Sets the attempts at a failing event, and the delays between them. Default: eight attempts within about ten
     * seconds. Other events wait meanwhile.
     */
    public Projection retry(Backoff backoff) {
        return with(new Settings(
                settings.version, settings.shards, settings.startsNow, settings.lease, backoff, settings.tables));
    }

    /**
     * Sets how long the handler of one event may run. After this time, Tidings rolls back its transaction, interrupts
     * it, and counts the attempt as failed. Default: five minutes, or 30 times the lease if that is longer.
     *
     * <p>With this setting, the database allows the handler to run no statement for the whole time, and an instance
     * that freezes during a batch keeps the projection a little longer than that. Without it, a handler that is silent
     * for six times the lease loses its transaction once; its instance then allows the whole time.
     *
     * @param timeout positive, and at most a day
     */
    public Projection timeout(Duration timeout) {
        if (!timeout.isPositive() || timeout.compareTo(Duration.ofDays(1)) > 0)
            throw new ConfigurationException(
                    "Projection " + name() + ": timeout must be positive and at most a day, not " + timeout + ".");
        return new Projection(family, handlers, settings, timeout, changes);
    }

    /** Returns the timeout of a handler; empty for the default. */
    public Optional<Duration> timeout() {
        return Optional.ofNullable(timeout);
    }

    private Projection with(Settings changed) {
        return new Projection(family, handlers, changed, timeout, changes);
    }

    private Projection with(Changes said) {
        return new Projection(family, handlers, settings, timeout, said);
    }

    /** Returns what the application has said about the past. */
    public Changes changes() {
        return changes;
    }

    /** Returns the name with the version, such as {@code orders-by-customer.v2}. Version 1 has no suffix. */
    public String name() {
        return settings.version == 1 ? family : family + ".v" + settings.version;
    }

    /** Returns the name that all versions share. */
    public String family() {
        return family;
    }

    /** Returns the handlers by type. */
    public Map<Class<?>, EventHandler<?>> handlers() {
        return handlers;
    }

    /** Returns the settings. */
    public Settings settings() {
        return settings;
    }
}
