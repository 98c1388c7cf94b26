package dev.tidings.cli.unhandled;

import dev.tidings.cli.access.Store;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.operations.cause.LetterFilter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that choose dead letters. */
final class LetterSelection {

    private static final int SEARCHED_AT_ONCE = 1_000;

    @Mixin
    private final MessageSelection messages = new MessageSelection();

    @Option(names = "--cause", paramLabel = "CODE", description = "Only this cause, as list --group prints it.")
    private @Nullable String cause;

    LetterFilter filter(Store store) {
        try {
            return new LetterFilter(messages.filter(), cause);
        } catch (IllegalArgumentException e) {
            throw store.wrong("--cause: " + e.getMessage());
        }
    }

    /** Returns the filter for a verb that takes all letters only with {@code --all}. */
    LetterFilter filter(Store store, boolean all) {
        var filter = filter(store);
        MessageSelection.requireChoice(store, all, filter.equals(LetterFilter.ALL));
        return filter;
    }

    /** Returns a page of the chosen letters. It is short only at the end. */
    static List<DeadLetter> page(DeadLetters letters, LetterFilter filter, boolean discarded, long after, int limit) {
        int step = filter.cause() == null ? limit : SEARCHED_AT_ONCE;
        var found = new ArrayList<DeadLetter>();
        for (long position = after; ; ) {
            var read = discarded
                    ? letters.discarded(filter.conditions(), position, step)
                    : letters.list(filter.conditions(), position, step);
            found.addAll(read.stream()
                    .filter(filter::hasCauseOf)
                    .limit((long) limit - found.size())
                    .toList());
            if (found.size() == limit || read.size() < step) return found;
            position = read.getLast().id();
        }
    }
}
