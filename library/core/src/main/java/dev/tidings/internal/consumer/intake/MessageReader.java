package dev.tidings.internal.consumer.intake;

import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.internal.codec.Codecs;
import dev.tidings.internal.personal.Fingerprints;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.subscription.ExchangePast;
import dev.tidings.internal.subscription.HandledTypes;
import dev.tidings.internal.text.OrderKey;
import dev.tidings.spi.Environment;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.UnknownTypeException;
import java.sql.Connection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the messages of one queue. Thread-safe.
 *
 * @param bare null if the queue has no bare messages
 * @param raw null if the queue has no handler for a pattern
 */
public record MessageReader(
        MessageFormat format,
        HandledTypes handled,
        Limits limits,
        @Nullable BareMessages bare,
        @Nullable RawMessages raw,
        ForeignRecords records,
        PeerSubjects subjects,
        CodedBodies coded) {

    private static final MessageTypes NONE = MessageTypes.of(List.of());

    /** Creates a reader of envelopes, for which each type is unknown. */
    public MessageReader(MessageFormat format, Limits limits) {
        this(
                format,
                new HandledTypes("", NONE, List.of(), ExchangePast.NONE),
                limits,
                null,
                null,
                new ForeignRecords(false),
                PeerSubjects.NONE,
                new CodedBodies(NONE, new Codecs(limits, Environment.system())));
    }

    /** Returns the names of the handled types, with their {@linkplain BareMessages#otherNames other names}. */
    List<String> typeNames() {
        var others = bare == null ? List.<String>of() : bare.otherNames();
        return Stream.concat(handled.types().all().stream().map(MessageType::name), others.stream())
                .distinct()
                .toList();
    }

    /** Decodes a message. A failure, even an {@link Error}, is part of the result. */
    @SuppressWarnings("CatchingUnchecked") // an Error is a failure of this message only
    Content read(InboundMessage inbound) {
        try {
            var claim = inbound.claim();
            var tombstone = ForeignRecords.asTombstone(inbound.incoming(), bare != null && bare.isAlways());
            if (tombstone != null) inbound.translateTo(tombstone);
            else if (bare != null) {
                requireSize(inbound.incoming().body().length);
                inbound.translateWith(bare);
            }
            var declared = coded.asDeclared(inbound.withAttributes());
            if (declared != null) inbound.translateTo(declared);
            var content = records.completed(decode(inbound), inbound);
            var message = content.message();
            if (message == null) return content;
            message = ReusedIds.identified(message, inbound.incoming());
            if (claim != null) requireSame(claim, message, inbound.isBare(), subjects.mayDerive(message));
            return new Content(completed(message, inbound.withAttributes()), content.failure(), content.personal());
        } catch (Throwable e) {
            return new Content(null, e);
        }
    }

    /**
     * Decodes a message that was readable before, with the keys that exist now.
     *
     * @param transaction gives the connection for the keys; null to take one from the pool
     */
    Message<?> readAgain(IncomingMessage incoming, @Nullable Supplier<Connection> transaction) {
        var message =
                (transaction == null ? format : format.in(transaction)).decode(incoming, handled.typesFor(incoming));
        return completed(ReusedIds.identified(ForeignRecords.keyed(message, incoming), incoming), incoming);
    }

    /** Returns null unless a CloudEvent has personal data that this queue decrypts. */
    @Nullable
    Fingerprints personalIn(IncomingMessage incoming) {
        return decode(incoming, handled.typesFor(incoming)).personal();
    }

    /** Returns the subject under which the queue will handle a CloudEvent, or null. */
    public @Nullable String subjectOf(IncomingMessage incoming) {
        var message = decode(incoming, handled.typesFor(incoming)).message();
        return message == null ? null : completed(message, incoming).subject();
    }

    private Message<?> completed(Message<?> message, IncomingMessage incoming) {
        return subjects.completed(message, handled.types(), incoming, format);
    }

    /** A body that is too large is never parsed. */
    private void requireSize(int size) {
        if (size > limits.maxBytes())
            throw new InvalidMessageException(
                    Reason.TOO_LARGE, "the body has " + size + " bytes; up to " + limits.maxBytes() + " are read");
    }

    /** Only decoding tells the type. If its handler is in another version, the type counts as unknown after all. */
    private Content decode(InboundMessage inbound) {
        var incoming = inbound.withAttributes();
        var types = handled.typesFor(incoming);
        var content = decode(incoming, types);
        var message = content.message();
        if (message == null || types.named(message.type()) == null) return content;
        return handled.isForOtherVersion(message.type(), inbound) ? decode(incoming, NONE) : content;
    }

    /** A message with unreadable data keeps its attributes, and so its identity and its place in the order. */
    private Content decode(IncomingMessage incoming, MessageTypes types) {
        try {
            requireSize(incoming.body().length);
            return withData(incoming, types);
        } catch (RuntimeException | Error e) {
            var envelope = incoming.body().length > limits.maxBytes() ? null : envelopeOf(incoming);
            return new Content(envelope == null ? envelopeInHeaders(incoming) : envelope, e);
        }
    }

    private Content withData(IncomingMessage incoming, MessageTypes types) {
        try {
            var keys = new UsedKeys();
            var personal = new Fingerprints();
            Message<?> message = keys.during(() -> personal.during(() -> format.decode(incoming, types)));
            return new Content(message, null, keys.isEmpty() ? null : personal);
        } catch (UnknownTypeException e) {
            var undecoded = raw == null ? null : raw.read(incoming, e.envelope());
            return undecoded == null ? new Content(e.envelope(), e) : new Content(undecoded, null);
        }
    }

    /** Reads the attributes of binary mode, which do not depend on the body or its encoding. */
    private @Nullable Message<?> envelopeInHeaders(IncomingMessage incoming) {
        var given = incoming.properties();
        if (!BinaryHeaders.areIn(given)) return null;
        var unencoded = new MessageProperties(
                given.contentType(),
                null,
                given.messageId(),
                given.correlationId(),
                given.replyTo(),
                given.type(),
                given.appId(),
                given.timestamp(),
                given.headers());
        return envelopeOf(new IncomingMessage(
                incoming.queue(), incoming.exchange(), incoming.routingKey(), unencoded, new byte[0]));
    }

    /** Reads a message without its data, so that no constructor of the application runs. */
    private @Nullable Message<?> envelopeOf(IncomingMessage incoming) {
        try {
            return format.decode(incoming, NONE);
        } catch (UnknownTypeException e) {
            return e.envelope();
        } catch (RuntimeException | Error e) {
            return null;
        }
    }

    /**
     * Refuses a stored message if a person has changed its identity, because the inbox knows it by the old one.
     *
     * @param isBare a bare message keeps its id. Its source changes when a later version knows its type; the claim then
     *     checks the old identity, and the commit the new one
     * @param mayDerive whether its subject is in its data, which may have been unreadable
     */
    private static void requireSame(Claimed claim, Message<?> message, boolean isBare, boolean mayDerive) {
        var kept = claim.message();
        var key = InboxKey.of(kept.queue(), message);
        if (!isBare && kept.key() != null && !kept.key().equals(key))
            throw another("id, source or time", inWords(kept.key()), inWords(key));
        // An unreadable record, or a repaired message, has waited under a key that need not be its subject.
        boolean isUnderKey =
                (kept.key() == null && ForeignRecords.isOne(kept.incoming())) || OrderKey.in(kept.subject()) != null;
        if (kept.blocks() && !isUnderKey && !mayDerive && !Objects.equals(kept.subject(), message.subject()))
            throw another("subject", kept.subject(), message.subject());
    }

    private static String inWords(InboxKey key) {
        return key.id() + " from " + key.source() + " at " + key.time();
    }

    private static InvalidMessageException another(String what, @Nullable Object kept, @Nullable Object come) {
        return new InvalidMessageException(
                Reason.INVALID_ENVELOPE,
                "the stored body has another " + what + ": " + come + " instead of " + kept + ". Undo this edit");
    }
}
