package dev.tidings.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.io.IOException;

/** All channels that client and broker agreed on are in use. */
final class NoChannelException extends IOException {

    private static final long serialVersionUID = 1;

    private NoChannelException(int most) {
        super("all " + most + " channels of the connection are in use; raise channel_max on the broker");
    }

    static Channel open(Connection connection) throws IOException {
        var channel = connection.createChannel();
        if (channel == null) throw new NoChannelException(connection.getChannelMax());
        channel.addShutdownListener(signal -> ExpiredToken.closeIfRefused(connection, signal));
        return channel;
    }
}
