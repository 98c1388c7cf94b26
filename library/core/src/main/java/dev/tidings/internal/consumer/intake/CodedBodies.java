package dev.tidings.internal.consumer.intake;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.Place;
import dev.tidings.internal.codec.Codecs;
import dev.tidings.internal.codec.CodedBody;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.subscription.Lookup;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.subscription.Route;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageTypes;
import java.util.HashMap;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the bodies of one queue's types that have a codec. A codec may wait for a registry, so this happens only on a
 * worker's thread, once the message is next. Order, inbox and store need only the attributes. Thread-safe.
 */
public record CodedBodies(MessageTypes types, Codecs codecs) {

    /** @throws ConfigurationException if the queue would have to look into such a body earlier */
    public static CodedBodies of(QueueSubscription subscription, Codecs codecs) {
        for (var type : subscription.types().all()) {
            if (type.codec() == null) continue;
            if (subscription.isOwn())
                throw new ConfigurationException(
                        type.name() + " has a codec, so no saga can start with it or wait for it."
                                + " Let a handler publish a record for the saga.");
            var rules = subscription.bareRules();
            if (Stream.of(rules.type(), rules.id(), rules.subject())
                    .filter(Objects::nonNull)
                    .anyMatch(CodedBodies::isField))
                throw new ConfigurationException("Subscription " + subscription.queue() + ": " + type.name()
                        + " has a codec, so Tidings cannot read a field of its body. Take the type, the id and the subject"
                        + " from a header, the routing-key or the message-id.");
        }
        return new CodedBodies(subscription.types(), codecs);
    }

    private static boolean isField(Place place) {
        return Lookup.of(place).kind() == Lookup.Kind.FIELD;
    }

    public boolean covers(String typeName) {
        var type = types.named(typeName);
        return type != null && type.codec() != null;
    }

    /**
     * Gives a codec's message of an unknown type the type that takes each key of its exchange. So a parent goes on getting
     * the classes of its topic when their publisher moves to Tidings, and names them. Returns null for any other message.
     */
    @Nullable
    IncomingMessage asDeclared(IncomingMessage incoming) {
        var given = incoming.properties();
        var name = CodedBody.isIn(given) ? BinaryHeaders.typeIn(given) : null;
        if (name == null || types.named(name) != null) return null;
        var route = Route.of(incoming);
        var matching = types.all().stream()
                .filter(each -> each.codec() != null && each.exchanges().contains(route.exchange()))
                .filter(each -> each.routingKey().equals("#"))
                .toList();
        if (matching.size() != 1) return null;
        var headers = new HashMap<>(given.headers());
        headers.put("cloudEvents_type", matching.getFirst().name());
        headers.remove("cloudEvents_dataschema");
        return new IncomingMessage(
                incoming.queue(), incoming.exchange(), incoming.routingKey(), given.headers(headers), incoming.body());
    }

    /** Returns the content with its data, or with the codec's failure. */
    Content decoded(Content content, IncomingMessage incoming) throws InterruptedException {
        var envelope = requireNonNull(content.message());
        try {
            if (ForeignRecords.isOne(incoming) && incoming.properties().text(ForeignRecords.TOMBSTONE) != null)
                throw new InvalidMessageException(
                        Reason.INVALID_DATA, "the record is a tombstone: it has no value for the codec to read");
            var type = requireNonNull(types.named(envelope.type()));
            return new Content(
                    envelope.withData(
                            codecs.decode(type, incoming, Route.of(incoming).exchange())),
                    null);
        } catch (RuntimeException e) {
            return new Content(envelope, e);
        }
    }
}
