package dev.tidings;

import org.jspecify.annotations.Nullable;

/**
 * The ids that connect a message to its cause, and to all messages of the same business transaction.
 *
 * @param id the same on every message of the business transaction: 1 to 255 visible ASCII characters
 * @param causationId the id of the message that is being handled; null for the first message
 * @param traceparent W3C trace context, passed on unchanged; null without tracing
 * @param tracestate W3C trace context, passed on unchanged; null without tracing
 */
public record Correlation(
        String id,
        @Nullable String causationId,
        @Nullable String traceparent,
        @Nullable String tracestate) {

    /** The name of the extension attribute, and of the transport header, for the W3C trace context. */
    public static final String TRACEPARENT = "traceparent";

    /** The name of the attribute, and of the header, for the vendors' part of the W3C trace context. */
    public static final String TRACESTATE = "tracestate";

    public Correlation {
        if (!isValidId(id)) throw new IllegalArgumentException("a correlation id is 1 to 255 visible ASCII characters");
        if (traceparent != null && !isHeaderSafe(traceparent, 255)) traceparent = null;
        if (tracestate != null && (traceparent == null || !isHeaderSafe(tracestate, 512))) tracestate = null;
    }

    /**
     * Returns the correlation for a new business transaction, with an id from outside, such as an HTTP header.
     *
     * @throws IllegalArgumentException if the id is not {@linkplain #isValidId valid}
     */
    public static Correlation of(String id) {
        return new Correlation(id, null, null, null);
    }

    /** Returns a copy with a trace context. Values that are invalid as headers become null. */
    public Correlation traced(@Nullable String traceparent, @Nullable String tracestate) {
        return new Correlation(id, causationId, traceparent, tracestate);
    }

    /** Returns whether an id can be used in headers and logs: 1 to 255 visible ASCII characters. */
    public static boolean isValidId(@Nullable String id) {
        return id != null && isAscii(id, 0x21, 255);
    }

    private static boolean isHeaderSafe(String value, int limit) {
        return isAscii(value, 0x20, limit);
    }

    /** Runs several times for each message. A loop takes a tenth of the time of a stream. */
    private static boolean isAscii(String text, int lowest, int longest) {
        if (text.isEmpty() || text.length() > longest) return false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < lowest || c >= 0x7f) return false;
        }
        return true;
    }
}
