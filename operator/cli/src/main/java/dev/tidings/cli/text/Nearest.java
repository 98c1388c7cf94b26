package dev.tidings.cli.text;

import static java.util.Comparator.comparingInt;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Suggestions for a mistyped word. */
public final class Nearest {

    private static final int MOST = 3;
    private static final int LETTERS_PER_SLIP = 3;
    private static final int ENOUGH_LETTERS = 4;

    private Nearest() {}

    /**
     * @return the words with at most one slip for every three letters, or with the same beginning; the nearest first
     */
    public static List<String> to(String word, Collection<String> known) {
        var lower = word.toLowerCase(Locale.ROOT);
        int tolerated = Math.max(1, lower.length() / LETTERS_PER_SLIP);
        return known.stream()
                .filter(each -> slips(lower, each) <= tolerated || beginsAlike(lower, each))
                .sorted(comparingInt((String each) -> slips(lower, each)).thenComparing(each -> each))
                .limit(MOST)
                .toList();
    }

    private static boolean beginsAlike(String one, String other) {
        int letters = Math.min(one.length(), ENOUGH_LETTERS);
        return letters > 1 && other.startsWith(one.substring(0, letters));
    }

    /** Counts letters that are missing, added, changed, or swapped with the next one. */
    private static int slips(String one, String other) {
        var table = new int[one.length() + 1][other.length() + 1];
        for (int i = 0; i <= one.length(); i++) {
            for (int j = 0; j <= other.length(); j++) {
                if (i == 0 || j == 0) {
                    table[i][j] = i + j;
                    continue;
                }
                int change = one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1;
                int least = Math.min(table[i - 1][j - 1] + change, Math.min(table[i - 1][j], table[i][j - 1]) + 1);
                boolean isSwap = i > 1
                        && j > 1
                        && one.charAt(i - 1) == other.charAt(j - 2)
                        && one.charAt(i - 2) == other.charAt(j - 1);
                table[i][j] = isSwap ? Math.min(least, table[i - 2][j - 2] + 1) : least;
            }
        }
        return table[one.length()][other.length()];
    }
}
