package dev.tidings.spi;

import dev.tidings.Codec;
import dev.tidings.ConfigurationException;
import dev.tidings.EventClass;
import dev.tidings.ShortForm;
import dev.tidings.internal.text.KeyText;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A registered type of message: its name, record, contract and route. Immutable. */
public final class MessageType {

    private final String name;
    private final String version;
    private final Kind kind;
    private final URI dataschema;
    private final Route route;
    private final Data data;
    private final List<String> exchanges;
    private final boolean isShortForm;

    /** @param headers null in structured mode */
    record Route(
            String exchange,
            List<String> others,
            String key,
            boolean isRequired,
            @Nullable Map<String, String> headers) {}

    record Data(
            Class<?> type,
            boolean isEventClass,
            boolean declaresSubject,
            boolean wantsOrder,
            Function<Object, @Nullable Object> subject,
            @Nullable Codec<?> codec) {}

    MessageType(String name, String version, Kind kind, Route route, Data data) {
        this.name = name;
        this.version = version;
        this.kind = kind;
        this.dataschema = URI.create("urn:tidings:schema:" + TypeDeclaration.withoutMajor(name) + ":" + version);
        this.route = route;
        this.data = data;
        this.isShortForm = data.type().isAnnotationPresent(ShortForm.class);
        this.exchanges = Stream.concat(Stream.of(route.exchange()), route.others().stream())
                .distinct()
                .toList();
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

    /** Returns the application's record; for an {@link EventClass}, the class of its carrier. */
    public Class<? extends Record> dataClass() {
        return isEventClass() ? EventClass.Carrier.class : javaClass().asSubclass(Record.class);
    }

    /** Returns the class that handlers get: the record, or that of an {@link EventClass}. */
    public Class<?> javaClass() {
        return data.type();
    }

    /** Returns whether an {@link EventClass} declares the type. */
    public boolean isEventClass() {
        return data.isEventClass();
    }

    /** Returns the codec of an {@link EventClass}, or null if the format writes and reads the data. */
    public @Nullable Codec<?> codec() {
        return data.codec();
    }

    /** Returns the exchange; empty if messages go straight to a queue, as replies do. */
    public String exchange() {
        return route.exchange();
    }

    /** Returns {@link #exchange()}, followed by the {@linkplain dev.tidings.EventType#otherExchanges() others}. */
    public List<String> exchanges() {
        return exchanges;
    }

    /** Returns whether queues are bound for it. A type without an exchange needs no binding. */
    public boolean isBound() {
        return !exchange().isEmpty();
    }

    /** Returns the routing key. A reply uses the name of its queue instead. */
    public String routingKey() {
        return route.key();
    }

    /** Returns the URI of the contract, which ends in the version. */
    public URI dataschema() {
        return dataschema;
    }

    /** Returns whether each message needs a queue: commands, replies, and events that require a subscriber. */
    public boolean mustRoute() {
        return route.isRequired();
    }

    /** Returns whether messages go out in {@linkplain dev.tidings.BinaryMode binary mode}. */
    public boolean isBinary() {
        return route.headers() != null;
    }

    /** Returns whether messages go out in the {@linkplain ShortForm short form}. */
    public boolean isShortForm() {
        return isShortForm;
    }

    /** Returns the headers that {@link dev.tidings.BinaryMode} declares, by name. */
    public Map<String, String> headers() {
        return Objects.requireNonNullElse(route.headers(), Map.of());
    }

    /** Returns whether the declaration names a subject. A publisher can give a message one anyway. */
    public boolean declaresSubject() {
        return data.declaresSubject();
    }

    /** Returns whether its messages stay in the order of their subject by default. Only events do. */
    public boolean isOrdered() {
        return kind == Kind.EVENT && data.wantsOrder();
    }

    /** Returns the subject of a message with this data, or null if its type has none. */
    public @Nullable String subjectOf(Record data) {
        Object subject = this.data.subject().apply(EventClass.Carrier.unwrap(data));
        if (subject instanceof Optional<?> optional) subject = optional.orElse(null);
        if (subject == null) return null;
        var fault = isEventClass() ? KeyText.faultOf(subject) : null; // a record's is checked at the start
        if (fault != null) throw new ConfigurationException(name + " has an unfit subject: " + fault + ".");
        return subject.toString();
    }
}
