package dev.tidings.internal.transaction;

import dev.tidings.internal.personal.UsedKeys;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The failures in a transaction that a framework may keep from their caller. Not thread-safe. */
public final class CaughtFailures {
    private static final int DEEPEST_CAUSE = 20;

    private @Nullable RuntimeException ofPublish;
    private @Nullable Throwable ofHandler;

    /** Runs a publish, and notes its failure. */
    public <R> R publishing(Supplier<R> publish) {
        try {
            return publish.get();
        } catch (RuntimeException e) {
            ofPublish = e;
            throw e;
        }
    }

    /** Returns and forgets the last failure of a publish. */
    public @Nullable RuntimeException takeOfPublish() {
        var failure = ofPublish;
        ofPublish = null;
        return failure;
    }

    /** Returns whether the last failure of a publish is this exception, or one of its causes. */
    public boolean isOfPublish(Throwable failure) {
        var cause = failure;
        for (int depth = 0; cause != null && depth < DEEPEST_CAUSE; depth++, cause = cause.getCause())
            if (cause.equals(ofPublish)) return true;
        return false;
    }

    /** Notes that the message counts as handled although its handler has failed. Call it within the handler. */
    public void handlerFailed(Throwable failure) {
        UsedKeys.hideIn(failure);
        ofHandler = failure;
    }

    /** Returns and forgets the failure of the handler that has just returned. */
    public @Nullable Throwable takeOfHandler() {
        var failure = ofHandler;
        ofHandler = null;
        return failure;
    }
}
