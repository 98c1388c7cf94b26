package dev.tidings.internal.text;

/** Advice that several errors share. */
public final class QueueAdvice {

    private QueueAdvice() {}

    /** Follows the advice to use a new queue, which would otherwise leave the waiting messages behind. No full stop. */
    public static String toContinue(String queue) {
        return "If Tidings has used the old queue, add .formerly(\"" + queue
                + "\") or the property formerly to the new one."
                + " Otherwise first stop its publishers, and let it run empty";
    }
}
