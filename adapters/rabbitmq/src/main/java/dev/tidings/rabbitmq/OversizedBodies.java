package dev.tidings.rabbitmq;

import dev.tidings.BrokerCondition;
import dev.tidings.internal.text.LogText;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Skips the bodies on one connection that do not fit into the heap. The client needs twice the size of a body to read
 * it, and the database driver needs as much to park it. The client gets a short stand-in instead. Used by the thread
 * that reads the connection.
 */
final class OversizedBodies {

    private static final int SHARE_OF_HEAP = 4;

    /** The longest body that is read, in bytes. */
    static final long LONGEST = Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP;

    /** The offset of the body's size in a header frame, after class and weight. */
    private static final int SIZE_AT = 4;

    /** Begins each stand-in. It is random, so that no real body looks like one. */
    private static final byte[] MARK = new byte[16];

    private static final int STAND_IN = MARK.length + Long.BYTES;

    static {
        new SecureRandom().nextBytes(MARK);
    }

    private final Map<Integer, Skipped> byChannel = new HashMap<>();

    /** A body that is being skipped. */
    private static final class Skipped {
        private final long size;
        private long read;

        Skipped(long size) {
            this.size = size;
        }
    }

    /** @return the payload of a header frame that announces a stand-in; null if the body fits */
    byte @Nullable [] header(int channel, byte[] payload) {
        if (!byChannel.isEmpty()) byChannel.remove(channel);
        if (payload.length < SIZE_AT + Long.BYTES) return null;
        long size = ByteBuffer.wrap(payload).getLong(SIZE_AT);
        if (size <= LONGEST) return null;
        byChannel.put(channel, new Skipped(size));
        return ByteBuffer.wrap(payload.clone()).putLong(SIZE_AT, STAND_IN).array();
    }

    boolean skips(int channel) {
        return !byChannel.isEmpty() && byChannel.containsKey(channel);
    }

    /** Skips a frame of a body. Returns the stand-in after the last one, and null before. */
    byte @Nullable [] skip(int channel, long bytes) {
        var body = byChannel.get(channel);
        if (body == null) return null;
        body.read += bytes;
        if (body.read < body.size) return null;
        byChannel.remove(channel);
        return ByteBuffer.allocate(STAND_IN).put(MARK).putLong(body.size).array();
    }

    /** Returns the size of the body for which this one stands in; 0 for a real body. */
    static long skippedSize(byte[] body) {
        boolean standsIn = body.length == STAND_IN && Arrays.equals(body, 0, MARK.length, MARK, 0, MARK.length);
        return standsIn ? ByteBuffer.wrap(body).getLong(MARK.length) : 0;
    }

    static BrokerCondition condition(String about, @Nullable String id, long size) {
        return new BrokerCondition(
                about,
                "message id=" + LogText.of(id) + " has " + size + " bytes, and this heap can take " + LONGEST
                        + "; it stays in the queue, unacked",
                "Restart the service with a heap of more than " + Math.ceilDiv(SHARE_OF_HEAP * size, 1 << 20)
                        + " MiB. To keep such messages out, set the broker's max_message_size to at most " + LONGEST);
    }
}
