package dev.tidings.spi;

/**
 * A guard against the use of a transaction on another thread, or after its end. For implementations of
 * {@link Transactions}. Thread-safe.
 */
public final class WorkThread {

    /** The text of the exception after the end of the work. */
    public static final String ENDED = "This transaction has ended. Use a transaction only inside its work.";

    private final Thread thread = Thread.currentThread();
    private volatile boolean ended;

    /** Creates a guard for the calling thread. */
    public WorkThread() {}

    /**
     * Checks that the transaction can be used now, on this thread.
     *
     * @throws IllegalStateException after the end of the work, or on another thread
     */
    public void requireUnderWay() {
        if (ended) throw new IllegalStateException(ENDED);
        if (Thread.currentThread() != thread)
            throw new IllegalStateException("This transaction belongs to the thread of its work, " + named(thread)
                    + ", and is used on " + named(Thread.currentThread())
                    + ". Use it on its own thread only; another thread needs a transaction of its own.");
    }

    /** Returns whether the work has ended. */
    public boolean hasEnded() {
        return ended;
    }

    /** Marks the end of the work. */
    public void end() {
        ended = true;
    }

    private static String named(Thread thread) {
        return thread.getName().isEmpty() ? "#" + thread.threadId() : thread.getName();
    }
}
