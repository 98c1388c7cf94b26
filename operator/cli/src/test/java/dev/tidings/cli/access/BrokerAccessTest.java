package dev.tidings.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.cli.Operator;
import dev.tidings.cli.Parts;
import dev.tidings.operations.access.BrokerAccess;
import dev.tidings.rabbitmq.RabbitAddress;
import dev.tidings.rabbitmq.RabbitCredentials;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
class BrokerAccessTest {

    @Test
    void a_host_name_may_contain_an_underscore() throws Exception {
        assertThat(BrokerAccess.of("amqp://user:geheim@rabbit_1:5673/shop").address())
                .isEqualTo("rabbit_1:5673/shop");
    }

    @Test
    void the_nodes_of_a_cluster_are_all_named() throws Exception {
        assertThat(BrokerAccess.of("amqps://user:geheim@rabbit-1,rabbit-2").address())
                .isEqualTo("rabbit-1:5671,rabbit-2:5671");
    }

    @Test
    void the_credentials_of_an_application_are_asked_for_at_each_connection(Parts parts) throws Exception {
        var passwords = new ArrayDeque<>(List.of("outdated", "guest"));
        var address = RabbitAddress.parse(
                "amqp://a:b@127.0.0.1:" + parts.broker().uri().getPort());
        var access = BrokerAccess.of(address, () -> new RabbitCredentials("guest", passwords.remove()), null);

        assertThatThrownBy(access::connect).hasMessageContaining("password");
        access.connect().close();
        assertThatThrownBy(access::connect).hasMessageContaining("gives no credentials");
    }

    @Test
    void a_refused_password_outranks_an_unreachable_host(Parts parts) {
        var hosts = "127.0.0.1:" + parts.broker().uri().getPort() + ",127.0.0.1:9";

        var outcome = Operator.withoutEnvironment()
                .with("TIDINGS_BROKER_URI", "amqp://guest:wr0ng@" + hosts)
                .doctor();

        assertThat(outcome.json().path("broker").path("reason").asString()).contains("password");
        assertThat(outcome.exitCode()).isEqualTo(1);
    }
}
