package dev.tidings.spi;

import dev.tidings.ConfigurationException;
import dev.tidings.Subject;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A registered type of message: its name, record, contract and route. Immutable. */
public final class MessageType {

    private final String name;
    private final String version;
    private final Kind kind;
    private final Class<? extends Record> dataClass;
    private final String exchange;
    private final String routingKey;
    private final URI dataschema;
    private final boolean mustRoute;
    private final @Nullable Method subjectAccessor;
    private final @Nullable Map<String, String> binaryHeaders;

    /** @param subjectAccessor reads the component with {@link Subject}; null if there is none */
    MessageType(
            String name,
            String version,
            Kind kind,
            Class<? extends Record> dataClass,
            String exchange,
            String routingKey,
            URI dataschema,
            boolean mustRoute,
            @Nullable Method subjectAccessor) {
        this.name = name;
        this.version = version;
        this.kind = kind;
        this.dataClass = dataClass;
        this.exchange = exchange;
        this.routingKey = routingKey;
        this.dataschema = dataschema;
        this.mustRoute = mustRoute;
        this.subjectAccessor = subjectAccessor;
        this.binaryHeaders = DeclaredHeaders.of(dataClass);
    }

    /** The kinds of messages. */
    public enum Kind {
        /** A fact for any number of subscribers. */
        EVENT("events"),
        /** A request to one owner. */
        COMMAND("commands"),
        /**
         * The answer to a command. It goes through the default exchange to the queue in the command's return address.
         */
        REPLY("");

        private final String exchangeSuffix;

        Kind(String exchangeSuffix) {
            this.exchangeSuffix = exchangeSuffix;
        }

        String exchangeFor(String typeName) {
            return this == REPLY ? "" : typeName.substring(0, typeName.indexOf('.')) + "." + exchangeSuffix;
        }
    }

    /** Returns the name on the wire. */
    public String name() {
        return name;
    }

    /** Returns the semantic version of the contract. */
    public String version() {
        return version;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the application's record. */
    public Class<? extends Record> dataClass() {
        return dataClass;
    }

    /** Returns the exchange; empty for a reply. */
    public String exchange() {
        return exchange;
    }

    /** Returns whether queues are bound for it. Replies need no binding. */
    public boolean isBound() {
        return kind != Kind.REPLY;
    }

    /** Returns the routing key. A reply uses the name of its queue instead. */
    public String routingKey() {
        return routingKey;
    }

    /** Returns the URI of the contract, which ends in the version. */
    public URI dataschema() {
        return dataschema;
    }

    /** Returns whether each message needs a queue: commands, replies, and events that require a subscriber. */
    public boolean mustRoute() {
        return mustRoute;
    }

    /** Returns whether messages go out in {@linkplain dev.tidings.BinaryMode binary mode}. */
    public boolean isBinary() {
        return binaryHeaders != null;
    }

    /** Returns the headers that {@link dev.tidings.BinaryMode} declares, by name. */
    public Map<String, String> headers() {
        return binaryHeaders == null ? Map.of() : binaryHeaders;
    }

    /** Returns the subject of a message with this data, or null if its type has none. */
    public @Nullable String subjectOf(Record data) {
        if (subjectAccessor == null) return null;
        try {
            Object subject = subjectAccessor.invoke(data);
            if (subject instanceof Optional<?> optional) subject = optional.orElse(null);
            return subject == null ? null : subject.toString();
        } catch (ReflectiveOperationException e) {
            throw new ConfigurationException("Cannot read the @Subject of " + dataClass.getName(), e);
        }
    }
}
