package dev.tidings.contracts;

import dev.tidings.contracts.Shape.Described;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.internal.text.Placeholders;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The schema and the route of one message type. Immutable.
 *
 * @param type the name on the wire
 * @param kind event, command or reply
 * @param subject the member that messages are ordered by; empty if there is none
 * @param acknowledged the problems that a person accepted with this version
 * @param mustRoute whether a message without a subscriber is an error
 */
public record Contract(
        String type,
        String version,
        String kind,
        String exchange,
        String routingKey,
        String subject,
        boolean mustRoute,
        JsonNode data,
        List<String> acknowledged) {

    private static final String SEAL = "seal";
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    /** Stands for the data of an event class, which only its own mapper knows. */
    private record AnyObject() {}

    public Contract {
        acknowledged = List.copyOf(acknowledged);
    }

    /**
     * Derives the contract of a type from its record.
     *
     * @param format the application's format, from {@link CloudEventsJson}
     */
    public static Contract of(MessageType type, MessageFormat format) {
        return of(type, CloudEventsJson.dataMapper(format));
    }

    static Contract of(MessageType type, JsonMapper mapper) {
        var schema =
                SchemaJson.write(ShapeReader.read(type.isEventClass() ? AnyObject.class : type.dataClass(), mapper));
        return new Contract(
                type.name(),
                type.version(),
                type.kind().name().toLowerCase(Locale.ROOT),
                type.exchange(),
                type.routingKey(),
                SubjectName.of(type.dataClass(), mapper),
                type.mustRoute(),
                OtherExchanges.addedTo(BinaryForm.addedTo(schema, type), type),
                List.of());
    }

    /** Returns the text for the contract's file, with a checksum that reveals edits. */
    String sealed() {
        ObjectNode tree = JSON.valueToTree(this);
        return JSON.writeValueAsString(tree.put(SEAL, seal())) + "\n";
    }

    /** @return null if the file was edited */
    static @Nullable Contract unsealed(String text) {
        var tree = (ObjectNode) JSON.readTree(text);
        var seal = tree.remove(SEAL);
        var contract = JSON.treeToValue(tree, Contract.class);
        return seal != null && seal.asString().equals(contract.seal()) ? contract : null;
    }

    /** @return null if another version of Tidings wrote the text and this one cannot read it */
    static @Nullable Contract announced(String text) {
        try {
            var contract = unsealed(text);
            if (contract != null) contract.requireWhole();
            return contract;
        } catch (RuntimeException e) {
            return null;
        }
    }

    /** A matching checksum does not prove that this version of Tidings wrote the text. */
    private void requireWhole() {
        Stream.of(type, kind, exchange, routingKey, subject).forEach(Objects::requireNonNull);
        Version.of(version);
        described();
        KeyOrder.requireRestorable(data);
    }

    private String seal() {
        try {
            var text = JsonMapper.shared().writeValueAsString(this);
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns {@link #exchange()}, followed by the other exchanges of an event. */
    public List<String> exchanges() {
        return Stream.concat(Stream.of(exchange), OtherExchanges.of(this).stream())
                .toList();
    }

    Described described() {
        return SchemaJson.read(data);
    }

    /** Returns whether schema and route are the same. The version may differ. */
    boolean isSameAs(Contract other) {
        return type.equals(other.type)
                && kind.equals(other.kind)
                && exchanges().equals(other.exchanges())
                && routingKey.equals(other.routingKey)
                && subject.equals(other.subject)
                && mustRoute == other.mustRoute
                && BinaryForm.headersOf(this).equals(BinaryForm.headersOf(other))
                && BinaryForm.isShort(this) == BinaryForm.isShort(other)
                && isSame(described(), other.described());
    }

    private static boolean isSame(Described one, Described other) {
        return one.isComplete() == other.isComplete() ? one.equals(other) : Canonical.areSame(one, other);
    }

    /** Returns whether a subscriber with this contract gets the messages of the other. */
    boolean takesSameWayAs(Contract other) {
        // The value of a placeholder is unknown in a contract file.
        return kind.equals(other.kind)
                && (!Collections.disjoint(exchanges(), other.exchanges())
                        || Placeholders.areIn(exchanges() + " " + other.exchanges()))
                && (new KeyPattern(routingKey).overlaps(other.routingKey)
                        || Placeholders.areIn(routingKey + other.routingKey));
    }

    Contract acknowledging(List<String> decided) {
        return new Contract(type, version, kind, exchange, routingKey, subject, mustRoute, data, decided);
    }
}
