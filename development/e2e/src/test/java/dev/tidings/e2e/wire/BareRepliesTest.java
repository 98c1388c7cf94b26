package dev.tidings.e2e.wire;

import static dev.tidings.e2e.Pricing.PATIENT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.tidings.MessageProperties;
import dev.tidings.NoReplyException;
import dev.tidings.Subscription;
import dev.tidings.e2e.Applications;
import dev.tidings.e2e.Pricing;
import dev.tidings.e2e.Pricing.AskQuote;
import dev.tidings.e2e.Pricing.Quote;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.testkit.memory.InMemoryStore;
import java.nio.charset.Charset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A requester reads the bare reply of another program by the rules of any message. */
class BareRepliesTest {

    private static final String JSON = "application/json";
    private static final String QUOTE = "{\"article\":\"thé\",\"cents\":250}";

    @RegisterExtension
    final Applications applications = new Applications();

    private Quote replyOf(String contentType, byte[] body) {
        var declaring = Subscription.of(Pricing.QUEUE).answer(AskQuote.class, (message, tx) -> new Quote("none", 0));
        applications
                .start(owner -> owner.store(InMemoryStore.create()).subscribe(declaring))
                .close();
        try (var owner = applications.broker().connect()) {
            owner.start();
            owner.consume(Pricing.QUEUE, 1, delivery -> {
                var request = delivery.message().properties();
                var reply = new MessageProperties(
                        contentType, null, null, request.correlationId(), null, null, null, null, Map.of());
                delivery.ack();
                owner.publish(new OutgoingMessage("", requireNonNull(request.replyTo()), reply, body), null, true);
            });
            return applications
                    .start(caller -> caller.types(AskQuote.class))
                    .requester()
                    .request(new AskQuote("tea"), PATIENT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16"})
    void a_reply_is_read_in_its_declared_charset(String charset) {
        assertThat(replyOf(JSON + "; charset=" + charset, QUOTE.getBytes(Charset.forName(charset))))
                .isEqualTo(new Quote("thé", 250));
    }

    @Test
    void a_byte_order_mark_is_ignored() {
        assertThat(replyOf(JSON, ("\uFEFF" + QUOTE).getBytes(UTF_8))).isEqualTo(new Quote("thé", 250));
    }

    @Test
    void null_is_no_reply() {
        assertThatExceptionOfType(NoReplyException.class)
                .isThrownBy(() -> replyOf(JSON, "null".getBytes(UTF_8)))
                .withMessageContaining("the reply cannot be read");
    }
}
