package dev.tidings.kafka.internal.cluster;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Interval;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that all servers are gone, and waits for one with plain sockets. Meanwhile Kafka's clients must rest, because
 * each logs several lines a second. Only the supervisor calls {@link #lasts}.
 */
public final class Outage {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    /** Members outlast a quick restart, because their successors would have to wait for the end of their sessions. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private static final int CONNECT_MILLIS = 3_000;
    private static final int HANG_UP_MILLIS = 200;

    private final Cluster cluster;
    private final Interval reminders = new Interval(Duration.ofMinutes(1));
    private @Nullable Long disconnectedAt;
    private volatile boolean isTotal;

    Outage(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns whether the clients must rest. */
    public boolean isTotal() {
        return isTotal;
    }

    /** Probes the servers if the cluster has long been silent, and returns {@link #isTotal}. */
    boolean lasts() {
        if (cluster.state().isConnected()) disconnectedAt = null;
        else if (disconnectedAt == null) disconnectedAt = System.nanoTime();
        else if (System.nanoTime() - disconnectedAt > GRACE.toNanos()) isTotal = areAllGone();
        if (!isTotal) return false;
        if (reminders.isOver())
            log.warn(
                    "no server of Kafka accepts connections, servers={}; waiting",
                    cluster.settings().servers());
        cluster.discardAdmin();
        cluster.producer().discard();
        return true;
    }

    private boolean areAllGone() {
        var servers = new LinkedHashSet<>(cluster.settings().addresses());
        for (var node : cluster.topics().leaders())
            servers.add(InetSocketAddress.createUnresolved(node.host(), node.port()));
        return !servers.isEmpty() && servers.stream().noneMatch(Outage::answers);
    }

    private static boolean answers(InetSocketAddress server) {
        try {
            return Stream.of(InetAddress.getAllByName(server.getHostString()))
                    .anyMatch(address -> accepts(address, server.getPort()));
        } catch (IOException e) {
            return false;
        }
    }

    /** A server waits for a request. A proxy without a server hangs up. */
    private static boolean accepts(InetAddress address, int port) {
        var socket = new Socket(Proxy.NO_PROXY);
        try (socket) {
            socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
            socket.setSoTimeout(HANG_UP_MILLIS);
            return socket.getInputStream().read() >= 0;
        } catch (IOException e) {
            return e instanceof SocketTimeoutException && socket.isConnected();
        }
    }
}
