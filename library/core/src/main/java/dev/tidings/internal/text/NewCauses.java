package dev.tidings.internal.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives the frames of each new cause of failure once, for the log. A cause is a chain of exception classes with their
 * frames. The exceptions' texts are left out, because they may hold values. Thread-safe.
 */
public final class NewCauses {

    private static final int MOST_CAUSES = 100;
    private static final int DEEPEST_CAUSE = 20;
    private static final int MOST_FRAMES = 100;

    private final LinkedHashSet<Integer> known = new LinkedHashSet<>(); // the least recent first; guarded by this

    private record Thrown(String type, List<StackTraceElement> frames) {}

    /** Returns several lines; null if this cause is known. */
    @SuppressWarnings("CatchingUnchecked") // an exception's own methods may throw anything
    public @Nullable String framesOf(Throwable failure) {
        try {
            var chain = chainOf(failure);
            return isNew(chain.hashCode()) ? text(chain) : null;
        } catch (Throwable e) {
            return null;
        }
    }

    private synchronized boolean isNew(int cause) {
        boolean isNew = !known.contains(cause);
        known.addLast(cause);
        if (known.size() > MOST_CAUSES) known.removeFirst();
        return isNew;
    }

    private static List<Thrown> chainOf(Throwable failure) {
        var chain = new ArrayList<Thrown>();
        for (var cause = failure; cause != null && chain.size() < DEEPEST_CAUSE; cause = cause.getCause())
            chain.add(new Thrown(cause.getClass().getName(), upToTheCall(cause.getStackTrace())));
        return chain;
    }

    /** Drops the frames below the consumer's call, which differ between a first attempt, a batch and a retry. */
    private static List<StackTraceElement> upToTheCall(StackTraceElement[] frames) {
        int end = Math.min(frames.length, 1);
        while (end < Math.min(frames.length, MOST_FRAMES)
                && !frames[end].getClassName().startsWith("dev.tidings.internal.consumer.")) end++;
        return Arrays.asList(frames).subList(0, end);
    }

    private static String text(List<Thrown> chain) {
        var lines = new ArrayList<String>();
        List<StackTraceElement> enclosing = List.of();
        for (var thrown : chain) {
            lines.add((lines.isEmpty() ? "" : "Caused by: ") + thrown.type());
            int end = thrown.frames().size();
            for (int at = enclosing.size(); at > 0 && end > 1; at--, end--)
                if (!enclosing.get(at - 1).equals(thrown.frames().get(end - 1))) break;
            for (var frame : thrown.frames().subList(0, end)) lines.add("\tat " + LogText.of(frame.toString()));
            enclosing = thrown.frames();
        }
        return String.join(System.lineSeparator(), lines);
    }
}
