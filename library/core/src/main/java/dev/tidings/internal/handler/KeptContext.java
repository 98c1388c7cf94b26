package dev.tidings.internal.handler;

import dev.tidings.Message;
import dev.tidings.internal.transaction.UnitOfWork;

/** A handler whose messages run in a stored context, not in their own. */
public interface KeptContext {

    /** Returns the message with the extensions that its handler and the interceptors see. */
    <T> Message<T> restored(Message<T> message, UnitOfWork unitOfWork) throws Exception;
}
