package dev.tidings;

import java.net.URI;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One message: its CloudEvents 1.0 attributes and its data. Immutable. Handlers receive messages; {@link #builder}
 * makes one for a test.
 */
public sealed interface Message<T> permits CloudEvent {

    /** The time of a message whose publisher gave none. */
    Instant UNKNOWN_TIME = Instant.EPOCH;

    /**
     * Returns the id, unique within the {@link #source}. It stays the same if the message is sent or delivered again.
     */
    String id();

    /** Returns the URI of the application that published the message. */
    URI source();

    /** Returns the name of the type on the wire, such as {@code user.created}. */
    String type();

    /** Returns when the event happened, or {@link #UNKNOWN_TIME} if the publisher gave no time. */
    Instant time();

    /**
     * Returns the id of the thing that the message is about, such as an order, or null. Ordered subscriptions keep
     * messages with the same subject in order.
     */
    @Nullable
    String subject();

    /** Returns the URI of the contract, which ends in the version, or null if a foreign publisher gave none. */
    @Nullable
    URI dataschema();

    /** Returns the id that all messages of one business transaction share. */
    String correlationId();

    /** Returns the id of the message whose handler published this one, or null if there is none. */
    @Nullable
    String causationId();

    /** Returns further CloudEvents attributes, including the trace context. */
    Map<String, String> extensions();

    /**
     * Returns the headers with which the broker has delivered the message, also at a retry. A value is a text, a number, a
     * boolean, an instant, bytes, or a list or a map of these. Empty for a message that no broker has delivered. They do
     * not count for {@code equals}, and a mapper does not write them.
     *
     * <p>Kafka adds the texts {@code kafka-topic}, {@code kafka-partition} and {@code kafka-offset}. A header of Kafka is a
     * text if its bytes are UTF-8, and {@code ce_*} appears as {@code cloudEvents_*}.
     */
    Map<String, Object> headers();

    /**
     * Returns whether the handler is known to have run for this message before: its database was restored, or a person has
     * asked for that with {@code tidings subscriptions seek --again}. The handler can then skip a mail. False proves
     * nothing: a retry and a failover also run a handler again.
     */
    default boolean runsAgain() {
        return "again".equals(headers().get("tidings-fetched"));
    }

    /** Returns the data: a record of the application, or an object of an {@link EventClass}. */
    T data();

    /** Returns a message with the same attributes and other data. */
    default <D> Message<D> withData(D data) {
        return new CloudEvent<>(
                id(),
                source(),
                type(),
                time(),
                subject(),
                dataschema(),
                correlationId(),
                causationId(),
                extensions(),
                data);
    }

    /** Returns the same message with other {@link #headers()}, for the test of a handler. */
    default Message<T> withHeaders(Map<String, ?> headers) {
        return new CloudEvent<>(
                id(),
                source(),
                type(),
                time(),
                subject(),
                dataschema(),
                correlationId(),
                causationId(),
                new CloudEvent.WithHeaders(extensions(), headers),
                data());
    }

    /** Returns the correlation for messages that this one causes. */
    default Correlation correlation() {
        var extensions = extensions();
        return new Correlation(
                correlationId(), id(), extensions.get(Correlation.TRACEPARENT), extensions.get(Correlation.TRACESTATE));
    }

    /** Returns a builder with the required attributes. */
    static <T> Builder<T> builder(String id, URI source, String type, T data) {
        return new Builder<>(id, source, type, data);
    }

    /** A builder of a message. Not thread-safe. */
    final class Builder<T> {

        private final String id;
        private final URI source;
        private final String type;
        private final T data;
        private Instant time = UNKNOWN_TIME;
        private @Nullable String subject;
        private @Nullable URI dataschema;
        private String correlationId;
        private @Nullable String causationId;
        private Map<String, String> extensions = Map.of();

        private Builder(String id, URI source, String type, T data) {
            this.id = id;
            this.source = source;
            this.type = type;
            this.data = data;
            correlationId = id;
        }

        /** Sets the time, within the years 0 to 9999. Default {@link Message#UNKNOWN_TIME}. */
        public Builder<T> time(Instant time) {
            this.time = time;
            return this;
        }

        /** Sets the subject, at most 255 characters, or null. */
        public Builder<T> subject(@Nullable String subject) {
            this.subject = subject;
            return this;
        }

        /** Sets the URI of the contract, or null. */
        public Builder<T> dataschema(@Nullable URI dataschema) {
            this.dataschema = dataschema;
            return this;
        }

        /** Sets the id of the business transaction. Default: the message's own id. */
        public Builder<T> correlationId(String correlationId) {
            this.correlationId = correlationId;
            return this;
        }

        /** Sets the id of the message that caused this one, or null. */
        public Builder<T> causationId(@Nullable String causationId) {
            this.causationId = causationId;
            return this;
        }

        /**
         * Sets further attributes, at most 32 beside the trace context. A name has lower-case letters and digits, a
         * value at most 1,024 characters.
         */
        public Builder<T> extensions(Map<String, String> extensions) {
            this.extensions = extensions;
            return this;
        }

        /**
         * Returns the message.
         *
         * @throws IllegalArgumentException if an attribute breaks the {@link AttributeRules}
         */
        public Message<T> build() {
            return new CloudEvent<>(
                    id,
                    source,
                    type,
                    time,
                    subject,
                    dataschema,
                    correlationId,
                    causationId,
                    Map.copyOf(extensions),
                    data);
        }
    }
}
