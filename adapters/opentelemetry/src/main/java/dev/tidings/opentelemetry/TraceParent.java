package dev.tidings.opentelemetry;

import dev.tidings.Correlation;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The trace context of messages, as text. Fast for messages without {@code tracestate} and for unsampled traces, which
 * are the majority.
 *
 * @see <a href="https://www.w3.org/TR/trace-context/">W3C Trace Context</a>
 */
final class TraceParent {

    /** {@code 00-<trace>-<span>-<flags>}. */
    private static final int LENGTH = 55;

    private static final int TRACE = 3;
    private static final int SPAN = 36;
    private static final int FLAGS = 53;

    private static final W3CTraceContextPropagator W3C = W3CTraceContextPropagator.getInstance();

    private TraceParent() {}

    enum Getter implements TextMapGetter<Map<String, String>> {
        INSTANCE;

        @Override
        @SuppressWarnings("deprecation") // it is abstract in the versions that Spring Boot chooses
        public Iterable<String> keys(Map<String, String> carrier) {
            return carrier.keySet();
        }

        @Override
        public @Nullable String get(@Nullable Map<String, String> carrier, String key) {
            return carrier == null ? null : carrier.get(key);
        }
    }

    /** Returns an invalid context if the header is missing or malformed. */
    static SpanContext read(@Nullable String traceparent, @Nullable String tracestate) {
        if (traceparent == null) return SpanContext.getInvalid();
        if (tracestate != null || !isPlain(traceparent)) return readAll(traceparent, tracestate);
        return SpanContext.createFromRemoteParent(
                traceparent.substring(TRACE, SPAN - 1),
                traceparent.substring(SPAN, FLAGS - 1),
                TraceFlags.fromHex(traceparent, FLAGS),
                TraceState.getDefault());
    }

    /** Returns whether this trace is recorded. Fast, because every publish calls it. */
    static boolean isSampled(@Nullable String traceparent) {
        if (traceparent == null) return false;
        return isPlain(traceparent)
                ? (Character.digit(traceparent.charAt(FLAGS + 1), 16) & 1) == 1
                : readAll(traceparent, null).isSampled();
    }

    /** Checks the format, because malformed text would throw later. */
    private static boolean isPlain(String traceparent) {
        return traceparent.length() == LENGTH
                && traceparent.startsWith("00-")
                && traceparent.charAt(SPAN - 1) == '-'
                && traceparent.charAt(FLAGS - 1) == '-'
                && isHex(traceparent.charAt(FLAGS))
                && isHex(traceparent.charAt(FLAGS + 1));
    }

    private static boolean isHex(char digit) {
        return (digit >= '0' && digit <= '9') || (digit >= 'a' && digit <= 'f');
    }

    private static SpanContext readAll(String traceparent, @Nullable String tracestate) {
        var carrier = new HashMap<String, String>();
        carrier.put(Correlation.TRACEPARENT, traceparent);
        if (tracestate != null) carrier.put(Correlation.TRACESTATE, tracestate);
        return Span.fromContext(W3C.extract(Context.root(), carrier, Getter.INSTANCE))
                .getSpanContext();
    }

    static String text(SpanContext span) {
        return "00-" + span.getTraceId() + "-" + span.getSpanId() + "-"
                + span.getTraceFlags().asHex();
    }

    static Correlation write(SpanContext span, Correlation correlation) {
        if (span.getTraceState().isEmpty()) return correlation.traced(text(span), null);
        var carrier = new HashMap<String, String>();
        W3C.inject(Context.root().with(Span.wrap(span)), carrier, (unused, key, value) -> carrier.put(key, value));
        return correlation.traced(carrier.get(Correlation.TRACEPARENT), carrier.get(Correlation.TRACESTATE));
    }
}
