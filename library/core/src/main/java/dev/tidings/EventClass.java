package dev.tidings;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Declares a class as an event without changing it: a JavaBean, a Lombok or Kotlin class, or a record from another jar.
 * Immutable: each setter returns a new declaration. Pass it to the builder of Tidings; in Spring, define it as a bean.
 *
 * <p>The application's own mapper writes and reads the class, so Tidings checks neither nulls nor mutability. An object
 * is encoded when it is published; later changes have no effect. Messages use {@linkplain BinaryMode binary mode}, with
 * the name of the object's class in the header {@code __TypeId__}, as Spring AMQP expects.
 *
 * <p>A declaration also covers subclasses without one of their own. Subscribers read them as the declared class, which
 * therefore needs {@code JsonTypeInfo}. A subclass with its own declaration is read as itself, and also reaches the
 * handlers of its parents. The event store and {@link Personal} need annotated records.
 */
public final class EventClass<T> {

    private final Class<T> type;
    private final String name;
    private final String version;
    private final Route route;
    private final @Nullable Function<? super T, ? extends @Nullable Object> subject;

    private final @Nullable Codec<? super T> codec;

    private record Route(@Nullable String exchange, List<String> others, String key, Map<String, String> headers) {}

    private EventClass(
            Class<T> type,
            String name,
            String version,
            Route route,
            @Nullable Function<? super T, ? extends @Nullable Object> subject,
            @Nullable Codec<? super T> codec) {
        this.codec = codec;
        this.type = requireNonNull(type, "type");
        this.name = requireNonNull(name, "name");
        this.version = requireNonNull(version, "version");
        this.route = route;
        this.subject = subject;
    }

    /** Returns a declaration with a name on the wire. Rules and defaults are those of {@link EventType}. */
    public static <T> EventClass<T> of(Class<T> type, String name) {
        return new EventClass<>(type, name, "", new Route(null, List.of(), name, Map.of()), null, null);
    }

    /** Sets the semantic version, for {@linkplain Upcaster upcasters}. */
    public EventClass<T> version(String version) {
        return new EventClass<>(type, name, version, route, subject, codec);
    }

    /** Sets the exchange. An empty one sends straight to the queue that the routing key names. */
    public EventClass<T> exchange(String exchange) {
        return with(new Route(requireNonNull(exchange, "exchange"), route.others(), route.key(), route.headers()));
    }

    /** Sets further exchanges, or topics, that carry this event. See {@link EventType#otherExchanges()}. */
    public EventClass<T> otherExchanges(List<String> others) {
        return with(new Route(route.exchange(), List.copyOf(others), route.key(), route.headers()));
    }

    /**
     * Sets the routing key, which may be empty. With a pattern such as {@code order.*}, each message needs
     * {@linkplain PublishOptions#routingKey(String) its own key}.
     */
    public EventClass<T> routingKey(String routingKey) {
        return with(
                new Route(route.exchange(), route.others(), requireNonNull(routingKey, "routingKey"), route.headers()));
    }

    /** Adds a header as {@link BinaryMode#headers} does, such as another {@code __TypeId__}. An empty one is not sent. */
    public EventClass<T> header(String name, String value) {
        var more = new HashMap<>(route.headers());
        more.put(name, value);
        return with(new Route(route.exchange(), route.others(), route.key(), Map.copyOf(more)));
    }

    /** Sets the function that returns an event's {@link Subject}, or null for none. Default: no subject. */
    public EventClass<T> subject(Function<? super T, ? extends @Nullable Object> subject) {
        return new EventClass<>(type, name, version, route, requireNonNull(subject, "subject"), codec);
    }

    /**
     * Sets the codec that writes and reads the body, instead of the mapper for JSON. Messages then have no
     * {@code __TypeId__}. Such a type cannot have upcasters, and no saga can start with it or wait for it.
     *
     * <p>If the codec returns a subclass that has a handler of its own on the queue, that handler runs. So one topic can
     * carry several types, if you declare their parent too.
     */
    public EventClass<T> codec(Codec<? super T> codec) {
        return new EventClass<>(type, name, version, route, subject, requireNonNull(codec, "codec"));
    }

    /** Returns the codec, or null for JSON. */
    public @Nullable Codec<? super T> codec() {
        return codec;
    }

    private EventClass<T> with(Route other) {
        return new EventClass<>(type, name, version, other, subject, codec);
    }

    public Class<T> type() {
        return type;
    }

    public String name() {
        return name;
    }

    /** Returns the version; empty for the default. */
    public String version() {
        return version;
    }

    /** Returns the exchange, or null for the default. */
    public @Nullable String exchange() {
        return route.exchange();
    }

    public List<String> otherExchanges() {
        return route.others();
    }

    public String routingKey() {
        return route.key();
    }

    public Map<String, String> headers() {
        return route.headers();
    }

    /** Returns whether {@link #subject(Function)} has set a function. */
    public boolean declaresSubject() {
        return subject != null;
    }

    /** Returns the subject of an object of the declared class, or null. */
    public @Nullable Object subjectOf(Object event) {
        return subject == null ? null : subject.apply(type.cast(event));
    }

    /**
     * Stands for an event that is no record, where an interface has a {@link Record}: in
     * {@link MessageInterceptor#publishing}, and in an application's own implementation of {@link Publisher}.
     */
    public record Carrier(Object event) {

        public Carrier {
            requireNonNull(event, "event");
        }

        /** Returns a record itself, and any other event in a carrier. */
        public static Record wrap(Object event) {
            return event instanceof Record record ? record : new Carrier(event);
        }

        /** Returns the event in a carrier, and any other data itself. */
        public static Object unwrap(Object data) {
            return data instanceof Carrier(var event) ? event : data;
        }
    }
}
