package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.Personal;
import dev.tidings.internal.context.ContextText;
import dev.tidings.internal.text.KeyText;
import dev.tidings.spi.InvalidMessageException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns the keys of sagas and of their waits into texts. */
final class SagaKeys {

    private static final int LONGEST = 255;

    private SagaKeys() {}

    /** @throws InvalidMessageException if the key cannot be stored or compared */
    static String require(@Nullable Object key, Object owner) {
        var text = key == null ? "" : key.toString();
        if (!hasLength(text)) throw invalid(owner, "must have 1 to " + LONGEST + " characters");
        if (!isStorable(text))
            throw invalid(owner, "is unfit: a database cannot store NUL or an unpaired surrogate. Remove it");
        return comparable(requireNonNull(key), owner);
    }

    /** Returns the text under which events and waits meet, or null for no key. It may be {@linkplain #canMatch unfit}. */
    static @Nullable String ofWait(Node.WaitStep<?> step, @Nullable Object key, Map<String, String> context) {
        var value = unwrapped(key);
        var text = value == null ? "" : comparable(value, "step " + step.name());
        if (text.isEmpty()) return null;
        var extension = step.options().extension();
        if (extension == null) return text;
        return ContextText.write(Map.of(extension, context.getOrDefault(extension, ""))) + " " + text;
    }

    static @Nullable Object unwrapped(@Nullable Object key) {
        return key instanceof Optional<?> optional ? optional.orElse(null) : key;
    }

    /** Returns false for a key that no saga can wait for. All erased persons have the same text. */
    static boolean canMatch(String key) {
        return hasLength(key) && isStorable(key) && !key.contains(Personal.ERASED);
    }

    private static String comparable(Object key, Object owner) {
        var fault = KeyText.faultOf(key);
        if (fault != null) throw invalid(owner, "is unfit: " + fault);
        return key.toString();
    }

    private static boolean hasLength(String text) {
        return !text.isEmpty() && text.length() <= LONGEST;
    }

    private static boolean isStorable(String text) {
        return text.codePoints().noneMatch(each -> each == 0 || Character.getType(each) == Character.SURROGATE);
    }

    private static InvalidMessageException invalid(Object owner, String how) {
        return new InvalidMessageException(
                InvalidMessageException.Reason.INVALID_DATA, "the key of " + owner + " " + how);
    }
}
