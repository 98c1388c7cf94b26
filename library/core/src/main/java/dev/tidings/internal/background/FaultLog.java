package dev.tidings.internal.background;

/** Writes log lines for threads that must not end. */
public final class FaultLog {

    private FaultLog() {}

    /** Writes a log line, and ignores a failure to do so, because the thread must survive it. */
    @SuppressWarnings("CatchingUnchecked")
    public static void tell(Runnable line) {
        try {
            line.run();
        } catch (Throwable e) {
            // There is no other place to report it.
        }
    }
}
