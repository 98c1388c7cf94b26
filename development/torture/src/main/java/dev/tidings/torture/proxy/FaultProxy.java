package dev.tidings.torture.proxy;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** A TCP proxy between a process and a server, or the nodes of a cluster. Its ports never change. Thread-safe. */
public final class FaultProxy implements AutoCloseable {

    private final String name;
    private final Protocol protocol;
    private final List<ServerSocket> listeners = new ArrayList<>();
    private final Set<Line> lines = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable Hunt> hunt = new AtomicReference<>();
    private final Gate gate = new Gate();
    private volatile Duration delay = Duration.ZERO;

    /** An answer to drop. The latch opens when it was dropped. */
    private record Hunt(DroppableAnswer prey, CountDownLatch caught) {}

    public FaultProxy(String name, int target, Protocol protocol) throws IOException {
        this(name, () -> target, protocol);
    }

    /** @param target gives the server's port for each new connection */
    public FaultProxy(String name, IntSupplier target, Protocol protocol) throws IOException {
        this(name, Map.of(0, target), protocol);
    }

    /** @param targets the servers' ports, by the port of the proxy that leads to each; 0 for any free one */
    public FaultProxy(String name, Map<Integer, IntSupplier> targets, Protocol protocol) throws IOException {
        this.name = name;
        this.protocol = protocol;
        for (var route : targets.entrySet()) {
            var listener = new ServerSocket(route.getKey(), 200, InetAddress.getLoopbackAddress());
            listeners.add(listener);
            Thread.ofVirtual().name("proxy-" + name).start(() -> accept(listener, route.getValue()));
        }
    }

    public String name() {
        return name;
    }

    public int port() {
        return ports().getFirst();
    }

    public List<Integer> ports() {
        return listeners.stream().map(ServerSocket::getLocalPort).toList();
    }

    public Protocol protocol() {
        return protocol;
    }

    /** Breaks all connections, as if the other side had crashed. */
    public void reset() {
        lines.forEach(Line::reset);
    }

    /**
     * Drops all data of the open connections from now on, as a firewall that has forgotten them. Neither side hears
     * that the other has closed. New connections work.
     */
    public void silence() {
        lines.forEach(Line::silence);
    }

    public boolean hasConnections() {
        return !lines.isEmpty();
    }

    /** Holds back all data in this direction until {@link #thaw}. Nothing is lost. */
    public void freeze(Direction direction) {
        gate.close(direction);
    }

    public void thaw() {
        gate.open();
    }

    /** Adds latency in both directions. */
    public void delay(Duration delay) {
        this.delay = delay;
    }

    /**
     * Drops the next answer of this kind.
     *
     * @return a latch that opens when the answer was dropped
     */
    public CountDownLatch swallow(DroppableAnswer prey) {
        var caught = new CountDownLatch(1);
        hunt.set(new Hunt(prey, caught));
        return caught;
    }

    public void spare() {
        hunt.set(null);
    }

    private void accept(ServerSocket listener, IntSupplier target) {
        try {
            while (true) {
                var client = listener.accept();
                Thread.ofVirtual().name("line-" + name).start(() -> connect(client, target));
            }
        } catch (IOException closed) {
            reset();
        }
    }

    private void connect(Socket client, IntSupplier target) {
        var server = new Socket();
        var line = new Line(client, server);
        try {
            server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target.getAsInt()), 5_000);
            lines.add(line);
            var back = Thread.ofVirtual().name("back-" + name).start(() -> line.carry(Direction.TO_CLIENT));
            line.carry(Direction.TO_SERVER);
            back.join();
        } catch (IOException nobodyThere) {
            line.reset();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lines.remove(line);
        }
    }

    /** @return whether to drop this piece */
    private boolean isSwallowed(byte[] piece, byte[] request, Direction direction) {
        var wanted = hunt.get();
        if (wanted == null
                || wanted.prey().direction() != direction
                || !wanted.prey().is(piece, request)) return false;
        if (!hunt.compareAndSet(wanted, null)) return false;
        wanted.caught().countDown();
        return true;
    }

    @Override
    public void close() throws IOException {
        for (var listener : listeners) listener.close();
        gate.open();
        reset();
    }

    @Override
    public String toString() {
        return name;
    }

    /** A connection of the process, with its connection to the server. */
    private final class Line {

        private final Socket client;
        private final Socket server;
        private volatile boolean isSilent;
        private volatile byte[] lastRequest = {};

        Line(Socket client, Socket server) {
            this.client = client;
            this.server = server;
        }

        void carry(Direction direction) {
            var from = direction == Direction.TO_SERVER ? client : server;
            var to = direction == Direction.TO_SERVER ? server : client;
            try {
                carry(new Pieces(protocol, from, direction), to, direction);
            } catch (IOException ended) {
                if (isSilent) quietly(from);
                else close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void carry(Pieces pieces, Socket to, Direction direction) throws IOException, InterruptedException {
            to.setTcpNoDelay(true);
            var out = new BufferedOutputStream(to.getOutputStream(), 65_536);
            while (true) {
                boolean first = pieces.isDrained();
                var piece = pieces.next();
                if (isSilent) continue;
                gate.pass(direction);
                if (first && !delay.isZero()) Thread.sleep(delay); // the added latency
                if (direction == Direction.TO_SERVER) lastRequest = piece;
                var wanted = hunt.get();
                if (wanted != null && isSwallowed(piece, lastRequest, direction)) {
                    if (wanted.prey().cuts()) throw new IOException("swallowed " + wanted.prey());
                    continue;
                }
                out.write(piece);
                if (pieces.isDrained()) out.flush();
            }
        }

        void silence() {
            if (isSilent) quietly(server); // or repeated faults would use up the server's connections
            isSilent = true;
        }

        private void close() {
            quietly(client);
            quietly(server);
        }

        /** Closes with RST instead of FIN. */
        void reset() {
            try {
                client.setSoLinger(true, 0);
                server.setSoLinger(true, 0);
            } catch (IOException closedAlready) {
                // A closed socket needs no reset.
            }
            close();
        }

        private static void quietly(Socket socket) {
            try {
                socket.close();
            } catch (IOException e) {
                // It is closed already.
            }
        }
    }
}
