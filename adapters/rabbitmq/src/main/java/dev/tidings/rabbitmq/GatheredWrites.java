package dev.tidings.rabbitmq;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicInteger;

/** The bytes to the broker. It skips the client's flushes during a {@link Gathering}. Thread-safe. */
final class GatheredWrites extends BufferedOutputStream {

    private final AtomicInteger gathering = new AtomicInteger();

    GatheredWrites(OutputStream socket) {
        super(socket);
    }

    void gather() {
        gathering.incrementAndGet();
    }

    void release() throws IOException {
        gathering.decrementAndGet();
        // Always flushes: the buffer may hold frames whose own flush was skipped. Later frames flush by themselves.
        super.flush();
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // it reads only the counter, and super.flush() locks
    public void flush() throws IOException {
        if (gathering.get() == 0) super.flush();
    }
}
