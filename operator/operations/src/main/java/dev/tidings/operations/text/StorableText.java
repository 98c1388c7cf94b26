package dev.tidings.operations.text;

import java.util.function.IntFunction;

/** Text that PostgreSQL can store. It refuses NUL, and the driver turns an unpaired surrogate into a question mark. */
public final class StorableText {

    private StorableText() {}

    /** Replaces these characters with U+FFFD, as the store does. */
    public static String replaced(String text) {
        return without(text, point -> "\uFFFD");
    }

    /** Writes these characters as Java's escapes, so that a reader sees which they were. */
    public static String escaped(String text) {
        return without(text, "\\u%04x"::formatted);
    }

    /** Returns the escaped text in at most {@code longest} characters. A cut text ends with an ellipsis. */
    public static String cut(String text, int longest) {
        var whole = escaped(text);
        if (whole.length() <= longest) return whole;
        int end = Character.isHighSurrogate(whole.charAt(longest - 2)) ? longest - 2 : longest - 1;
        return whole.substring(0, end) + "…";
    }

    private static String without(String text, IntFunction<String> instead) {
        if (text.codePoints().noneMatch(StorableText::isUnfit)) return text;
        var fit = new StringBuilder();
        text.codePoints()
                .forEach(point -> fit.append(isUnfit(point) ? instead.apply(point) : Character.toString(point)));
        return fit.toString();
    }

    private static boolean isUnfit(int point) {
        return point == 0 || Character.getType(point) == Character.SURROGATE;
    }
}
