package dev.tidings.internal.subscription;

import dev.tidings.ConfigurationException;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The types of one queue, with the handler for each of their exchanges. Thread-safe. */
public final class HandledTypes {

    private final String queue;
    private final ExchangePast past;
    private final MessageTypes types;

    /** By the name of a type, then by exchange. */
    private final Map<String, Map<String, HandlerKey>> handlers = new HashMap<>();

    private final Map<String, MessageTypes> byExchange = new HashMap<>();
    private final MessageTypes fromOtherExchanges;

    /** A message that remembers whether it is for another version. */
    public interface Asked {
        IncomingMessage incoming();

        boolean isForOtherVersion(BooleanSupplier question);
    }

    /** @throws ConfigurationException if a message would have two handlers, or a type lacks its handler's exchange */
    public HandledTypes(String queue, MessageTypes known, Collection<HandlerKey> keys, ExchangePast past) {
        this.queue = queue;
        this.past = past;
        this.types = known.resolve(keys.stream().map(HandlerKey::type).toList());
        for (var key : keys) for (var type : known.resolve(List.of(key.type())).all()) add(type, key);
        for (var type : types.all())
            for (var each : type.exchanges()) byExchange.computeIfAbsent(each, this::takenFrom);
        byExchange.computeIfAbsent("", this::takenFrom);
        this.fromOtherExchanges = only(type -> defaultHandlerOf(type) != null);
    }

    private void add(MessageType type, HandlerKey key) {
        var exchange = key.exchangeOf(type);
        if (!type.exchanges().contains(exchange))
            throw new ConfigurationException("Subscription " + queue + " takes " + type.name() + " from '" + exchange
                    + "', but the type declares only " + type.exchanges()
                    + ". Correct the name, or add it to otherExchanges of the event.");
        var other =
                handlers.computeIfAbsent(type.name(), any -> new TreeMap<>()).put(exchange, key);
        if (other == null) return;
        var twice = "Subscription " + queue + " has two handlers for "
                + type.javaClass().getName();
        if (other.type() == key.type()) throw new ConfigurationException(twice + " from " + exchange + ". Remove one.");
        throw new ConfigurationException(twice
                + (type.isEventClass()
                        ? ". Remove one, or declare its parent as an EventClass too."
                        : ": one for the record and one for its sealed interface. Remove one."));
    }

    private MessageTypes takenFrom(String exchange) {
        return only(type -> handlerOf(type, exchange) != null);
    }

    private MessageTypes only(Predicate<MessageType> isWanted) {
        var wanted = types.all().stream()
                .filter(isWanted)
                .map(MessageType::javaClass)
                .toList();
        return wanted.size() == types.all().size() ? types : types.resolve(wanted);
    }

    public MessageTypes types() {
        return types;
    }

    /** Returns the exchanges to which the queue is bound for a type. */
    public Set<String> exchangesOf(MessageType type) {
        return handlersOf(type).keySet();
    }

    /** Returns the types that have a handler for the exchange of this message. Any other type is unknown. */
    public MessageTypes typesFor(IncomingMessage message) {
        return byExchange.getOrDefault(Route.of(message).exchange(), fromOtherExchanges);
    }

    public @Nullable HandlerKey handlerOf(String typeName, IncomingMessage message) {
        var type = types.named(typeName);
        return type == null ? null : handlerOf(type, Route.of(message).exchange());
    }

    /**
     * A handler that names no exchange also takes the undeclared ones, because exchanges can be renamed or bound to each
     * other. A message straight to the queue goes to the only handler.
     */
    private @Nullable HandlerKey handlerOf(MessageType type, String exchange) {
        var all = handlersOf(type);
        if (type.exchanges().contains(exchange)) return all.get(exchange);
        return exchange.isEmpty() && all.size() == 1 ? all.values().iterator().next() : defaultHandlerOf(type);
    }

    /** Returns whether the message's exchange is undeclared here, and has its own handler in another version. */
    public boolean isForOtherVersion(String typeName, Asked message) {
        var type = types.named(typeName);
        var exchange = Route.of(message.incoming()).exchange();
        if (exchange.isEmpty() || (type != null && type.exchanges().contains(exchange))) return false;
        return message.isForOtherVersion(() -> past.isOfOtherVersion(queue, typeName, exchange));
    }

    /** Returns the message's exchange if that sets it apart from those of its type's first exchange, or else null. */
    public @Nullable String otherExchangeOf(String typeName, Asked message) {
        var type = types.named(typeName);
        var exchange = Route.of(message.incoming()).exchange();
        if (isForOtherVersion(typeName, message)) return exchange;
        if (type == null || exchange.isEmpty() || past.isFirst(queue, type, exchange)) return null;
        return type.exchanges().contains(exchange) || defaultHandlerOf(type) == null ? exchange : null;
    }

    private @Nullable HandlerKey defaultHandlerOf(MessageType type) {
        var key = handlersOf(type).get(type.exchange());
        return key != null && key.exchange() == null ? key : null;
    }

    private Map<String, HandlerKey> handlersOf(MessageType type) {
        return handlers.getOrDefault(type.name(), Map.of());
    }
}
