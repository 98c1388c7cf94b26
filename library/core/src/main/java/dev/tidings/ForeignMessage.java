package dev.tidings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message that the application's own listener has received, for {@link Tidings#accept}. Immutable: each setter returns a
 * new message. {@code accept} checks the values.
 */
public final class ForeignMessage {

    /** The attributes that the application gives. They are all null for a CloudEvent. */
    record Identity(
            @Nullable String source,
            @Nullable String id,
            @Nullable String type) {}

    final Identity identity;
    final byte[] body;
    final @Nullable String subject;
    final @Nullable Instant time;
    final Map<String, String> headers;

    private ForeignMessage(
            Identity identity,
            byte[] body,
            @Nullable String subject,
            @Nullable Instant time,
            Map<String, String> headers) {
        this.identity = identity;
        this.body = body;
        this.subject = subject;
        this.time = time;
        this.headers = headers;
    }

    /**
     * Returns a message whose body is its data: JSON, or the bytes for a {@link Codec}. If the body is a whole CloudEvent, its attributes win over those
     * that you give, because a broker gives each copy of an event a new id.
     *
     * @param source a URI that names the sender, such as {@code urn:billing}. The handler sees it with the type, as
     *     {@code urn:billing#invoice.paid}. Both together may have 255 bytes
     * @param id 1 to 255 visible ASCII characters. Of the messages with the same source, type and id, only one takes effect
     * @param type the name of an {@link EventType}, such as {@code invoice.paid}
     */
    public static ForeignMessage of(String source, @Nullable String id, @Nullable String type, byte[] body) {
        var identity = new Identity(requireNonNull(source, "source"), id, type);
        return new ForeignMessage(identity, body.clone(), null, null, Map.of());
    }

    /** Returns a message as {@link #of(String, String, String, byte[])} does. */
    public static ForeignMessage of(String source, @Nullable String id, @Nullable String type, String body) {
        return of(source, id, type, bytesOf(body));
    }

    /** Returns a message whose body is a whole CloudEvent in JSON, as a {@link ForwardedEvent} has it. */
    public static ForeignMessage cloudEvent(byte[] body) {
        return new ForeignMessage(new Identity(null, null, null), body.clone(), null, null, Map.of());
    }

    /** Returns a message as {@link #cloudEvent(byte[])} does. */
    public static ForeignMessage cloudEvent(String body) {
        return cloudEvent(bytesOf(body));
    }

    private static byte[] bytesOf(String body) {
        try {
            var encoded = UTF_8.newEncoder().encode(CharBuffer.wrap(body));
            var bytes = new byte[encoded.remaining()];
            encoded.get(bytes);
            return bytes;
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the body has an unpaired surrogate, which UTF-8 cannot hold", e);
        }
    }

    /**
     * Sets the subject, by which an ordered queue keeps the order. Default: such a queue takes the {@link Subject} of the
     * data. Accepted messages without any subject keep their order only while nothing fails.
     */
    public ForeignMessage subject(@Nullable String subject) {
        return new ForeignMessage(identity, body, subject, time, headers);
    }

    /**
     * Sets when the sender first sent the message. All its copies must have about the same time. Without one, Tidings takes
     * the present, and remembers the id for a year, because it cannot tell a very late copy from a new message.
     *
     * @param time with {@link Message#UNKNOWN_TIME}, the id is remembered only as long as others
     */
    public ForeignMessage time(@Nullable Instant time) {
        return new ForeignMessage(identity, body, subject, time, headers);
    }

    /**
     * Adds a header, for {@link Message#headers()}, the trace context and propagated extensions. All headers together may
     * have 32 KiB. Tidings leaves out those on which it or a broker would act, such as {@code tidings-*}, {@code ce_*} and
     * {@code CC}. It takes the version of the data from {@code ce_dataschema}, so that upcasters run.
     *
     * @param value null adds nothing
     */
    public ForeignMessage header(String name, @Nullable String value) {
        if (value == null) return this;
        var more = new HashMap<>(headers);
        more.put(name, value);
        return new ForeignMessage(identity, body, subject, time, Map.copyOf(more));
    }

    /**
     * Adds a header that is no text, such as the id of a schema. A {@link Codec} gets these bytes under this name.
     *
     * @param value null adds nothing
     */
    public ForeignMessage binaryHeader(String name, byte @Nullable [] value) {
        return value == null
                ? this
                : header("tidings-bytes-" + name, Base64.getEncoder().encodeToString(value));
    }

    /** Omits the body: personal data must not reach a log. */
    @Override
    public String toString() {
        return "ForeignMessage[" + body.length + " bytes]";
    }
}
