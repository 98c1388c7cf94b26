package dev.tidings.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Message;
import java.net.URI;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class InboxKeyTest {

    private static final URI SHOP = URI.create("/shop");

    @Test
    void keys_ignore_times_below_a_microsecond() {
        var sent = Instant.parse("2026-11-29T10:00:00.123456789Z");
        var kept = Instant.parse("2026-11-29T10:00:00.123456Z");

        assertThat(new InboxKey("q", SHOP, "1", sent)).isEqualTo(new InboxKey("q", SHOP, "1", kept));
        assertThat(new InboxKey("q", SHOP, "1", sent))
                .isNotEqualTo(new InboxKey("q", SHOP, "1", kept.plusNanos(1_000)));
    }

    @Test
    void a_key_has_consumer_source_id_and_time() {
        var time = Instant.parse("2026-11-29T10:00:00Z");
        var message = Message.builder("1", SHOP, "order.placed", "data")
                .time(time)
                .correlationId("c")
                .build();

        assertThat(InboxKey.of("q", message)).isEqualTo(new InboxKey("q", SHOP, "1", time));
    }
}
