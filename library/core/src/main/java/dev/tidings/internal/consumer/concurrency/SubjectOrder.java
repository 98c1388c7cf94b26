package dev.tidings.internal.consumer.concurrency;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Hands over the messages of a subject one at a time, in the order of their arrival. Thread-safe. */
public final class SubjectOrder<T> {

    private final Function<T, @Nullable String> subjectOf;
    private final Predicate<T> isOpen;
    private final Consumer<T> workers;
    private final Map<String, Line<T>> lines = new HashMap<>(); // guarded by this
    private final IdentityHashMap<T, String> underWay = new IdentityHashMap<>(); // guarded by this

    /**
     * @param subjectOf returns null for a message that may come in any order
     * @param isOpen whether a message can still be settled; if not, the broker delivers it again
     * @param workers handle messages in any order, and report the end of each
     */
    public SubjectOrder(Function<T, @Nullable String> subjectOf, Predicate<T> isOpen, Consumer<T> workers) {
        this.subjectOf = subjectOf;
        this.isOpen = isOpen;
        this.workers = workers;
    }

    /** Passes a message on at once, or after the earlier messages of its subject. */
    public void submit(T message) {
        var subject = subjectOf.apply(message);
        if (subject != null && !isFirst(message, subject)) return;
        workers.accept(message);
    }

    private synchronized boolean isFirst(T message, String subject) {
        var line = lines.get(subject);
        if (line != null && !isGone(line)) {
            line.following.add(message);
            return false;
        }
        if (line != null)
            underWay.remove(line.first); // the broker also redelivers the messages behind it, after this one
        lines.put(subject, new Line<>(message));
        underWay.put(message, subject);
        return true;
    }

    /** Reports that a message took effect or is stored. The next message of its subject follows. */
    public void ended(T message) {
        var next = next(message);
        if (next != null) workers.accept(next);
    }

    /**
     * Reports that an internal error left a message unsettled. Its subject waits until the broker delivers it again.
     */
    public synchronized void left(T message) {
        var subject = underWay.get(message);
        if (subject != null) requireNonNull(lines.get(subject)).isLeft = true;
    }

    private synchronized @Nullable T next(T ended) {
        var subject = underWay.remove(ended);
        if (subject == null) return null;
        var line = requireNonNull(lines.get(subject));
        var next = line.following.poll();
        if (next == null) {
            lines.remove(subject);
            return null;
        }
        line.first = next;
        underWay.put(next, subject);
        return next;
    }

    private boolean isGone(Line<T> line) {
        return line.isLeft && !isOpen.test(line.first);
    }

    /** The current message of a subject, and the messages behind it. Guarded by the enclosing object. */
    private static final class Line<T> {

        private final Queue<T> following = new ArrayDeque<>();
        private T first;
        private boolean isLeft;

        Line(T first) {
            this.first = first;
        }
    }
}
