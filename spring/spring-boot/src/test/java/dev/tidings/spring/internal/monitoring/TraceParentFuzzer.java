package dev.tidings.spring.internal.monitoring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Correlation;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.TraceId;

/**
 * A target of {@code scripts/fuzz}. An HTTP header is ignored, or OpenTelemetry accepts its ids and a message can carry
 * it unchanged.
 */
public final class TraceParentFuzzer {

    private TraceParentFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        var header = new String(input, ISO_8859_1);
        var read = TraceParent.read(header);
        if (read == null) return;
        assertThat(TraceId.isValid(read.traceId())).isTrue();
        assertThat(SpanId.isValid(read.spanId())).isTrue();
        assertThat(header).contains("-" + read.traceId() + "-" + read.spanId() + "-");
        assertThat(new Correlation("chain", null, read.value(), null).traceparent())
                .isEqualTo(header);
    }
}
