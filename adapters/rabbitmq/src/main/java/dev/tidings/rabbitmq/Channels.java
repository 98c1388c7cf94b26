package dev.tidings.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.io.IOException;

/** Opens the channels of a connection. */
final class Channels {

    private Channels() {}

    static Channel open(Connection connection) throws IOException {
        var channel = connection.createChannel();
        if (channel == null) throw new NoChannelException(connection.getChannelMax());
        channel.addShutdownListener(signal -> ExpiredToken.closeIfRefused(connection, signal));
        return channel;
    }
}
