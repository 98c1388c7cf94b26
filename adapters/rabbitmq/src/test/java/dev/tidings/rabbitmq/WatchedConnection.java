package dev.tidings.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A connection to the shared RabbitMQ node for one test, without a supervisor. The test sees the channels that the code
 * opens, can stop their traffic, and acts as an operator on a second connection.
 */
@SuppressWarnings("NullAway.Init") // set in beforeEach
final class WatchedConnection implements BeforeEachCallback, AfterEachCallback {

    private final List<Channel> channels = new CopyOnWriteArrayList<>();
    private CutConnections network;
    private Connection connection;
    private Channel operator;

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        network = new CutConnections(RabbitNode.shared().port());
        connection = connect(network.port());
        operator = connect(RabbitNode.shared().port()).createChannel();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        network.close();
        operator.getConnection().abort();
    }

    Connection connection() {
        return (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (self, method, arguments) -> {
                    try {
                        var result = method.invoke(connection, arguments);
                        if (result instanceof Channel channel) channels.add(channel);
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** Returns all channels that were opened, the oldest first. */
    List<Channel> channels() {
        return channels;
    }

    CutConnections network() {
        return network;
    }

    Channel operator() {
        return operator;
    }

    private static Connection connect(int port) throws IOException, TimeoutException {
        return new Connector(
                        RabbitAddress.parse("amqp://127.0.0.1:" + port + "?heartbeat=3600&connection_timeout=120000"),
                        "test",
                        null)
                .connect(() -> false);
    }
}
