package dev.tidings.console.flow;

import static dev.tidings.console.TestConsole.ORDERS;
import static dev.tidings.console.sample.Rows.settled;
import static dev.tidings.console.sample.Rows.settledJson;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.TestConsole;
import dev.tidings.console.sample.Rows;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.operations.access.BrokerAccess;
import java.nio.file.Path;
import java.time.Duration;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@Tag("release-large")
@ExtendWith(TestConsole.Extension.class)
class BrokerFlowTest {

    @Test
    void depths_are_unknown_while_the_broker_is_down_and_return_with_it(TestConsole console, @TempDir Path directory)
            throws Exception {
        Rows.of(console, ORDERS).consumes("absent.queue", "order.placed").consumes("mails.queue", "order.placed");
        int port;
        try (var broker = EmbeddedBroker.at(directory).port(0).start()) {
            port = broker.port();
            console.useBroker(broker.uri().toString());
            fill(broker.uri().toString());

            var page = await().until(
                            () -> later(console, "flow"),
                            flow -> row(flow, "mails.queue").contains("3 age unknown"));

            assertThat(row(page, "mails.queue")).startsWith("no consumer");
            assertThat(row(page, "absent.queue")).startsWith("not on the broker");
            var remedy = settled(console.viewer(), "").expectFirst(".finding[data-code=queue-unconsumed] a");
            assertThat(settled(console.viewer(), remedy.attr("href"))
                            .select("#findings")
                            .text())
                    .contains("Start the service");
        }

        var down = await().until(
                        () -> later(console, "flow"),
                        flow -> flow.select(".outage").text().contains("broker"));

        assertThat(row(down, "mails.queue")).startsWith("unknown unknown unknown");
        assertThat(settledJson(console.viewer(), "api/v1/doctor")
                        .at("/broker/state")
                        .asString())
                .isEqualTo("unreachable");
        try (var again = EmbeddedBroker.at(directory).port(port).start()) {
            assertThat(again.port()).isEqualTo(port);
            await().until(() -> row(later(console, "flow"), "mails.queue").startsWith("no consumer"));
        }
    }

    private static void fill(String uri) throws Exception {
        try (var connection = BrokerAccess.of(uri).connect();
                var channel = connection.createChannel()) {
            channel.queueDeclare("mails.queue", true, false, false, null);
            for (int i = 0; i < 3; i++) channel.basicPublish("", "mails.queue", null, new byte[1]);
        }
    }

    private static Document later(TestConsole console, String address) {
        console.pass(Duration.ofMinutes(1));
        return settled(console.viewer(), address);
    }

    private static String row(Document page, String queue) {
        return page.select("tr[data-queue=" + queue + "] td").text();
    }
}
