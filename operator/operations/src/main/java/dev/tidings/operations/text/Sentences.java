package dev.tidings.operations.text;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Parts of sentences for people. */
public final class Sentences {

    private static final int LONGEST_QUOTE = 140;

    private Sentences() {}

    /** Returns {@code 1 message} or {@code 1,200 messages}. */
    public static String count(long count, String noun) {
        return count(String.format(Locale.ROOT, "%,d", count), noun, noun + "s");
    }

    /** @param count such as {@code 1} or {@code at least 1000} */
    public static String count(String count, String singular, String plural) {
        return count + " " + (count.equals("1") || count.endsWith(" 1") ? singular : plural);
    }

    /** Puts a text from outside into quotation marks, and shortens it. */
    public static String quoted(@Nullable String text) {
        return text == null ? "unknown" : "“" + shortened(text, LONGEST_QUOTE) + "”";
    }

    /** Returns one line of at most this many characters. */
    public static String shortened(String text, int longest) {
        var line = text.strip().replaceAll("\\s+", " ");
        return line.codePointCount(0, line.length()) <= longest
                ? line
                : line.substring(0, line.offsetByCodePoints(0, longest - 1)) + "…";
    }
}
