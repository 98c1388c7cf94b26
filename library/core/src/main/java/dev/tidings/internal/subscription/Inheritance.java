package dev.tidings.internal.subscription;

import dev.tidings.ConfigurationException;
import dev.tidings.Subscription;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the {@link Subtypes} of a subscription the handler and the settings of their nearest parent. The application has
 * not named them, so a subtype that does not fit the queue is left out with a warning, and the start succeeds.
 */
public final class Inheritance {
    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final QueueSubscription declared;
    private final MessageTypes known;
    private final MessageFormat format;
    private final Set<Candidate> leftOut = new HashSet<>();

    /** A subtype on one of its exchanges, with the nearest handlers for that exchange. */
    private record Candidate(MessageType type, String exchange, List<HandlerKey> parents, boolean hasDeclaredParent) {}

    private Inheritance(Subscription subscription, MessageTypes known, MessageFormat format) {
        this.declared = QueueSubscription.from(subscription).resolvedBy(known);
        this.known = known;
        this.format = format;
    }

    /** @param known all types of the application */
    public static QueueSubscription resolve(Subscription subscription, MessageTypes known, MessageFormat format) {
        return new Inheritance(subscription, known, format).resolve();
    }

    private QueueSubscription resolve() {
        var candidates = candidates();
        if (candidates.isEmpty()) return declared;
        var resolved = withFitting(candidates);
        if (!leftOut.isEmpty()) {
            // Of two subtypes that clash, the first must go too: it would be mistaken for the second.
            var unused = withFitting(candidates.reversed());
            resolved = withFitting(
                    candidates.stream().filter(each -> !leftOut.contains(each)).toList());
        }
        if (declared.isOwn()) return resolved; // its engine guards against loops
        for (var parent : declared.handlerKeys()) resolved = guarded(resolved, parent, candidates);
        return resolved;
    }

    private List<Candidate> candidates() {
        var candidates = new ArrayList<Candidate>();
        var byHandlers = new HashMap<List<HandlerKey>, Subtypes>();
        for (var type : known.all())
            for (var exchange : type.exchanges()) {
                var keys = declared.handlerKeys().stream()
                        .filter(key -> key.exchangeOf(type).equals(exchange))
                        .toList();
                var subtypes = byHandlers.computeIfAbsent(
                        keys,
                        any -> new Subtypes(
                                known, keys.stream().map(HandlerKey::type).toList()));
                if (!subtypes.has(type) || goesElsewhere(type, exchange)) continue;
                var parents = subtypes.nearestTo(type).stream()
                        .flatMap(parent -> keys.stream().filter(key -> key.type() == parent))
                        .toList();
                if (!parents.isEmpty() && parents.stream().allMatch(parent -> isCodedElsewhere(parent, exchange)))
                    continue;
                candidates.add(new Candidate(type, exchange, parents, subtypes.hasDeclaredParent(type)));
            }
        candidates.sort(Comparator.comparing(each -> each.type().name()));
        return candidates;
    }

    /** All generated classes have one parent, so with a codec it stands only for its own exchanges. */
    private boolean isCodedElsewhere(HandlerKey parent, String exchange) {
        return known.all().stream()
                .anyMatch(each -> each.javaClass() == parent.type()
                        && each.codec() != null
                        && !each.exchanges().contains(exchange));
    }

    /** Returns whether a type goes straight to another queue, or to a handler for a pattern. */
    private boolean goesElsewhere(MessageType type, String exchange) {
        if (!type.isBound() && (declared.isBroadcast() || !new KeyPattern(type.routingKey()).matches(declared.queue())))
            return true;
        return declared.patterns().stream().anyMatch(each -> each.matches(exchange, type.routingKey(), type.name()));
    }

    private QueueSubscription withFitting(List<Candidate> candidates) {
        var subscription = declared;
        for (var candidate : candidates) {
            try {
                subscription = with(subscription, candidate);
            } catch (ConfigurationException e) {
                if (leftOut.add(candidate))
                    log.warn(
                            "handler does not get a subclass, queue={} type={}; this matters only if it needs the type: {}",
                            declared.queue(),
                            candidate.type().name(),
                            e.getMessage());
            }
        }
        return subscription;
    }

    private QueueSubscription with(QueueSubscription subscription, Candidate candidate) {
        var type = candidate.type();
        var parents = candidate.parents();
        if (parents.stream().map(declared.handlers()::of).distinct().count() > 1)
            throw new ConfigurationException("The handlers for "
                    + parents.stream().map(each -> each.type().getName()).toList()
                    + " are equally near. Add a handler for "
                    + type.javaClass().getName() + ".");
        var bindings = subscription
                .reach()
                .bindings()
                .inheriting(type, parents.getFirst().type());
        if (bindings == null) return subscription;
        var wider =
                subscription.handlingAs(type.javaClass(), parents.getFirst()).with(bindings);
        wider.bareRules().requireDistinct(wider.queue(), wider.handledTypes());
        bindings.check().accept(wider);
        format.requireReadable(known.resolve(List.of(type.javaClass())));
        return wider;
    }

    private QueueSubscription guarded(QueueSubscription resolved, HandlerKey parent, List<Candidate> candidates) {
        var inherited = candidates.stream()
                .filter(each -> each.hasDeclaredParent() && each.parents().contains(parent))
                .map(Candidate::type)
                .filter(type -> resolved.handlerKeys().contains(new HandlerKey(type.javaClass(), parent.exchange())))
                .toList();
        for (var type : inherited) declared.reach().bindings().warnOfUnasked(type, parent.type(), declared.queue());
        if (inherited.isEmpty()) return resolved;
        var own = new OwnSubtypes(declared.queue(), parent.type(), inherited);
        var handling = declared.handlers().of(parent);
        return resolved.with(resolved.handlers().replacing(handling, own.around(handling)));
    }
}
