package dev.tidings.internal.consumer.concurrency;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Hands over the messages of a subject one at a time, in the order of their arrival. Thread-safe. */
public final class SubjectOrder<T> {

    private final Function<T, @Nullable String> subjectOf;
    private final Predicate<T> isOpen;
    private final Consumer<T> workers;
    private final Map<String, Line<T>> lines = new LinkedHashMap<>(); // guarded by this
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

    /** Passes a message on at once, or after the earlier messages of its subject. Returns whether it waits. */
    public boolean submit(T message) {
        var subject = subjectOf.apply(message);
        var first = subject == null ? message : enqueue(message, subject);
        if (first != null) workers.accept(first);
        return first == null;
    }

    /** Returns the message that may begin now, or null. */
    private synchronized @Nullable T enqueue(T message, String subject) {
        var line = lines.get(subject);
        if (line == null) {
            lines.put(subject, new Line<>(message));
            underWay.put(message, subject);
            return message;
        }
        line.following.add(message);
        return isGone(line) ? next(line.first) : null; // the broker also redelivers those behind it, after this one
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
        return line.isLent ? null : advance(subject, line);
    }

    private @Nullable T advance(String subject, Line<T> line) {
        var next = line.following.poll();
        if (next == null) {
            lines.remove(subject);
            return null;
        }
        line.first = next;
        line.isLeft = false;
        line.steps++;
        underWay.put(next, subject);
        return next;
    }

    /** The waiting messages of a subject, while somebody else has them. Their line stands still meanwhile. */
    public record Loan<T>(String subject, List<T> messages) {}

    /** Returns the subjects whose messages have waited since the last call, while fewer than so many have begun. */
    public synchronized List<String> slowSubjects(int fewestSteps) {
        var slow = new ArrayList<String>();
        lines.forEach((subject, line) -> {
            if (line.wasWaiting && line.steps < fewestSteps) slow.add(subject);
            line.wasWaiting = !line.following.isEmpty();
            line.steps = 0;
        });
        return slow;
    }

    public synchronized boolean hasWaiting() {
        return lines.values().stream().anyMatch(line -> !line.following.isEmpty());
    }

    /** Lends the waiting messages of a subject, if all its messages suit. Returns null otherwise, and if none waits. */
    public synchronized @Nullable Loan<T> lend(String subject, Predicate<T> suits) {
        var line = lines.get(subject);
        if (line == null || line.isLent || line.isLeft || line.following.isEmpty()) return null;
        if (!suits.test(line.first) || !line.following.stream().allMatch(suits)) return null;
        var loan = new Loan<>(subject, List.copyOf(line.following));
        line.following.clear();
        line.isLent = true;
        return loan;
    }

    /** Ends a loan. The rest of its messages get their places back. */
    public void takeBack(Loan<T> loan, List<T> rest) {
        T next;
        synchronized (this) {
            var line = requireNonNull(lines.get(loan.subject()));
            rest.reversed().forEach(line.following::addFirst);
            line.isLent = false;
            next = underWay.containsKey(line.first) ? null : advance(loan.subject(), line);
        }
        if (next != null) workers.accept(next);
    }

    /** Takes all waiting messages. No worker will get them. */
    public synchronized List<T> drain() {
        var all = new ArrayList<T>();
        for (var line : lines.values()) {
            all.addAll(line.following);
            line.following.clear();
        }
        return all;
    }

    private boolean isGone(Line<T> line) {
        return line.isLeft && !isOpen.test(line.first);
    }

    /** The current message of a subject, and the messages behind it. Guarded by the enclosing object. */
    private static final class Line<T> {

        private final Deque<T> following = new ArrayDeque<>();
        private T first;
        private boolean isLeft;
        private boolean isLent;
        private boolean wasWaiting;
        private int steps;

        Line(T first) {
            this.first = first;
        }
    }
}
