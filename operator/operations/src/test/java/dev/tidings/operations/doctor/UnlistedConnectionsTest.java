package dev.tidings.operations.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.tidings.operations.access.BrokerAccess;
import dev.tidings.operations.access.HttpEndpoint;
import dev.tidings.operations.access.ManagementPlugin;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** RabbitMQ lists a new consumer some seconds earlier than its connection. */
class UnlistedConnectionsTest {

    @Test
    void a_consumer_of_an_unlisted_connection_is_ignored() throws Exception {
        var management = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        answers(
                management,
                "/api/connections",
                "[{'name':'one','client_properties':{'connection_name':'mail-service consuming'}}]");
        answers(
                management,
                "/api/consumers/",
                "[{'queue':{'name':'mails.queue'},'channel_details':{'connection_name':'one'}},"
                        + "{'queue':{'name':'mails.queue'},'channel_details':{'connection_name':'new'}}]");
        answers(management, "/api/overview", "{'disable_stats':false}");
        management.start();
        try {
            var address = "http://127.0.0.1:" + management.getAddress().getPort();
            var check = new QueueApplications(
                    new ManagementPlugin(
                            requireNonNull(HttpEndpoint.parse(address)),
                            BrokerAccess.of("amqp://user:geheim@127.0.0.1")),
                    Set.of("mails.queue"));

            assertThat(check.look())
                    .singleElement()
                    .asString()
                    .contains("no queue is consumed by more than one application");
        } finally {
            management.stop(0);
        }
    }

    private static void answers(HttpServer server, String path, String json) {
        var body = json.replace('\'', '"').getBytes(UTF_8);
        server.createContext(path, exchange -> {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }
}
