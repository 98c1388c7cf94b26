package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Up to 4.2.5, RabbitMQ keeps a connection open after its OAuth 2 token has expired, and refuses each request on it. */
final class ExpiredToken {

    private static final Logger log = LoggerFactory.getLogger(ExpiredToken.class);

    /** A missing scope names no backend. The words about the expiry come later, and a reply ends at 255 bytes. */
    private static final String BACKEND_ERROR = ", backend rabbit_auth_backend_oauth2";

    private static final int CLOSE_MILLIS = 2_000;

    private ExpiredToken() {}

    /** Closes the connection if one of its channels has ended for this reason. The supervisor then logs in again. */
    static void closeIfRefused(Connection connection, ShutdownSignalException signal) {
        if (!(signal.getReason() instanceof AMQP.Channel.Close close)
                || close.getReplyCode() != AMQP.ACCESS_REFUSED
                || !close.getReplyText().contains(BACKEND_ERROR)) return;
        log.info("token expired; logging in again, connection={}", connection.getClientProvidedName());
        // The caller is the connection's own thread, which must read the broker's answer.
        Thread.startVirtualThread(() -> connection.abort(AMQP.REPLY_SUCCESS, "the token has expired", CLOSE_MILLIS));
    }
}
