package dev.tidings;

import static java.util.Objects.requireNonNull;

import java.util.Map;

/**
 * A conversion between an {@linkplain EventClass#codec(Codec) event class} and the bytes of its body, such as Avro or
 * Protobuf. {@code KafkaCodec} in {@code tidings-kafka} makes one from Kafka's serializers. Must be thread-safe.
 *
 * <p>A call may block, for example to ask a schema registry. It runs on another thread, without your thread-locals. Tidings waits two seconds for it.
 * While an earlier call is overdue, Tidings waits 200 ms, and then interrupts the call.
 */
public interface Codec<T> {

    /** Returns a codec that needs neither topic nor headers, such as {@code Codec.of(Order::toByteArray, Order::parseFrom)}. */
    static <T> Codec<T> of(Conversion<? super T, byte[]> encoder, Conversion<byte[], ? extends T> decoder) {
        requireNonNull(encoder, "encoder");
        requireNonNull(decoder, "decoder");
        return new Codec<>() {
            @Override
            public byte[] encode(T event, String exchange, Map<String, byte[]> headers) throws Exception {
                return encoder.apply(event);
            }

            @Override
            public T decode(byte[] body, String exchange, Map<String, byte[]> headers) throws Exception {
                return decoder.apply(body);
            }
        };
    }

    /**
     * Returns the body of an event. Tidings calls it during the publish, so a failure fails the publisher's transaction. If
     * the time is up, an {@link java.io.IOException} is among the causes, or none has a message, the publish throws an
     * {@link UnavailableException}. Otherwise it throws an {@link IllegalArgumentException}.
     *
     * @param exchange the exchange or topic of this message
     * @param headers empty at first. Those that you add travel with the message
     */
    byte[] encode(T event, String exchange, Map<String, byte[]> headers) throws Exception;

    /**
     * Returns the event in a body, for one attempt of its handler. After a failure, the message waits and uses no attempt,
     * because the cause may be a registry. After an hour it becomes a dead letter. A {@link VirtualMachineError} or an
     * {@code InvalidMessageException} makes it one at once.
     *
     * @param exchange the exchange or topic to which it was published
     */
    T decode(byte[] body, String exchange, Map<String, byte[]> headers) throws Exception;

    /** A function that may throw a checked exception. */
    @FunctionalInterface
    interface Conversion<A, B> {
        B apply(A value) throws Exception;
    }
}
