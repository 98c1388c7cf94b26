package dev.tidings.internal.text;

import java.util.Arrays;

/**
 * A routing key, or a pattern for several.
 *
 * @param pattern words separated by dots; {@code *} matches one word, {@code #} any number of words
 */
public record KeyPattern(String pattern) {

    public boolean hasWildcard() {
        return Arrays.stream(words(pattern)).anyMatch(word -> word.equals("*") || word.equals("#"));
    }

    public boolean matches(String key) {
        return meets(words(key), false);
    }

    /** Returns whether some key matches both. */
    public boolean overlaps(String other) {
        return meets(words(other), true);
    }

    /**
     * Fills a table of which beginnings of both can stand for the same words. Backtracking would take exponential time
     * with several {@code #}.
     */
    private boolean meets(String[] theirs, boolean arePattern) {
        var ours = words(pattern);
        var met = new boolean[ours.length + 2][theirs.length + 2];
        met[0][0] = true;
        for (int i = 0; i <= ours.length; i++)
            for (int j = 0; j <= theirs.length; j++) {
                if (!met[i][j]) continue;
                var our = i < ours.length ? ours[i] : null;
                var their = j < theirs.length ? theirs[j] : null;
                if ("#".equals(our) || (arePattern && "#".equals(their))) {
                    met[i + 1][j] = true;
                    met[i][j + 1] = true;
                } else if (our != null && their != null) {
                    met[i + 1][j + 1] |= our.equals("*") || our.equals(their) || (arePattern && their.equals("*"));
                }
            }
        return met[ours.length][theirs.length];
    }

    private static String[] words(String dotted) {
        return dotted.split("\\.", -1);
    }
}
