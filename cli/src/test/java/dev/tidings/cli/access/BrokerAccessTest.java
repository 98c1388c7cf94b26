package dev.tidings.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.cli.Operator;
import dev.tidings.cli.Parts;
import dev.tidings.operations.access.BrokerAccess;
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
    void a_refused_password_outranks_an_unreachable_host(Parts parts) {
        var hosts = "127.0.0.1:" + parts.broker().uri().getPort() + ",127.0.0.1:9";

        var outcome = Operator.withoutEnvironment()
                .with("TIDINGS_BROKER_URI", "amqp://guest:wr0ng@" + hosts)
                .doctor();

        assertThat(outcome.json().path("broker").path("reason").asString()).contains("password");
        assertThat(outcome.exitCode()).isEqualTo(1);
    }
}
