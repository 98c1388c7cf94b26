package dev.tidings.internal.consumer;

import dev.tidings.ConfigurationException;
import dev.tidings.Subscription;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.spi.Broker;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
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
    private final Broker broker;
    private final Subtypes subtypes;
    private final Set<MessageType> leftOut = new HashSet<>();

    private Inheritance(Subscription subscription, MessageTypes known, MessageFormat format, Broker broker) {
        this.declared = QueueSubscription.from(subscription).resolvedBy(known);
        this.known = known;
        this.format = format;
        this.broker = broker;
        this.subtypes = new Subtypes(known, declared.handled());
    }

    /** @param known all types of the application */
    public static QueueSubscription resolve(
            Subscription subscription, MessageTypes known, MessageFormat format, Broker broker) {
        return new Inheritance(subscription, known, format, broker).resolve();
    }

    private QueueSubscription resolve() {
        var candidates =
                subtypes.all().stream().filter(type -> !goesElsewhere(type)).toList();
        if (candidates.isEmpty()) return declared;
        var resolved = withFitting(candidates);
        if (!leftOut.isEmpty()) {
            // Of two subtypes that clash, the first must go too: it would be mistaken for the second.
            var unused = withFitting(candidates.reversed());
            resolved = withFitting(
                    candidates.stream().filter(type -> !leftOut.contains(type)).toList());
        }
        if (declared.jointHandler() != null) return resolved; // a saga guards its start, and its waits cannot loop
        for (var parent : declared.handled()) resolved = guarded(resolved, parent, candidates);
        return resolved;
    }

    /** Returns whether a type goes straight to another queue, or to a handler for a pattern. */
    private boolean goesElsewhere(MessageType type) {
        if (!type.isBound() && (declared.isBroadcast() || !new KeyPattern(type.routingKey()).matches(declared.queue())))
            return true;
        return declared.patterns().stream()
                .anyMatch(each -> each.matches(type.exchange(), type.routingKey(), type.name()));
    }

    private QueueSubscription withFitting(List<MessageType> types) {
        var subscription = declared;
        for (var type : types) {
            try {
                subscription = with(subscription, type);
            } catch (ConfigurationException e) {
                if (leftOut.add(type))
                    log.warn(
                            "handler does not get a subclass, queue={} type={}; this matters only if it needs the type: {}",
                            declared.queue(),
                            type.name(),
                            e.getMessage());
            }
        }
        return subscription;
    }

    private QueueSubscription with(QueueSubscription subscription, MessageType type) {
        var parents = subtypes.nearestTo(type);
        if (parents.stream().map(declared.handlers()::of).distinct().count() > 1)
            throw new ConfigurationException("The handlers for "
                    + parents.stream().map(Class::getName).toList() + " are equally near. Add a handler for "
                    + type.javaClass().getName() + ".");
        var bindings = subscription.reach().bindings().inheriting(type, parents.getFirst());
        if (bindings == null) return subscription;
        var wider =
                subscription.handlingAs(type.javaClass(), parents.getFirst()).with(bindings);
        wider.bareRules().requireDistinct(wider.queue(), wider.types());
        var sources = Consumers.sourcesWithoutOrder(wider, broker);
        if (sources.size() > 1)
            throw new ConfigurationException("The queue is ordered, but this broker has no order between "
                    + String.join(" and ", sources) + ". Handle the subclass on another queue.");
        bindings.check().accept(wider);
        format.requireReadable(known.resolve(List.of(type.javaClass()))); // last: the format notes the type as handled
        return wider;
    }

    private QueueSubscription guarded(QueueSubscription resolved, Class<?> parent, List<MessageType> candidates) {
        var inherited = candidates.stream()
                .filter(subtypes::hasDeclaredParent)
                .filter(type -> resolved.handled().contains(type.javaClass())
                        && subtypes.nearestTo(type).contains(parent))
                .toList();
        for (var type : inherited) declared.reach().bindings().warnOfUnasked(type, parent, declared.queue());
        if (inherited.isEmpty()) return resolved;
        var own = new OwnSubtypes(declared.queue(), parent, inherited);
        var handling = declared.handlers().of(parent);
        return resolved.with(resolved.handlers().replacing(handling, own.around(handling)));
    }
}
