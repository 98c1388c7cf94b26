package dev.tidings.operations.failed;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** The line ends of a text. A browser's text field replaces all of them with one kind, and this class restores them. */
final class LineEnds {

    private static final Pattern END = Pattern.compile("\r\n|\r|\n");

    /** Bounds the table that matches old lines with new ones. */
    private static final int MOST_PAIRS = 1 << 20;

    private final List<String> lines;
    private final List<String> ends = new ArrayList<>();

    LineEnds(String original) {
        this.lines = lines(original);
        END.matcher(original).results().forEach(end -> ends.add(end.group()));
    }

    static String asLineFeeds(String text) {
        return END.matcher(text).replaceAll("\n");
    }

    private static List<String> lines(String text) {
        return Arrays.asList(END.split(text, -1));
    }

    /**
     * Gives each line that the original has its old end. An edited line gets the end of the line that it replaces.
     *
     * @throws IllegalArgumentException if the original has several kinds of ends, and too many lines to match
     */
    String restoredIn(String edited) {
        var typed = lines(edited);
        if (ends.stream().distinct().count() < 2) return String.join(ends.isEmpty() ? "\n" : ends.getFirst(), typed);
        var origins = origins(typed);
        var restored = new StringBuilder();
        for (int i = 0; i < typed.size() - 1; i++) {
            var end = ends.get(Math.min(origins[i], ends.size() - 1));
            // After a CR, the LF of an empty line would make one line end of two.
            boolean wouldJoin = typed.get(i).isEmpty()
                    && end.equals("\n")
                    && i > 0
                    && restored.charAt(restored.length() - 1) == '\r';
            restored.append(typed.get(i)).append(wouldJoin ? "\r" : end);
        }
        return restored.append(typed.getLast()).toString();
    }

    /** Returns for each typed line the index of the old line in its place, by their longest common subsequence. */
    private int[] origins(List<String> typed) {
        var origins = new int[typed.size()];
        int first = 0;
        int oldEnd = lines.size();
        int newEnd = typed.size();
        for (; first < Math.min(oldEnd, newEnd) && lines.get(first).equals(typed.get(first)); first++)
            origins[first] = first;
        while (first < Math.min(oldEnd, newEnd) && lines.get(oldEnd - 1).equals(typed.get(newEnd - 1)))
            origins[--newEnd] = --oldEnd;
        var common = commonLines(lines.subList(first, oldEnd), typed.subList(first, newEnd));
        for (int old = 0, now = 0; first + now < newEnd; ) {
            boolean isOldLeft = first + old < oldEnd;
            if (isOldLeft
                    && (lines.get(first + old).equals(typed.get(first + now))
                            || common[old + 1][now + 1] == common[old][now])) origins[first + now++] = first + old++;
            else if (isOldLeft && common[old + 1][now] == common[old][now]) old++;
            else origins[first + now++] = first + old;
        }
        return origins;
    }

    /** Returns how many lines the rests of both lists have in common, for each pair of beginnings. */
    private static int[][] commonLines(List<String> old, List<String> now) {
        if ((old.size() + 1L) * (now.size() + 1L) > MOST_PAIRS)
            throw new IllegalArgumentException(
                    "The body mixes kinds of line ends, and the edit spans too many lines to keep them. Use the command line: dlq replay --body.");
        var common = new int[old.size() + 1][now.size() + 1];
        for (int i = old.size() - 1; i >= 0; i--)
            for (int j = now.size() - 1; j >= 0; j--)
                common[i][j] = old.get(i).equals(now.get(j))
                        ? common[i + 1][j + 1] + 1
                        : Math.max(common[i + 1][j], common[i][j + 1]);
        return common;
    }
}
