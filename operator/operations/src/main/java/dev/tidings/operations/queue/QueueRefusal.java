package dev.tidings.operations.queue;

import dev.tidings.operations.text.Tool;

/** A queue does not allow a change. The message says why, and what to do. */
public final class QueueRefusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean needsConsent;

    private QueueRefusal(String message, boolean needsConsent) {
        super(message);
        this.needsConsent = needsConsent;
    }

    /** @param predicate the text after the name of the queue */
    public static QueueRefusal of(String queue, String predicate) {
        return new QueueRefusal("The queue " + queue + " " + predicate, false);
    }

    static QueueRefusal withoutConsent(Leftover leftover, String warning) {
        var what = leftover.isWholeQueue() ? "" : ", bindings of " + leftover.types();
        return new QueueRefusal(
                ("Queue " + leftover.queue() + what + ". " + leftover.waiting() + " " + warning).strip(), true);
    }

    public static QueueRefusal moving(String queue) {
        return of(
                queue,
                "takes part in a move. Let an instance of the service finish it. " + Tool.COMMAND
                        + " doctor shows what it waits for.");
    }

    /** Returns whether the change is allowed once a person agrees to discard messages. */
    public boolean needsConsent() {
        return needsConsent;
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
