package dev.tidings.internal.consumer.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.internal.text.JsonValue;
import dev.tidings.spi.PersonalCipher;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells two messages with one id apart. The upper half is a hash of the type. The lower half is one of the data, or 0 if
 * that is unknown. The inbox stores it, so it must never change.
 */
final class ContentHash {

    private static final int LONGEST_NUMBER = 100;

    private static final Pattern SPELLING_OR_INDEX = Pattern.compile("_|\\[\\d+]");

    private ContentHash() {}

    /** Ignores white space, the spelling of members, nulls, trailing zeros and encrypted values. It also ignores the order of members and of elements, because a set has another one in each process. */
    static long of(String type, @Nullable String json) {
        return (hash(type) << Integer.SIZE) | (json == null ? 0 : (hashOfData(json) >>> Integer.SIZE) | 1);
    }

    static boolean mayBeEqual(long one, long other) {
        return one == other || ((one ^ other) >>> Integer.SIZE == 0 && ((int) one == 0 || (int) other == 0));
    }

    private static long hashOfData(String json) {
        long sum = 0;
        for (var value : JsonValue.allIn(json)) {
            char first = json.charAt(value.start());
            if (first == '{' || first == '[' || PersonalCipher.isEncrypted(value.text())) continue;
            var path = SPELLING_OR_INDEX.matcher(value.path()).replaceAll("").toLowerCase(Locale.ROOT);
            sum += hash(
                    path + ' ' + (first == '"' ? value.text() : literal(json.substring(value.start(), value.end()))));
        }
        return sum;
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
