package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.ConfigurationException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RabbitAddressTest {

    @Test
    void an_address_names_user_password_host_port_and_vhost() {
        var factory = configured("amqp://shop:p%40ss%23w@rabbit.example:5673/the%2Fvhost");

        assertThat(factory.getUsername()).isEqualTo("shop");
        assertThat(factory.getPassword()).isEqualTo("p@ss#w");
        assertThat(factory.getVirtualHost()).isEqualTo("the/vhost");
        assertThat(factory.getHost()).isEqualTo("rabbit.example");
        assertThat(factory.getPort()).isEqualTo(5673);
    }

    @ParameterizedTest
    @CsvSource({
        "amqp://u:p@rabbit_1, rabbit_1:5672",
        "amqp://u:p@rabbit_1:5673/shop, rabbit_1:5673/shop",
        "amqp://u:p@127.0.0.1, 127.0.0.1:5672",
        "amqps://u:p@rabbit, rabbit:5671",
        "amqp://rabbit, rabbit:5672",
        "amqp://rabbit/, rabbit:5672",
        "amqp://rabbit:1, rabbit:1",
        "amqp://rabbit:65535?heartbeat=3600&channel_max=1, rabbit:65535",
        "amqp://:@rabbit, rabbit:5672",
        "AMQP://rabbit, rabbit:5672",
        "amqp://u:p:q@rabbit, rabbit:5672",
        "amqp://u:p@[::1]:5673, [::1]:5673",
        "amqp://u:p@[::1], [::1]:5672",
        "amqp://u:p@[127.0.0.1], 127.0.0.1:5672",
        "amqp://u:p@[.], [.]:5672",
        "amqp://u:p@rabbit.example., rabbit.example.:5672",
    })
    void hosts_are_read_as_people_write_them(String address, String told) {
        assertThat(RabbitAddress.parse(address)).hasToString(told);
    }

    @Test
    void the_nodes_of_a_cluster_are_separated_by_commas() {
        assertThat(RabbitAddress.parse("amqp://u:p@rabbit-1,rabbit_2:5673,[::1]/shop")
                        .hosts())
                .containsExactly(
                        new Address("rabbit-1", 5672), new Address("rabbit_2", 5673), new Address("::1", 5672));
    }

    @Test
    void the_known_parameters_are_honoured() {
        var factory = configured("amqp://rabbit/shop?heartbeat=30&connection_timeout=1500&channel_max=100");

        assertThat(factory.getRequestedHeartbeat()).isEqualTo(30);
        assertThat(factory.getConnectionTimeout()).isEqualTo(1500);
        assertThat(factory.getHandshakeTimeout()).isEqualTo(1500);
        assertThat(factory.getRequestedChannelMax()).isEqualTo(100);
        assertThat(configured("amqp://rabbit?heartbeat=30").getRequestedHeartbeat())
                .isEqualTo(30);
        assertThat(configured("amqp://rabbit").getRequestedHeartbeat()).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "amqp://user:s3c@ret@host",
                "amqp://user:s3c#ret@host",
                "amqp://user:s3c@ret#s3c@host",
                "amqp://user:s3c/ret@host",
                "amqp://user:s3c?ret@host",
                "amqp://user:5672/s3cret@host/vhost",
                "amqp://user:s3c ret@host",
                "amqp://user:s3c\"ret@host",
                "amqp://@user:s3cret@host",
                "amqp://#user:s3cret@host",
                "amqp://user:s3c\tret@host",
            })
    void an_unencoded_password_is_refused_with_the_remedy(String address) {
        assertThatThrownBy(() -> RabbitAddress.parse(address))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("not encoded", "Percent-encode", "@ is %40, # is %23")
                .hasMessageNotContainingAny("s3c", "ret");
    }

    @ParameterizedTest
    @CsvSource({
        "http://user:s3cret@host, does not begin with amqp://",
        "amqp:s3cret, does not begin with amqp://",
        "s3cret, does not begin with amqp://",
        "s3cret://host, does not begin with amqp://",
        "'', does not begin with amqp://",
        "amqp://, neither a name nor an IP address",
        "amqp://user:s3cret@, neither a name nor an IP address",
        "'amqp://user:s3cret@a,,b', neither a name nor an IP address",
        "amqp://user:s3cret@[::1, neither a name nor an IP address",
        "amqp://user:s3cret@-, neither a name nor an IP address",
        "amqp://user:s3cret@ho!st, neither a name nor an IP address",
        "amqp://user:s3cret@host:0, must be a number from 1 to 65535",
        "amqp://user:s3cret@host:65536, must be a number from 1 to 65535",
        "amqp://user:s3cret, must be a number from 1 to 65535",
        "amqp://s3cret@host, a user but no password",
        "amqp://@host, a user but no password",
        "amqp://user:%s3cret@host, a % that is not followed by two hexadecimal digits",
        "amqp://user:s3cret%2@host, a % that is not followed by two hexadecimal digits",
        "amqp://user:s3cret%E4@host, is not UTF-8",
        "amqp://user:s3cret@host/a/b, a slash that is not encoded",
        "amqp://user:s3cret@host?verify=s3cret, has an unknown parameter",
        "amqps://user:s3cret@host?auth_mechanism=s3cret, must be plain or external",
        "amqp://user:s3cret@host?auth_mechanism=external, a login by certificate needs TLS",
        "amqp://user:s3cret@host?heartbeat, has an unknown parameter",
        "amqp://user:s3cret@host?heartbeat=1&heartbeat=2, has an unknown parameter",
        "amqp://user:s3cret@host?heartbeat=s3cret, heartbeat in the broker's address must be from 1 to 3600",
        "amqp://user:s3cret@host?heartbeat=0, heartbeat in the broker's address must be from 1 to 3600",
        "amqp://user:s3cret@host?channel_max=65536, channel_max in the broker's address must be from 1 to 65535",
    })
    void an_error_repeats_no_part_of_the_address(String address, String told) {
        assertThatThrownBy(() -> RabbitAddress.parse(address))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(told)
                .hasMessageNotContaining("s3cret")
                .hasNoCause();
    }

    @Test
    void other_characters_than_ascii_need_no_encoding() {
        assertThat(configured("amqp://u:schl\u00fcssel%F0%9F%94%91%20\ud83d\udd11@rabbit")
                        .getPassword())
                .isEqualTo("schl\u00fcssel\ud83d\udd11 \ud83d\udd11");
    }

    @Test
    void defaults_limit_the_channels_and_each_wait() {
        var factory = configured("amqp://rabbit");

        assertThat(factory.getRequestedChannelMax()).isEqualTo(ConnectionFactory.DEFAULT_CHANNEL_MAX);
        assertThat(factory.getChannelRpcTimeout()).isEqualTo(10_000);
        assertThat(factory.isSSL()).isFalse();
    }

    @Test
    void amqps_checks_the_host_name_of_the_certificate() throws Exception {
        var factory = configured("amqps://rabbit");

        try (var socket = (SSLSocket) factory.getSocketFactory().createSocket()) {
            factory.getSocketConfigurator().configure(socket);

            assertThat(socket.getSSLParameters().getEndpointIdentificationAlgorithm())
                    .isEqualTo("HTTPS");
        }
    }

    @Test
    void certificates_for_an_address_without_tls_are_refused() throws Exception {
        var plain = RabbitBroker.builder(RabbitAddress.parse("amqp://rabbit")).sslContext(SSLContext.getDefault());
        var secure = RabbitBroker.builder(RabbitAddress.parse("amqps://rabbit")).sslContext(SSLContext.getDefault());

        assertThatThrownBy(plain::build).hasMessageContaining("Use amqps");
        secure.build().close();
    }

    @Test
    void credentials_print_the_user_but_no_password() {
        assertThat(new RabbitCredentials("shop", "s3cret"))
                .asString()
                .contains("shop")
                .doesNotContain("s3cret");
    }

    private static ConnectionFactory configured(String address) {
        return RabbitAddress.parse(address).configure(new ConnectionFactory());
    }
}
