package dev.tidings.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.ConfigurationException;
import java.util.HexFormat;
import java.util.List;

/**
 * A target of {@code scripts/fuzz}. An address is refused, or it reads back equal and loses no character. No text shows
 * its password. Nothing here opens a connection or resolves a name.
 */
public final class AddressFuzzer {

    private static final String SECRET = "canary4711";

    private AddressFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        var text = new String(input, UTF_8);
        readsBack(text);
        if (!text.contains(SECRET)) hidesThePassword("amqp://user:" + SECRET + text + SECRET + "@host");
        var encoded = encoded(text);
        var settings = settings(RabbitAddress.parse("amqp://" + encoded + ":" + encoded + "@host/v" + encoded));
        assertThat(List.of(settings.getUsername(), settings.getPassword(), settings.getVirtualHost()))
                .containsExactly(text, text, "v" + text);
    }

    private static void readsBack(String text) {
        RabbitAddress address;
        try {
            address = RabbitAddress.parse(text);
        } catch (ConfigurationException e) {
            assertThat(e.getMessage()).contains("broker's address");
            return;
        }
        assertThat(address.hosts()).isNotEmpty().allMatch(host -> host.getPort() >= 1 && host.getPort() <= 65_535);
        var written = written(address);
        assertThat(written(RabbitAddress.parse(written))).isEqualTo(written);
        var replaced = encoded("\uFFFD");
        if (!text.contains("\uFFFD") && !text.matches("(?is).*" + replaced + ".*"))
            assertThat(written).doesNotContain(replaced);
    }

    private static void hidesThePassword(String text) {
        try {
            assertThat(RabbitAddress.parse(text).toString()).doesNotContain(SECRET);
        } catch (ConfigurationException e) {
            assertThat(e).hasNoCause().hasMessageNotContaining(SECRET);
        }
    }

    private static String written(RabbitAddress address) {
        var settings = settings(address);
        return (address.isSecure() ? "amqps://" : "amqp://") + encoded(settings.getUsername()) + ":"
                + encoded(settings.getPassword()) + "@"
                + address.hosts().stream().map(RabbitAddress::text).collect(joining(",")) + "/"
                + encoded(settings.getVirtualHost()) + "?heartbeat=" + settings.getRequestedHeartbeat()
                + "&connection_timeout=" + settings.getConnectionTimeout()
                + "&channel_max=" + settings.getRequestedChannelMax();
    }

    private static ConnectionFactory settings(RabbitAddress address) {
        return address.configure(new ConnectionFactory());
    }

    private static String encoded(String text) {
        return HexFormat.of().withPrefix("%").formatHex(text.getBytes(UTF_8));
    }
}
