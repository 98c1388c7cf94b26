package dev.tidings.internal.store;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The queues whose inbox entries a queue reads for one type, because a handler was split (ADR 48). It writes none of them.
 *
 * @param origins each has done this queue's work together with other work
 * @param parts each has done a part of this queue's work
 * @param firstName the name for stable ids; empty for the usual one
 */
public record Split(Set<String> origins, List<Part> parts, String firstName) {

    public static final Split NONE = new Split(Set.of(), List.of(), "");

    /** @param names a queue, and those that have continued it */
    public record Part(Set<String> names, List<Part> parts) {

        private boolean isDone(Predicate<String> hasHandled) {
            return names.stream().anyMatch(hasHandled) || areDone(parts, hasHandled);
        }

        private void addNamesTo(Set<String> all) {
            all.addAll(names);
            for (var each : parts) each.addNamesTo(all);
        }
    }

    private static boolean areDone(List<Part> parts, Predicate<String> hasHandled) {
        return parts.size() > 1 && parts.stream().allMatch(each -> each.isDone(hasHandled));
    }

    public boolean isNone() {
        return origins.isEmpty() && parts.isEmpty();
    }

    /** Returns whether these queues have done all the work for a message. */
    public boolean isDoneBy(Set<String> queues) {
        return origins.stream().anyMatch(queues::contains) || areDone(parts, queues::contains);
    }

    public Set<String> queues() {
        var all = new TreeSet<>(origins);
        for (var each : parts) each.addNamesTo(all);
        return all;
    }
}
