package dev.tidings.operations.job;

import static java.util.stream.Collectors.joining;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.Action;
import dev.tidings.operations.cause.LetterFilter;
import dev.tidings.operations.text.Ages;
import dev.tidings.operations.text.StorableText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A filter in words, for a job and its audit row. */
public final class Selection {

    private static final int NAMED_IDS = 20;

    private Selection() {}

    /** Returns, for example, {@code queue mails.queue, exception IOException}. */
    public static String inWords(UnhandledFilter filter) {
        return inWords(LetterFilter.of(filter));
    }

    public static String inWords(LetterFilter chosen) {
        var filter = chosen.conditions();
        var parts = new ArrayList<String>();
        if (filter.ids() != null) parts.add(ids(filter.ids()));
        add(parts, "queue", filter.queue());
        add(parts, "type", filter.type());
        add(parts, "subject", filter.subject());
        add(parts, "reason", filter.reason());
        add(parts, "exception", filter.exception());
        add(parts, "cause", chosen.cause());
        add(parts, "older than", age(filter.olderThan()));
        add(parts, "younger than", age(filter.youngerThan()));
        return parts.isEmpty() ? "all dead letters" : StorableText.cut(String.join(", ", parts), Action.LONGEST_ABOUT);
    }

    private static String ids(Set<Long> ids) {
        var named = ids.stream().sorted().limit(NAMED_IDS).map(String::valueOf).collect(joining(", "));
        var more = ids.size() > NAMED_IDS ? " and " + (ids.size() - NAMED_IDS) + " more" : "";
        return (ids.size() == 1 ? "number " : "numbers ") + named + more;
    }

    private static @Nullable String age(@Nullable Duration age) {
        return age == null ? null : Ages.text(age);
    }

    private static void add(List<String> parts, String name, @Nullable String value) {
        if (value != null) parts.add(name + " " + value);
    }
}
