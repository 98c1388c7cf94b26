package dev.tidings.internal.consumer.pipeline;

import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.spi.monitoring.MessageTracing;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/** Adds the ids of a message to the log lines of its handler. */
final class LogContext {

    /** Later versions of the <a href="https://www.w3.org/TR/trace-context/">format</a> may append fields. */
    private static final Pattern TRACEPARENT =
            Pattern.compile("[0-9a-f]{2}-(?<trace>[0-9a-f]{32})-(?<span>[0-9a-f]{16})-[0-9a-f]{2}(?:-.*)?");

    private static final String TRACE_ID = "traceId";
    private static final String SPAN_ID = "spanId";

    private final List<MDC.MDCCloseable> entries = new ArrayList<>(6);

    private LogContext() {}

    static <R> R around(Message<?> message, Callable<R> work) throws Exception {
        return around(message, message.extensions().get(Correlation.TRACEPARENT), work);
    }

    /** Names the batch's span if there is one, because the handler's spans and messages belong to it. */
    static <R> R inBatch(Message<?> message, MessageTracing tracing, Callable<R> work) throws Exception {
        if (tracing.currentTraceparent() == null) return around(message, work);
        return around(message, null, () -> inSpan(tracing, work));
    }

    /** Names the current span. Restores the ids afterwards, because the tracer may have set them too. */
    static <R> R inSpan(MessageTracing tracing, Callable<R> work) throws Exception {
        var traceparent = tracing.currentTraceparent();
        if (traceparent == null) return work.call();
        var trace = MDC.get(TRACE_ID);
        var span = MDC.get(SPAN_ID);
        new LogContext().putTrace(traceparent);
        try {
            return work.call();
        } finally {
            restore(TRACE_ID, trace);
            restore(SPAN_ID, span);
        }
    }

    /** Returns logging that has the ids of this moment, whenever it runs. */
    static Runnable kept(Runnable logging) {
        var ids = MDC.getCopyOfContextMap();
        if (ids == null) return logging;
        return () -> {
            var before = MDC.getCopyOfContextMap();
            MDC.setContextMap(ids);
            try {
                logging.run();
            } finally {
                if (before == null) MDC.clear();
                else MDC.setContextMap(before);
            }
        };
    }

    private static void restore(String key, @Nullable String value) {
        if (value == null) MDC.remove(key);
        else MDC.put(key, value);
    }

    private static <R> R around(Message<?> message, @Nullable String traceparent, Callable<R> work) throws Exception {
        var context = new LogContext();
        context.put("messageId", message.id());
        context.put("messageType", message.type());
        context.put("correlationId", message.correlationId());
        context.put("causationId", message.causationId());
        context.putTrace(traceparent);
        try {
            return work.call();
        } finally {
            context.entries.forEach(MDC.MDCCloseable::close);
        }
    }

    /** Checks the header first, because a foreign publisher may send any text. */
    private void putTrace(@Nullable String traceparent) {
        if (traceparent == null) return;
        var trace = TRACEPARENT.matcher(traceparent);
        if (!trace.matches()) return;
        put(TRACE_ID, trace.group("trace"));
        put(SPAN_ID, trace.group("span"));
    }

    private void put(String key, @Nullable String value) {
        if (value != null) entries.add(MDC.putCloseable(key, value));
    }
}
