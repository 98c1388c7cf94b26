package dev.tidings.benchmarks.contender;

import java.nio.ByteBuffer;
import java.time.Duration;

/** The load that all contenders share. */
public final class Load {

    public static final String EXCHANGE = "bench.events";
    public static final String ROUTING_KEY = "bench.measured";
    public static final String QUEUE = "bench.queue";

    /** Limit of publishes without a confirm, and of deliveries without an ack. */
    public static final int IN_FLIGHT = 256;

    /** Size of the whole body; for Tidings, the envelope is included. */
    public static final int BODY_BYTES = 1024;

    /** Longer waits mean that something hangs. */
    public static final Duration PATIENCE = Duration.ofSeconds(60);

    private Load() {}

    /** Returns a body for contenders without JSON: the time, then filler. */
    static byte[] body(long sentAt) {
        return ByteBuffer.allocate(BODY_BYTES).putLong(sentAt).array();
    }

    static long sentAt(byte[] body) {
        return body[0] == '{' ? 0 : ByteBuffer.wrap(body).getLong();
    }
}
