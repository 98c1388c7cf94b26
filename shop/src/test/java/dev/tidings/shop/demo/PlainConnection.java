package dev.tidings.shop.demo;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.rabbitmq.RabbitAddress;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.TimeoutException;

/** Opens connections with the plain RabbitMQ client, without Tidings. */
final class PlainConnection {

    private PlainConnection() {}

    static Connection open(URI broker, String name) {
        try {
            var address = RabbitAddress.of(broker);
            return address.configure(new ConnectionFactory()).newConnection(address.hosts(), name);
        } catch (IOException | TimeoutException e) {
            throw new DemoException("The demo cannot connect to the broker: " + e, e);
        }
    }
}
