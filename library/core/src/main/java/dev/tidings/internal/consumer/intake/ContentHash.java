package dev.tidings.internal.consumer.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.internal.personal.Fingerprints;
import dev.tidings.internal.text.JsonValue;
import dev.tidings.spi.PersonalCipher;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells two messages with one id apart. It has four hashes of 16 bits: of the type, of the values, of their order within
 * lists, and of the encrypted values. A hash is 0 if it is unknown. The inbox stores it, so it must never change.
 */
public final class ContentHash {

    private static final int BITS = 16;
    private static final long ONE_PART = (1L << BITS) - 1;
    private static final int TYPE = 3 * BITS;
    private static final int VALUES = 2 * BITS;
    private static final int ORDER = BITS;

    private static final int LONGEST_NUMBER = 100;

    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

    private ContentHash() {}

    /** Ignores white space, the spelling and the order of members, nulls and trailing zeros. */
    public static long of(String type, @Nullable String json, @Nullable Fingerprints personal) {
        long ofType = part(hash(type)) << TYPE;
        if (json == null) return ofType;
        long values = 0;
        long order = 0;
        long encrypted = 0;
        boolean isDecrypted = true;
        for (var value : JsonValue.allIn(json)) {
            char first = json.charAt(value.start());
            if (first == '{' || first == '[') continue;
            var place = value.path().replace("_", "").toLowerCase(Locale.ROOT);
            var member = INDEX.matcher(place).replaceAll("");
            if (PersonalCipher.isEncrypted(value.text())) {
                var fingerprint = personal == null ? null : personal.of(value.text());
                isDecrypted &= fingerprint != null;
                encrypted += hash(member + ' ' + fingerprint);
            } else {
                var text = first == '"' ? value.text() : literal(json.substring(value.start(), value.end()));
                values += hash(member + ' ' + text);
                order += hash(place + ' ' + text);
            }
        }
        return ofType | (part(values) << VALUES) | (part(order) << ORDER) | (isDecrypted ? part(encrypted) : 0);
    }

    /** Returns the hash for a reader of sets, whose elements a sender writes in any order. */
    public static long inAnyOrder(long hash) {
        return hash & ~(ONE_PART << ORDER);
    }

    public static boolean mayBeEqual(long one, long other) {
        for (int at = 0; at < Long.SIZE; at += BITS) {
            long left = (one >>> at) & ONE_PART;
            long right = (other >>> at) & ONE_PART;
            if (left != right && left != 0 && right != 0) return false;
        }
        return true;
    }

    private static long part(long hash) {
        return Long.remainderUnsigned(hash, ONE_PART) + 1;
    }

    private static String literal(String text) {
        if (text.length() > LONGEST_NUMBER || Character.isLetter(text.charAt(0))) return text;
        try {
            return new BigDecimal(text).stripTrailingZeros().toString();
        } catch (NumberFormatException | ArithmeticException e) {
            return text;
        }
    }

    /** FNV-1a, and then the last step of SplitMix64, because these hashes are added up. */
    private static long hash(String text) {
        long hash = 0xcbf29ce484222325L;
        for (byte each : text.getBytes(UTF_8)) hash = (hash ^ Byte.toUnsignedInt(each)) * 0x100000001b3L;
        hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
        return hash ^ (hash >>> 31);
    }
}
