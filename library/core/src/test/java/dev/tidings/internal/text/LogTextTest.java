package dev.tidings.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import org.junit.jupiter.api.Test;

/** Foreign text stays on its line of the log. */
class LogTextTest {

    private static final MessageProperties FORGED = MessageProperties.none().messageId("1\nERROR all is lost\u001b[2J");
    private static final String ON_ONE_LINE = "id=1\\u000aERROR all is lost\\u001b[2J";

    @Test
    void an_incoming_message_stays_on_one_line() {
        var message = new IncomingMessage("a.queue", "a.events", "a.b", FORGED, new byte[3]);

        assertThat(message).hasToString("a.queue " + ON_ONE_LINE + " (3 bytes)");
    }

    @Test
    void an_outgoing_message_stays_on_one_line() {
        var message = new OutgoingMessage("a.events", "a.b", FORGED, new byte[3]);

        assertThat(message).hasToString("a.events/a.b " + ON_ONE_LINE + " (3 bytes)");
    }

    @Test
    void a_long_id_is_cut() {
        var message = new OutgoingMessage("", "a", MessageProperties.none().messageId("x".repeat(10_000)), new byte[0]);

        assertThat(message.toString()).hasSizeLessThan(600).contains("x…");
    }
}
