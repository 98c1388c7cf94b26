package dev.tidings.kafka;

import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client starts while Kafka is down. */
@Tag("faults")
class NoAnswerTest {

    @Test
    void the_status_names_the_servers_and_the_log_is_not_flooded() throws Exception {
        var log = new ByteArrayOutputStream();
        var before = System.err;
        System.setErr(new PrintStream(log, true, UTF_8));
        try (var refusing = new Socket()) {
            refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            var address = "127.0.0.1:" + refusing.getLocalPort();
            try (var broker = KafkaBroker.of(address, "early")) {
                broker.start();

                eventually().until(() -> !broker.status().toString().contains("not connected yet"));

                assertThat(log.toString(UTF_8).lines().count()).isLessThan(200);
                assertThat(broker.status().toString()).contains("Kafka at " + address + " does not answer");
            }
        } finally {
            System.setErr(before);
        }
    }
}
