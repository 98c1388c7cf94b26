package dev.tidings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Options for publishing one message. Immutable: each setter returns new options. */
public final class PublishOptions {

    private static final PublishOptions NONE =
            new PublishOptions(null, null, null, null, Map.of(), new Route(null, null));

    private final @Nullable String id;
    private final @Nullable Instant time;
    private final @Nullable String subject;
    private final @Nullable Correlation correlation;
    private final Map<String, String> extensions;
    private final Route route;

    private record Route(
            @Nullable String exchange, @Nullable String key) {}

    private PublishOptions(
            @Nullable String id,
            @Nullable Instant time,
            @Nullable String subject,
            @Nullable Correlation correlation,
            Map<String, String> extensions,
            Route route) {
        this.id = id;
        this.time = time;
        this.subject = subject;
        this.correlation = correlation;
        this.extensions = Map.copyOf(extensions);
        this.route = route;
    }

    /** Returns the default options. */
    public static PublishOptions none() {
        return NONE;
    }

    /**
     * Sets the id, 1 to 255 visible ASCII characters. Default: a new UUIDv7. To repeat a publish with an unknown
     * outcome, set the same id. Never use it for another message: subscribers would skip that as a duplicate.
     */
    public PublishOptions id(String id) {
        if (!Correlation.isValidId(id))
            throw new IllegalArgumentException("an id is 1 to 255 visible ASCII characters");
        return new PublishOptions(id, time, subject, correlation, extensions, route);
    }

    /**
     * Sets when the event happened. Default: now. A message older than a subscriber's
     * {@linkplain Tidings.Builder#inboxRetention(java.time.Duration) retention} becomes a dead letter there.
     */
    public PublishOptions time(Instant time) {
        return new PublishOptions(id, time, subject, correlation, extensions, route);
    }

    /** Sets the subject. Default: the component with {@link Subject}. */
    public PublishOptions subject(String subject) {
        return new PublishOptions(id, time, subject, correlation, extensions, route);
    }

    /** Sets the correlation. Default: the correlation of the transaction, or a new business transaction. */
    public PublishOptions correlation(Correlation correlation) {
        return new PublishOptions(id, time, subject, correlation, extensions, route);
    }

    /**
     * Adds a CloudEvents extension attribute.
     *
     * @param name 1 to 20 lower-case letters or digits
     * @param value at most 1,024 characters
     */
    public PublishOptions extension(String name, String value) {
        requireExtensionName(name);
        var more = new HashMap<>(extensions);
        more.put(name, value);
        return new PublishOptions(id, time, subject, correlation, more, route);
    }

    /**
     * Sets the routing key, such as {@code order.eu}. It must match the {@linkplain EventType#routingKey() pattern of the
     * type}, such as {@code order.*}, because subscribers bind that. Default: the type's routing key.
     *
     * @param routingKey at most 255 bytes, without control characters
     */
    public PublishOptions routingKey(String routingKey) {
        if (routingKey.getBytes(UTF_8).length > 255 || !(routingKey.isEmpty() || AttributeRules.isSubject(routingKey)))
            throw new IllegalArgumentException("a routing key is at most 255 bytes, without control characters");
        return new PublishOptions(id, time, subject, correlation, extensions, new Route(route.exchange(), routingKey));
    }

    /**
     * Sets the exchange, which on Kafka is the topic. The type must {@linkplain EventType#otherExchanges() declare it}.
     * Default: the type's {@linkplain EventType#exchange() exchange}.
     */
    public PublishOptions exchange(String exchange) {
        return new PublishOptions(
                id,
                time,
                subject,
                correlation,
                extensions,
                new Route(requireNonNull(exchange, "exchange"), route.key()));
    }

    /** Returns the exchange, or null for the default. */
    public @Nullable String exchange() {
        return route.exchange();
    }

    /** Returns the routing key, or null for the default. */
    public @Nullable String routingKey() {
        return route.key();
    }

    /** Returns the id, or null for the default. */
    public @Nullable String id() {
        return id;
    }

    /** Returns the time, or null for the default. */
    public @Nullable Instant time() {
        return time;
    }

    /** Returns the subject, or null for the default. */
    public @Nullable String subject() {
        return subject;
    }

    /** Returns the correlation, or null for the default. */
    public @Nullable Correlation correlation() {
        return correlation;
    }

    /** Returns the extension attributes by name. */
    public Map<String, String> extensions() {
        return extensions;
    }

    private static void requireExtensionName(String name) {
        if (AttributeRules.RESERVED.contains(name))
            throw new IllegalArgumentException("'" + name + "' is an attribute of every message, not an extension");
        if (!AttributeRules.isExtensionName(name))
            throw new IllegalArgumentException(
                    "a CloudEvents extension name is 1 to 20 lower-case letters or digits: '" + name + "'");
    }
}
