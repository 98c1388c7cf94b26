package dev.tidings.internal.handler;

import dev.tidings.Message;
import dev.tidings.Transaction;
import dev.tidings.spi.IncomingMessage;

/** A handler that changes only the tables of Tidings. It runs without interceptors and a framework's transaction. */
public interface Bookkeeper {

    /** @param incoming the message in bytes, as a CloudEvent */
    void on(Message<Object> message, IncomingMessage incoming, Transaction tx) throws Exception;
}
