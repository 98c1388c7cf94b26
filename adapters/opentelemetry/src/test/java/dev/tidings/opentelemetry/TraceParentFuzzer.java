package dev.tidings.opentelemetry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Correlation;

/**
 * A target of {@code scripts/fuzz}. The input is a traceparent, and a tracestate on a second line. The short cuts agree
 * with OpenTelemetry's own parser, and a valid context reads back equal.
 */
public final class TraceParentFuzzer {

    private TraceParentFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        var lines = new String(input, UTF_8).split("\n", 2);
        var traceparent = lines[0];
        // With a tracestate, even an empty one, OpenTelemetry parses the header.
        var theirs = TraceParent.read(traceparent, "");
        var ours = TraceParent.read(traceparent, null);
        boolean isSampled = TraceParent.isSampled(traceparent);
        assertThat(ours.isValid()).isEqualTo(theirs.isValid());
        if (!ours.isValid()) return;
        assertThat(ours).isEqualTo(theirs);
        assertThat(isSampled).isEqualTo(theirs.isSampled());

        var read = TraceParent.read(traceparent, lines.length == 2 ? lines[1] : null);
        assertThat(read.getTraceId()).isEqualTo(ours.getTraceId());
        var written = TraceParent.write(read, new Correlation("chain", null, null, null));
        if (written.tracestate() == null)
            assertThat(TraceParent.read(written.traceparent(), null)).isEqualTo(ours);
        else
            assertThat(TraceParent.read(written.traceparent(), written.tracestate()))
                    .isEqualTo(read);
    }
}
