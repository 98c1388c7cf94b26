package dev.tidings.rabbitmq;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.impl.DefaultExceptionHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An exception handler that closes the socket as soon as a connection is lost. Otherwise, the client waits for writing
 * threads, which can hang for a quarter of an hour in a dead network. {@link ConnectionSupervisor} reports the loss.
 */
final class ClientFaults extends DefaultExceptionHandler {

    private static final Logger log = LoggerFactory.getLogger(ClientFaults.class);

    @Override
    public void handleUnexpectedConnectionDriverException(Connection connection, Throwable exception) {
        log.debug("connection failed", exception);
        Gathering.of(connection).cut();
    }
}
