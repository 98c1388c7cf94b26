package dev.tidings.spring.internal.monitoring;

import dev.tidings.Correlation;
import dev.tidings.spi.monitoring.MessageTracing;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.slf4j.MDC;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * A filter that gives each HTTP request a correlation id, or keeps that of the caller. Published messages, log lines
 * and the response header {@code X-Correlation-Id} carry it.
 *
 * <p>The trace is that of the tracer's span. Without one, it is the caller's, or a new one.
 */
final class CorrelationFilter extends OncePerRequestFilter {

    /** The request's {@link Correlation}. */
    static final String ATTRIBUTE = CorrelationFilter.class.getName() + ".correlation";

    static final String HEADER = "X-Correlation-Id";

    private static final String CORRELATION_ID = "correlationId";
    private static final String TRACE_ID = "traceId";
    private static final String SPAN_ID = "spanId";

    private final Supplier<MessageTracing> tracing;

    CorrelationFilter(Supplier<MessageTracing> tracing) {
        this.tracing = tracing;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        // An asynchronous or error dispatch keeps the correlation of its request.
        var correlation = request.getAttribute(ATTRIBUTE) instanceof Correlation begun ? begun : correlationOf(request);
        request.setAttribute(ATTRIBUTE, correlation);
        if (!response.isCommitted()) response.setHeader(HEADER, correlation.id());
        MDC.put(CORRELATION_ID, correlation.id());
        boolean hasPutTrace = putTraceInLogs(correlation);
        try {
            chain.doFilter(request, response);
        } finally {
            MDC.remove(CORRELATION_ID);
            if (hasPutTrace) List.of(TRACE_ID, SPAN_ID).forEach(MDC::remove);
        }
    }

    @Override
    protected boolean shouldNotFilterAsyncDispatch() {
        return false;
    }

    @Override
    protected boolean shouldNotFilterErrorDispatch() {
        return false;
    }

    private Correlation correlationOf(HttpServletRequest request) {
        var callers = callersCorrelation(request);
        var span = TraceParent.read(tracing.get().currentTraceparent());
        if (span == null) span = TraceParent.of(MDC.get(TRACE_ID), MDC.get(SPAN_ID), true); // of an unknown tracer
        return span == null ? callers : span.onto(callers);
    }

    private static Correlation callersCorrelation(HttpServletRequest request) {
        var asked = request.getHeader(HEADER);
        var correlation = Correlation.of(
                Correlation.isValidId(asked) ? asked : UUID.randomUUID().toString());
        var trace = TraceParent.read(request.getHeader(Correlation.TRACEPARENT));
        if (trace == null)
            return correlation.traced(
                    TraceParent.begun(ThreadLocalRandom.current()).value(), null);
        var states = Collections.list(request.getHeaders(Correlation.TRACESTATE));
        return correlation.traced(trace.value(), states.isEmpty() ? null : String.join(",", states));
    }

    /** Returns false if a tracer has set the ids. It also removes them. */
    private static boolean putTraceInLogs(Correlation correlation) {
        var trace = TraceParent.read(correlation.traceparent());
        if (trace == null || MDC.get(TRACE_ID) != null) return false;
        MDC.put(TRACE_ID, trace.traceId());
        MDC.put(SPAN_ID, trace.spanId());
        return true;
    }
}
