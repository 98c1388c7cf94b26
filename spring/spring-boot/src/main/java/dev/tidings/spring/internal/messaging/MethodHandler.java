package dev.tidings.spring.internal.messaging;

import dev.tidings.BatchHandler;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Transaction;
import java.util.List;

/** The call of a {@code Subscribe} method. A method that takes one message gets only lists of one. */
interface MethodHandler extends MessageHandler<Object>, BatchHandler<Object> {
    @Override
    default void on(Message<Object> message, Transaction tx) throws Exception {
        on(List.of(message), tx);
    }
}
