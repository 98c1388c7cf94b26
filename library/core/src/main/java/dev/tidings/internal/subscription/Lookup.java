package dev.tidings.internal.subscription;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.Place;
import dev.tidings.spi.IncomingMessage;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the value at a {@link Place}.
 *
 * @param name of the header or the field, or the constant; empty for other kinds
 */
public record Lookup(Place place, Kind kind, String name) {

    /** Each name is the beginning of a place's text. */
    public enum Kind {
        HEADER,
        FIELD,
        ROUTING_KEY,
        MESSAGE_ID,
        MESSAGE_TYPE,
        CONSTANT
    }

    public static Lookup of(Place place) {
        var parts = place.toString().split(":", 2);
        var kind = Kind.valueOf(parts[0].toUpperCase(Locale.ROOT).replace('-', '_'));
        return new Lookup(place, kind, parts.length == 1 ? "" : parts[1]);
    }

    /**
     * Returns null if the message has no value there.
     *
     * @param fields of the body, by their paths
     */
    public @Nullable String in(IncomingMessage message, Map<String, String> fields) {
        var properties = message.properties();
        var value = switch (kind) {
            case HEADER -> textOf(properties.headers().get(name));
            case FIELD -> fields.get(name);
            case ROUTING_KEY -> Route.of(message).key();
            case MESSAGE_ID -> properties.messageId();
            case MESSAGE_TYPE -> properties.type();
            case CONSTANT -> name;
        };
        return value == null || value.isEmpty() ? null : value;
    }

    private static @Nullable String textOf(@Nullable Object header) {
        if (header instanceof byte[] bytes) return decoded(bytes);
        boolean isWhole = header instanceof Long
                || header instanceof Integer
                || header instanceof Short
                || header instanceof Byte;
        return isWhole || header instanceof String ? String.valueOf(header) : null;
    }

    /** Some clients send a text as bytes. Replacing malformed ones would make different ids equal. */
    private static @Nullable String decoded(byte[] bytes) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    @Override
    public String toString() {
        return place.toString();
    }
}
