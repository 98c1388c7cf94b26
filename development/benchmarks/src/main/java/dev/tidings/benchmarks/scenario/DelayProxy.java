package dev.tidings.benchmarks.scenario;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * A proxy on loopback that holds each request for a while, and passes answers on at once.
 *
 * <p>Bytes that arrive while a request is held leave with it, so a pipeline waits only once. Each connection has two
 * platform threads that block in their sockets: connections do not wait for each other, and the timer is precise to
 * microseconds, while that of a selector has milliseconds.
 */
final class DelayProxy implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int BACKLOG = 256;

    private final InetSocketAddress target;
    private final long delayNanos;
    private final Runnable onRoundTrip;
    private final ServerSocket listener;
    private final Set<Line> lines = ConcurrentHashMap.newKeySet();
    private final LongAdder held = new LongAdder();
    private final LongAdder heldNanos = new LongAdder();

    private DelayProxy(InetSocketAddress target, Duration delay, Runnable onRoundTrip) throws IOException {
        this.target = target;
        this.delayNanos = delay.toNanos();
        this.onRoundTrip = onRoundTrip;
        this.listener = new ServerSocket(0, BACKLOG, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    }

    /** @param onRoundTrip runs whenever a client speaks first, or after its server has spoken */
    static DelayProxy start(InetSocketAddress target, Duration delay, Runnable onRoundTrip) throws IOException {
        var proxy = new DelayProxy(target, delay, onRoundTrip);
        inThread(proxy::accept);
        return proxy;
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Returns the mean time for which requests were held. It exceeds the delay when the CPUs are busy. */
    Duration meanHold() {
        return Duration.ofNanos(heldNanos.sum() / Math.max(1, held.sum()));
    }

    private void accept() {
        try {
            while (true) {
                var line = new Line(listener.accept());
                lines.add(line);
                inThread(line::requests);
            }
        } catch (IOException e) {
            close(); // clients then fail instead of waiting
        }
    }

    private static void inThread(Runnable work) {
        Thread.ofPlatform().name("database-proxy").daemon().start(work);
    }

    @Override
    public void close() {
        closeQuietly(listener);
        lines.forEach(Line::end);
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // It is of no more use either way.
        }
    }

    /** One connection. It ends when either side ends. */
    private final class Line {
        private final Socket client;
        private final Socket server = new Socket();
        private final AtomicBoolean answered = new AtomicBoolean(true);

        Line(Socket client) {
            this.client = client;
        }

        void requests() {
            try {
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                server.connect(target);
                inThread(this::answers);
                var in = client.getInputStream();
                var buffer = new byte[BUFFER_BYTES];
                boolean continues = false; // a request that is larger than the buffer
                for (int size = in.read(buffer); size > 0; size = in.read(buffer)) {
                    if (!continues) size = hold(in, buffer, size);
                    server.getOutputStream().write(buffer, 0, size);
                    continues = size == buffer.length;
                }
            } catch (IOException e) {
                // The other side learns it from the end of its connection.
            } finally {
                end();
            }
        }

        /** Returns the size of the request, with the bytes that have arrived meanwhile. */
        private int hold(InputStream in, byte[] buffer, int size) throws IOException {
            if (answered.getAndSet(false)) onRoundTrip.run();
            long began = System.nanoTime();
            for (long left = delayNanos; left > 0; left = began + delayNanos - System.nanoTime())
                LockSupport.parkNanos(left);
            heldNanos.add(System.nanoTime() - began);
            held.increment();
            return size + in.readNBytes(buffer, size, Math.min(in.available(), buffer.length - size));
        }

        private void answers() {
            try {
                var in = server.getInputStream();
                var buffer = new byte[BUFFER_BYTES];
                for (int size = in.read(buffer); size > 0; size = in.read(buffer)) {
                    answered.set(true);
                    client.getOutputStream().write(buffer, 0, size);
                }
            } catch (IOException e) {
                // The other side learns it from the end of its connection.
            } finally {
                end();
            }
        }

        void end() {
            lines.remove(this);
            closeQuietly(client);
            closeQuietly(server);
        }
    }
}
