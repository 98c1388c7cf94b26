package dev.tidings.rabbitmq;

import com.rabbitmq.client.WriteListener;
import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

/** The client's socket with {@link Gathering}. */
final class GatheredWrites extends ReadableHeaders {

    /**
     * The limit until client and broker have agreed on one, as in the client itself: the other side may not be a
     * broker.
     */
    private static final int FIRST_FRAME_MAX = 8_192;

    /** Bytes for the headers that a broker adds to a message, such as {@code x-delivery-count}. */
    private static final int ADDED_BY_BROKER = 1 << 20;

    private final AtomicInteger gathering = new AtomicInteger();

    GatheredWrites(Socket socket) throws IOException {
        super(socket, FIRST_FRAME_MAX);
    }

    /**
     * Accepts larger frames than agreed. A broker cannot split the headers of a message, so its own headers may exceed
     * the limit. The client would close the connection at each delivery of that message.
     *
     * @param agreed bytes of a frame; 0 for no limit
     */
    @Override
    public void setFrameMax(int agreed) {
        super.setFrameMax(agreed == 0 ? 0 : Math.clamp((long) agreed + ADDED_BY_BROKER, 0, Integer.MAX_VALUE));
    }

    @Override
    public void gather() {
        gathering.incrementAndGet();
    }

    @Override
    public void release() throws IOException {
        gathering.decrementAndGet();
        // Always flushes: the buffer may hold frames whose own flush was skipped. Later frames flush by themselves.
        super.flush(null);
    }

    @Override
    public void flush(WriteListener listener) throws IOException {
        if (gathering.get() == 0) super.flush(listener);
    }
}
