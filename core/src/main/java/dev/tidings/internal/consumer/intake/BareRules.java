package dev.tidings.internal.consumer.intake;

import static java.util.Objects.requireNonNull;

import dev.tidings.AttributeRules;
import dev.tidings.ConfigurationException;
import dev.tidings.Place;
import dev.tidings.spi.MessageTypes;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a subscription for messages without CloudEvents' attributes.
 *
 * @param sources by the name of a type; {@link #ANY_TYPE} for all others
 */
public record BareRules(
        @Nullable Place type, @Nullable Place id, @Nullable Place subject, Map<String, URI> sources) {

    public static final BareRules NONE = new BareRules(null, null, null, Map.of());

    static final String ANY_TYPE = "";

    public BareRules {
        sources = Map.copyOf(sources);
    }

    public BareRules type(Place place) {
        return new BareRules(requireNonNull(place, "place"), id, subject, sources);
    }

    public BareRules id(Place place) {
        return new BareRules(type, requireNonNull(place, "place"), subject, sources);
    }

    public BareRules subject(Place place) {
        return new BareRules(type, id, requireNonNull(place, "place"), sources);
    }

    public BareRules source(URI source, Class<?>... types) {
        if (source.toString().isEmpty() || !AttributeRules.isSource(source))
            throw new ConfigurationException("The source of assumeSource(…) must be a URI of 1 to 1,024 bytes.");
        var more = new HashMap<>(sources);
        if (types.length == 0) more.put(ANY_TYPE, source);
        for (var known : MessageTypes.of(types).all()) more.put(known.name(), source);
        return new BareRules(type, id, subject, more);
    }

    /** @throws ConfigurationException if both have the same setting with different values */
    public BareRules and(BareRules other, String queue) {
        var both = new HashMap<>(sources);
        other.sources.forEach((name, source) -> both.put(name, either(both.get(name), source, "assumeSource", queue)));
        return new BareRules(
                either(type, other.type, "typeFrom", queue),
                either(id, other.id, "idFrom", queue),
                either(subject, other.subject, "subjectFrom", queue),
                both);
    }

    private static <T> @Nullable T either(@Nullable T one, @Nullable T other, String setting, String queue) {
        if (one != null && other != null && !one.equals(other))
            throw new ConfigurationException("Subscription " + queue + ": two subscriptions set " + setting + ", to "
                    + one + " and to " + other + ". Set it in one place.");
        return one == null ? other : one;
    }
}
