package dev.tidings.internal.text;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps personal data out of the texts of failures, which Tidings stores without encryption. The exception itself stays
 * unchanged, because its type decides what follows. Thread-safe.
 */
public final class HiddenTexts {

    private static final String INSTEAD = "(personal)";
    private static final int DEEPEST_CAUSE = 20;

    /** Shorter texts identify nobody, and would garble line numbers. */
    private static final int SHORTEST = 3;

    /** Bounds the texts of an exception that is thrown again and again. */
    private static final int MOST_EARLIER = 1_000;

    private static final Map<Failure, Set<String>> BY_FAILURE = new ConcurrentHashMap<>();
    private static final ReferenceQueue<Throwable> COLLECTED = new ReferenceQueue<>();

    private HiddenTexts() {}

    /** A weak key by identity. A {@code WeakHashMap} would use the {@code equals} of the application's exception. */
    private static final class Failure extends WeakReference<Throwable> {

        private final int hash;

        Failure(Throwable failure, @Nullable ReferenceQueue<Throwable> queue) {
            super(failure, queue);
            this.hash = System.identityHashCode(failure);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            if (this == other) return true;
            var failure = get();
            return failure != null && other instanceof Failure key && key.refersTo(failure);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /** Notes texts that no description of this failure may contain. */
    public static void hide(Throwable failure, Set<String> texts) {
        forgetCollected();
        BY_FAILURE.merge(new Failure(failure, COLLECTED), texts, HiddenTexts::both);
    }

    private static Set<String> both(Set<String> earlier, Set<String> later) {
        var both = new HashSet<>(later);
        earlier.stream().limit(MOST_EARLIER).forEach(both::add);
        return both;
    }

    private static void forgetCollected() {
        while (COLLECTED.poll() instanceof Failure gone) BY_FAILURE.remove(gone);
    }

    /** Returns a description of a failure without the hidden texts of the failure and its causes. */
    public static String without(Throwable failure, String description) {
        forgetCollected();
        if (BY_FAILURE.isEmpty()) return description;
        var longestFirst = hiddenIn(failure).stream()
                .filter(text -> text.length() >= SHORTEST)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        var rest = description;
        for (var text : longestFirst) rest = without(text, rest);
        return rest;
    }

    @SuppressWarnings("CatchingUnchecked") // an exception's own getCause may throw anything
    private static Set<String> hiddenIn(Throwable failure) {
        var hidden = new HashSet<String>();
        try {
            int depth = 0;
            for (var cause = failure; cause != null && depth < DEEPEST_CAUSE; cause = cause.getCause(), depth++)
                hidden.addAll(BY_FAILURE.getOrDefault(new Failure(cause, null), Set.of()));
            return hidden;
        } catch (Throwable e) {
            return hidden;
        }
    }

    /** Replaces whole words only: the name Ada leaves an Adapter alone. */
    private static String without(String text, String description) {
        var rest = new StringBuilder();
        int copied = 0;
        for (int at = description.indexOf(text); at >= 0; at = description.indexOf(text, Math.max(at + 1, copied))) {
            if (isInWord(description, at) || isInWord(description, at + text.length())) continue;
            rest.append(description, copied, at).append(INSTEAD);
            copied = at + text.length();
        }
        return copied == 0
                ? description
                : rest.append(description, copied, description.length()).toString();
    }

    /** Looks at ASCII only, because some scripts have no spaces between words. */
    private static boolean isInWord(String description, int at) {
        return at > 0
                && at < description.length()
                && isOfWord(description.charAt(at - 1))
                && isOfWord(description.charAt(at));
    }

    private static boolean isOfWord(char c) {
        return c < 128 && Character.isLetterOrDigit(c);
    }
}
