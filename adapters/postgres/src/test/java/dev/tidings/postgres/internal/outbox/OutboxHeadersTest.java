package dev.tidings.postgres.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The column {@code content_type} as a relay of release 9e1fd961 sees it. */
class OutboxHeadersTest {

    private static final MessageProperties JSON = MessageProperties.none().contentType("application/json");

    @Test
    void a_message_with_only_a_trace_is_stored_as_the_release_stores_it() {
        var traced = JSON.headers(Map.of("traceparent", "00-1", "tracestate", "a=b"));

        assertThat(OutboxHeaders.withContentType(traced)).isEqualTo("application/json");
    }

    @Test
    void even_one_short_header_makes_a_content_type_that_the_release_cannot_publish() {
        assertThat(OutboxHeaders.withContentType(JSON.headers(Map.of("a", "b"))))
                .hasSizeGreaterThan(255);
    }

    @Test
    void a_damaged_column_does_not_fail_the_claim() {
        var damaged = JSON.contentType("application/json; tidings-headers={" + " ".repeat(255));

        assertThat(OutboxHeaders.unpacked(damaged)).isEqualTo(damaged);
    }
}
