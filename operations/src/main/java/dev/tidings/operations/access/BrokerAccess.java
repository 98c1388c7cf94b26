package dev.tidings.operations.access;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.ConfigurationException;
import dev.tidings.rabbitmq.RabbitAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** The address of the broker, with credentials. */
public final class BrokerAccess {

    private final RabbitAddress address;
    private final ConnectionFactory factory;

    private BrokerAccess(RabbitAddress address, ConnectionFactory factory) {
        this.address = address;
        this.factory = factory;
    }

    public static BrokerAccess of(String uri) throws UnreachableException {
        try {
            var address = RabbitAddress.parse(uri);
            var factory = address.configure(new ConnectionFactory());
            factory.setAutomaticRecoveryEnabled(false);
            return new BrokerAccess(address, factory);
        } catch (ConfigurationException e) { // its message contains no password
            throw new UnreachableException("TIDINGS_BROKER_URI", "cannot be read", String.valueOf(e.getMessage()));
        }
    }

    /** Tries the hosts in turn. If all fail, it reports a refused login rather than a host that is down. */
    public Connection connect() throws UnreachableException {
        Exception failure = new IOException("it names no host");
        for (var host : address.hosts()) {
            try {
                return factory.newConnection(List.of(host), "tidings doctor");
            } catch (IOException | TimeoutException e) {
                if (!BrokerReason.isRefusal(failure)) failure = e;
            }
        }
        throw new UnreachableException(address(), BrokerReason.of(failure), BrokerReason.remedy(failure));
    }

    /** Returns hosts, ports and vhost, without credentials. */
    public String address() {
        return address.toString();
    }

    public String vhost() {
        return factory.getVirtualHost();
    }

    /** Returns user and password for HTTP basic authentication. */
    String basicCredentials() {
        var both = factory.getUsername() + ":" + factory.getPassword();
        return "Basic " + Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8));
    }
}
