package dev.tidings.postgres.internal.jdbc;

import static java.util.Objects.requireNonNull;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Text that PostgreSQL can store. U+FFFD replaces NUL and unpaired surrogates. */
public final class StoredText {

    private static final Pattern NOT_STORABLE =
            Pattern.compile("\\x00|[\\uD800-\\uDBFF](?![\\uDC00-\\uDFFF])|(?<![\\uD800-\\uDBFF])[\\uDC00-\\uDFFF]");

    private static final String INSTEAD = "\uFFFD";

    private StoredText() {}

    public static String of(String text) {
        return mayBeUnfit(text) ? NOT_STORABLE.matcher(text).replaceAll(INSTEAD) : text;
    }

    /** A quick check, because the pattern is slow for long texts, and hardly any text needs it. */
    private static boolean mayBeUnfit(String text) {
        for (int i = 0; i < text.length(); i++)
            if (text.charAt(i) == 0 || Character.isSurrogate(text.charAt(i))) return true;
        return false;
    }

    public static @Nullable String orNull(@Nullable String text) {
        return text == null ? null : of(requireNonNull(text));
    }
}
