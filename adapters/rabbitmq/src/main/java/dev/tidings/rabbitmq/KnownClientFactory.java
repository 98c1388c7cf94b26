package dev.tidings.rabbitmq;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.impl.AMQConnection;
import com.rabbitmq.client.impl.FrameHandler;
import com.rabbitmq.client.impl.FrameHandlerFactory;
import com.rabbitmq.client.impl.SocketFrameHandlerFactory;
import java.io.IOException;
import java.net.Socket;

/** A factory whose connections read and write frames through Tidings. Only for a tested {@link ClientVersion}. */
final class KnownClientFactory extends ConnectionFactory {

    private final boolean gathers;

    private KnownClientFactory(boolean gathers) {
        this.gathers = gathers;
    }

    static ConnectionFactory of(ClientVersion version) {
        return new KnownClientFactory(version == ClientVersion.OWN);
    }

    static Gathering socketOf(Connection connection) {
        return connection instanceof AMQConnection known && known.getFrameHandler() instanceof Gathering gathering
                ? gathering
                : Gathering.NONE;
    }

    @Override
    protected synchronized FrameHandlerFactory createFrameHandlerFactory() {
        return new SocketFrameHandlerFactory(
                getConnectionTimeout(), getSocketFactory(), getSocketConfigurator(), isSSL()) {
            @Override
            public FrameHandler create(Socket socket) throws IOException {
                if (!gathers) return new ReadableHeaders(socket);
                return new GatheredWrites(socket);
            }
        };
    }
}
