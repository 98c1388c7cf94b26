package dev.tidings.internal.text;

import org.jspecify.annotations.Nullable;

/** Stands in for an exception in a log or a span. It prints the same classes and frames, without the {@link HiddenTexts}. */
@SuppressWarnings("OverrideThrowableToString") // a stack trace must name the class of the original
public final class ShownFailure extends RuntimeException {

    private static final long serialVersionUID = 1;
    private static final int DEEPEST_CAUSE = 20;

    private ShownFailure(String text, StackTraceElement[] frames, @Nullable ShownFailure cause) {
        super(text, cause, false, true);
        setStackTrace(frames);
    }

    public static ShownFailure of(Throwable failure) {
        return of(failure, failure, 0);
    }

    @SuppressWarnings("CatchingUnchecked") // an exception's own methods may throw anything
    private static ShownFailure of(Throwable outermost, Throwable failure, int depth) {
        try {
            var cause = depth < DEEPEST_CAUSE ? failure.getCause() : null;
            return new ShownFailure(
                    HiddenTexts.without(outermost, failure.toString()),
                    failure.getStackTrace(),
                    cause == null ? null : of(outermost, cause, depth + 1));
        } catch (Throwable e) {
            return new ShownFailure(failure.getClass().getName(), new StackTraceElement[0], null);
        }
    }

    @Override
    public String toString() {
        return String.valueOf(getMessage());
    }
}
