package dev.tidings.internal.consumer.pipeline;

import dev.tidings.Message;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.transaction.ConnectionLease;
import dev.tidings.internal.transaction.Deadline;
import dev.tidings.internal.transaction.UnitOfWork;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One call of a handler, for its thread.
 *
 * @param deadline null without a timeout
 */
public record HandlerCall(
        UnitOfWork unitOfWork,
        HandlerWatch.Watched watched,
        @Nullable Deadline deadline,
        ConnectionLease lease) {

    public Interception interception() {
        return unitOfWork.interception();
    }

    /**
     * Runs a transaction inside the interceptors. They are the application's code: their failure counts as the
     * handler's, and they have a timeout of their own until they call the handler.
     */
    public <R> R intercepted(Supplier<Message<?>> message, Interception.Work<R> transaction) throws Exception {
        lease.reachedApplication();
        if (deadline != null) deadline.start();
        return interception().aroundTransaction(message.get(), preparation -> {
            if (deadline != null) deadline.stop();
            return transaction.run(preparation);
        });
    }

    /** Starts the time again, for the next message of a batch. */
    public void continueWith(Object message) {
        lease.requireNotCancelled();
        watched.continueWith(message);
        if (deadline != null) deadline.start();
    }

    /** Ends the statement and the transaction of a handler with a timeout, but no commit. Any thread may call this. */
    public void abort() {
        if (deadline != null) deadline.expire(true, lease::abort);
    }
}
