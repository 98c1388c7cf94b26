package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.rabbitmq.client.Recoverable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("faults")
class ConnectorTest {

    private static final String PATIENT = "?connection_timeout=120000";

    private final String broker = "127.0.0.1:" + SharedBroker.started().port();

    @Test
    void each_connect_finds_the_one_host_that_answers() throws Exception {
        var connector = connector("amqp://127.0.0.1:1," + broker + ",127.0.0.1:2");

        for (int i = 0; i < 2; i++) {
            connector.connect(() -> false).close();
            assertThat(connector.host()).isEqualTo(broker);
        }
    }

    /** The first host is random, so several connectors meet the refusal first and last. */
    @Test
    void a_refusal_outweighs_hosts_that_do_not_answer() {
        for (int i = 0; i < 10; i++) {
            var connector = connector("amqp://guest:wrong@127.0.0.1:1," + broker);

            assertThat(Refusal.ofConnection("it", catchThrowable(() -> connector.connect(() -> false))))
                    .isNotNull();
        }
    }

    @Test
    void a_connection_neither_recovers_nor_keeps_the_jvm_alive() throws Exception {
        var connector = connector("amqp://" + broker);
        var connection = connector.connect(() -> false);
        var reader = new CompletableFuture<Thread>();
        connection.addShutdownListener(signal -> reader.complete(Thread.currentThread()));

        connector.cut();

        assertThat(connection).isNotInstanceOf(Recoverable.class);
        assertThat(reader.get().isDaemon()).isTrue();
    }

    @Test
    void a_connection_gathers_its_writes() throws Exception {
        try (var connection = connector("amqp://" + broker).connect(() -> false)) {
            assertThat(Gathering.of(connection)).isInstanceOf(BrokerSocket.class);
        }
    }

    private static Connector connector(String address) {
        return new Connector(RabbitAddress.parse(address + PATIENT), "test", null);
    }
}
