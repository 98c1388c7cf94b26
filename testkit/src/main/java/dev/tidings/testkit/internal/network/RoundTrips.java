package dev.tidings.testkit.internal.network;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.SocketFactory;

/** Sockets for the driver that note each request after an answer, with the name of its thread. */
public final class RoundTrips extends SocketFactory {

    private static final Queue<String> THREADS = new ConcurrentLinkedQueue<>();

    /** A new connection, the pool's check of an idle one and background work add round trips. */
    private static final int RUNS = 6;

    /** The work whose round trips count. */
    public interface Step {
        void run() throws Exception;
    }

    /** Returns the fewest round trips of several runs, on the threads whose names begin like this. */
    public static long fewest(String thread, Step step) throws Exception {
        long fewest = Long.MAX_VALUE;
        for (int run = 0; run < RUNS; run++) {
            THREADS.clear();
            step.run();
            fewest = Math.min(
                    fewest,
                    THREADS.stream().filter(name -> name.startsWith(thread)).count());
        }
        return fewest;
    }

    /** Returns the same for the calling thread. */
    public static long fewestHere(Step step) throws Exception {
        return fewest(Thread.currentThread().getName(), step);
    }

    @Override
    public Socket createSocket() {
        return new CountingSocket();
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException("the driver connects by itself");
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
        return createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        return createSocket(host.toString(), port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
        return createSocket(host, port);
    }

    private static final class CountingSocket extends Socket {
        private volatile boolean hasAsked;

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    // Before the request leaves, because a test may see its effect before this thread reads the answer.
                    if (!hasAsked) THREADS.add(Thread.currentThread().getName());
                    hasAsked = true;
                    out.write(bytes, offset, length);
                }
            };
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    hasAsked = false;
                    return in.read(bytes, offset, length);
                }
            };
        }
    }
}
