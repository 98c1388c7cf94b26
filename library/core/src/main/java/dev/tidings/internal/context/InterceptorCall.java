package dev.tidings.internal.context;

import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.MessageInterceptor.Preparation;
import dev.tidings.internal.text.LogText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call of an interceptor around a handler. Whatever the interceptor does, a message counts as handled if and only
 * if its handler has succeeded.
 */
final class InterceptorCall<R> implements MessageInterceptor.Next {

    private static final Logger log = LoggerFactory.getLogger(MessageInterceptor.class);

    private final MessageInterceptor interceptor;
    private final Message<?> message;
    private final Interception.Work<R> rest;
    private final Thread thread = Thread.currentThread();
    private boolean isUsed;
    private @Nullable R value;
    private @Nullable Throwable failure;

    InterceptorCall(MessageInterceptor interceptor, Message<?> message, Interception.Work<R> rest) {
        this.interceptor = interceptor;
        this.message = message;
        this.rest = rest;
    }

    @Override
    public void run(Preparation preparation) throws Exception {
        requireNonNull(preparation, "preparation");
        if (!Thread.currentThread().equals(thread) || isUsed)
            throw new IllegalStateException(
                    name() + " must call next.run() once, on its own thread, before it returns");
        isUsed = true;
        try {
            value = rest.run(preparation);
        } catch (Exception | Error e) {
            failure = e;
            throw e;
        }
    }

    R result() throws Exception {
        try {
            interceptor.handling(message, this);
            if (!isUsed)
                throw new IllegalStateException(name() + " returned without next.run(), so the handler did not run."
                        + " To refuse a message, throw an exception.");
        } catch (Exception | Error e) {
            if (!isUsed) throw e;
            failedLate(e);
        } finally {
            isUsed = true;
        }
        if (failure instanceof Error error) throw error;
        if (failure instanceof Exception exception) throw exception;
        return requireNonNull(value);
    }

    private void failedLate(Throwable late) {
        if (failure != null && (failure.equals(late) || failure.equals(late.getCause()))) return;
        if (late instanceof InterruptedException) thread.interrupt();
        log.error(
                "{} failed after the handler of {}; the handler's outcome stands: {}",
                name(),
                message,
                LogText.of(late));
    }

    private String name() {
        return interceptor.getClass().getName() + ".handling";
    }
}
