package dev.tidings.rabbitmq;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultSaslConfig;
import dev.tidings.ConfigurationException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A broker's address, {@code amqp://user:password@host:5672/vhost}, or {@code amqps://} for TLS. Immutable.
 *
 * <p>Commas separate the nodes of a cluster: {@code amqp://user:password@rabbit-1,rabbit-2:5673/vhost}. Tidings tries
 * them in turn. Hosts may have underscores, as in container networks. Special characters in user, password and vhost
 * must be percent-encoded. Default port 5672, with TLS 5671; default vhost {@code /}; default user and password
 * {@code guest}.
 *
 * <p>Parameters after a question mark: {@code heartbeat} in seconds (1 to 3600, default 10), {@code connection_timeout}
 * in milliseconds (1 to 600000, default 5000), {@code channel_max} (1 to 65535, default the broker's), and
 * {@code auth_mechanism} ({@code plain}, the default, or {@code external} to log in with the client's certificate instead
 * of user and password). Others are refused.
 */
public final class RabbitAddress {

    private static final Duration ANSWER = Duration.ofSeconds(10);

    private final boolean secure;
    private final String user;
    private final String password;
    private final List<Address> hosts;
    private final String vhost;
    private final AddressOptions options;

    RabbitAddress(
            boolean secure, RabbitCredentials credentials, List<Address> hosts, String vhost, AddressOptions options) {
        if (options.loginByCertificate() && !secure)
            throw new ConfigurationException(
                    "The broker's address has auth_mechanism=external, but a login by certificate needs TLS. Use amqps.");
        this.secure = secure;
        this.user = credentials.user();
        this.password = credentials.password();
        this.hosts = List.copyOf(hosts);
        this.vhost = vhost;
        this.options = options;
    }

    /**
     * Reads an address.
     *
     * @throws ConfigurationException if the address is not valid; the message repeats no part of it, which could be a
     *     password
     */
    public static RabbitAddress parse(String address) {
        return new AddressText(address).read();
    }

    /** Reads an address as {@link #parse(String)} does. */
    public static RabbitAddress of(URI uri) {
        return parse(uri.toString());
    }

    /** Returns the nodes, at least one. */
    public List<Address> hosts() {
        return hosts;
    }

    /** Returns whether the address begins with {@code amqps}. */
    public boolean isSecure() {
        return secure;
    }

    String vhost() {
        return vhost;
    }

    AddressOptions options() {
        return options;
    }

    /**
     * Applies all settings of the address except the hosts. Pass {@link #hosts()} to
     * {@link ConnectionFactory#newConnection(List, String)}. With TLS, the JVM must trust the server's certificate,
     * which must name the host.
     *
     * @return the factory
     * @throws ConfigurationException if the JVM has no TLS
     */
    public ConnectionFactory configure(ConnectionFactory factory) {
        return configure(factory, null);
    }

    /** @param trusted null for the JVM's default */
    ConnectionFactory configure(ConnectionFactory factory, @Nullable SSLContext trusted) {
        factory.setUsername(user);
        factory.setPassword(password);
        factory.setVirtualHost(vhost);
        factory.setHost(hosts.getFirst().getHost());
        factory.setPort(hosts.getFirst().getPort());
        factory.setRequestedHeartbeat((int) options.heartbeat().toSeconds());
        factory.setConnectionTimeout((int) options.connectionTimeout().toMillis());
        factory.setHandshakeTimeout((int) options.connectionTimeout().toMillis());
        factory.setChannelRpcTimeout((int) ANSWER.toMillis());
        if (options.channelMax() > 0) factory.setRequestedChannelMax(options.channelMax());
        if (options.loginByCertificate()) factory.setSaslConfig(DefaultSaslConfig.EXTERNAL);
        if (secure) secure(factory, trusted);
        return factory;
    }

    private static void secure(ConnectionFactory factory, @Nullable SSLContext trusted) {
        try {
            // By default, the client trusts every certificate.
            factory.useSslProtocol(trusted != null ? trusted : SSLContext.getDefault());
        } catch (GeneralSecurityException e) {
            throw new ConfigurationException("Cannot set up TLS to the broker: " + e.getMessage(), e);
        }
        factory.enableHostnameVerification();
    }

    /** Returns hosts and ports, and the vhost unless it is {@code /}, without credentials. */
    @Override
    public String toString() {
        return hosts.stream().map(RabbitAddress::text).collect(Collectors.joining(","))
                + ("/".equals(vhost) ? "" : "/" + vhost);
    }

    static String text(Address host) {
        return AddressText.isName(host.getHost())
                ? host.getHost() + ":" + host.getPort()
                : "[" + host.getHost() + "]:" + host.getPort();
    }
}
