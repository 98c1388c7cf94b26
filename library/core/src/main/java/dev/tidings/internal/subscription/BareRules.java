package dev.tidings.internal.subscription;

import static java.util.Objects.requireNonNull;

import dev.tidings.AttributeRules;
import dev.tidings.ConfigurationException;
import dev.tidings.Place;
import dev.tidings.spi.MessageTypes;
import java.net.URI;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a subscription for messages without CloudEvents' attributes.
 *
 * @param sources by the class of a type, the latest last; {@code Object} for all others
 * @param isAlways whether attributes in headers are ignored
 * @param isTolerant whether bare messages may lack the id and the subject that the subscription needs
 * @param inherited the classes that have only the handler of a parent
 * @param isIdSubject whether the subject of another program's message may be its id
 */
public record BareRules(
        @Nullable Place type,
        @Nullable Place id,
        @Nullable Place subject,
        Map<Class<?>, URI> sources,
        boolean isAlways,
        boolean isTolerant,
        Set<Class<?>> inherited,
        boolean isIdSubject) {

    public static final BareRules NONE = new BareRules(null, null, null, Map.of(), false, false, Set.of(), false);

    /** The type of a foreign record without a value. */
    public static final String TOMBSTONE_TYPE = "kafka.tombstone";

    public static final String ANY_TYPE = "";

    public BareRules {
        sources = Collections.unmodifiableMap(new LinkedHashMap<>(sources));
    }

    public static BareRules tolerating(Place type) {
        return new BareRules(type, null, null, Map.of(), false, true, Set.of(), false);
    }

    public BareRules type(Place place) {
        return new BareRules(
                requireNonNull(place, "place"), id, subject, sources, isAlways, isTolerant, inherited, isIdSubject);
    }

    public BareRules id(Place place) {
        return new BareRules(
                type, requireNonNull(place, "place"), subject, sources, isAlways, isTolerant, inherited, isIdSubject);
    }

    public BareRules subject(Place place) {
        return new BareRules(
                type, id, requireNonNull(place, "place"), sources, isAlways, isTolerant, inherited, isIdSubject);
    }

    public BareRules source(URI source, Class<?>... types) {
        if (source.toString().isEmpty() || !AttributeRules.isSource(source))
            throw new ConfigurationException("The source of assumeSource(…) must be a URI of 1 to 1,024 bytes.");
        var more = new LinkedHashMap<>(sources);
        if (types.length == 0) more.put(Object.class, source);
        for (var each : types) more.putLast(each, source);
        return new BareRules(type, id, subject, more, isAlways, isTolerant, inherited, isIdSubject);
    }

    /** Returns whether a foreign record may get its position as its id. Tombstones and types without a class do. */
    public boolean usePositions(Set<RoutePattern> patterns) {
        return Place.messageId().equals(id)
                || patterns.stream()
                        .anyMatch(each -> type != null || each.pattern().equals(TOMBSTONE_TYPE));
    }

    public BareRules always() {
        return new BareRules(type, id, subject, sources, true, isTolerant, inherited, isIdSubject);
    }

    public BareRules idIsSubject() {
        return new BareRules(type, id, subject, sources, isAlways, isTolerant, inherited, true);
    }

    /** Returns whether the subscription reads no bare messages. */
    public boolean areNone() {
        return equals(NONE) || equals(NONE.idIsSubject());
    }

    /** Gives a subtype the source of its parent, unless it has its own. */
    public BareRules inheriting(Class<?> subtype, Class<?> parent) {
        if (type == null) return this;
        var more = new LinkedHashMap<>(sources);
        if (sources.containsKey(parent)) more.putIfAbsent(subtype, sources.get(parent));
        var classes = new HashSet<>(inherited);
        classes.add(subtype);
        return new BareRules(type, id, subject, more, isAlways, isTolerant, Set.copyOf(classes), isIdSubject);
    }

    /** @throws ConfigurationException if one value names two of the types */
    public void requireDistinct(String queue, HandledTypes types) {
        if (type == null) return;
        var unused = new BareTypes(queue, Lookup.of(type), types, inherited);
    }

    /** Returns the sources by the name of a type; {@link #ANY_TYPE} stands for all others. */
    public Map<String, URI> sourcesByName(MessageTypes known) {
        var byName = new HashMap<String, URI>();
        sources.forEach((root, source) -> {
            if (root == Object.class) byName.put(ANY_TYPE, source);
            else for (var each : known.resolve(List.of(root)).all()) byName.put(each.name(), source);
        });
        return byName;
    }

    /** @throws ConfigurationException if both have the same setting with different values */
    public BareRules and(BareRules other, String queue) {
        var both = new LinkedHashMap<>(sources);
        other.sources.forEach((root, source) -> both.put(root, either(both.get(root), source, "assumeSource", queue)));
        return new BareRules(
                either(type, other.type, "typeFrom", queue),
                either(id, other.id, "idFrom", queue),
                either(subject, other.subject, "subjectFrom", queue),
                both,
                isAlways || other.isAlways,
                isTolerant && other.isTolerant,
                inherited,
                isIdSubject || other.isIdSubject);
    }

    private static <T> @Nullable T either(@Nullable T one, @Nullable T other, String setting, String queue) {
        if (one != null && other != null && !one.equals(other))
            throw new ConfigurationException("Subscription " + queue + ": two subscriptions set " + setting + ", to "
                    + one + " and to " + other + ". Set it in one place.");
        return one == null ? other : one;
    }
}
