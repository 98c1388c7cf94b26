package dev.tidings.spring.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Correlation;
import dev.tidings.spi.monitoring.MessageTracing;
import jakarta.servlet.ServletException;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

class CorrelationFilterTest {

    @Test
    void a_failed_request_removes_its_ids_from_the_mdc() {
        assertThatThrownBy(() -> new CorrelationFilter(() -> MessageTracing.NONE)
                        .doFilter(new MockHttpServletRequest(), new MockHttpServletResponse(), (request, response) -> {
                            assertThat(MDC.getCopyOfContextMap())
                                    .containsOnlyKeys("correlationId", "traceId", "spanId");
                            throw new ServletException("the handler's own");
                        }))
                .hasMessage("the handler's own");

        assertThat(MDC.get("correlationId")).isNull();
        assertThat(MDC.get("traceId")).isNull();
        assertThat(MDC.get("spanId")).isNull();
    }

    @Test
    @SuppressWarnings("try") // the entries end with the block
    void the_ids_of_an_unknown_tracer_stay_in_the_mdc_and_reach_the_messages() throws Exception {
        var asked = new MockHttpServletRequest();
        try (var trace = MDC.putCloseable("traceId", "a3ce929d0e0e4736");
                var span = MDC.putCloseable("spanId", "00f067aa0ba902b7")) {
            new CorrelationFilter(() -> MessageTracing.NONE)
                    .doFilter(
                            asked,
                            new MockHttpServletResponse(),
                            (request, response) ->
                                    assertThat(MDC.get("traceId")).isEqualTo("a3ce929d0e0e4736"));

            assertThat(MDC.get("traceId")).isEqualTo("a3ce929d0e0e4736");
        }
        assertThat((Correlation) asked.getAttribute(CorrelationFilter.ATTRIBUTE))
                .extracting(Correlation::traceparent)
                .isEqualTo("00-0000000000000000a3ce929d0e0e4736-00f067aa0ba902b7-01");
    }
}
