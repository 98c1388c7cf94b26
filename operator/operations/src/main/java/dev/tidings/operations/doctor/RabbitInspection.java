package dev.tidings.operations.doctor;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.operations.access.BrokerAccess;
import dev.tidings.operations.access.BrokerReason;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.flow.Depth;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The inspection of RabbitMQ. Its connection lasts from one reading to the next. */
public final class RabbitInspection implements BrokerInspection {

    private static final int CLOSE_MILLIS = 2_000;

    private final BrokerAccess access;
    private final boolean comparesArguments;
    private final Set<String> existing;
    private final AtomicReference<@Nullable Connection> kept = new AtomicReference<>();
    private volatile boolean isClosed;

    private RabbitInspection(BrokerAccess access, boolean comparesArguments, Set<String> existing) {
        this.access = access;
        this.comparesArguments = comparesArguments;
        this.existing = existing;
    }

    /** Returns an inspection that only asks for the queues. */
    public static BrokerInspection of(BrokerAccess access) {
        return new RabbitInspection(access, false, Set.of());
    }

    /** Returns an inspection that compares the arguments of all queues but the existing ones. It reports only findings. */
    static BrokerInspection comparing(BrokerAccess access, Set<String> existing) {
        return new RabbitInspection(access, true, existing);
    }

    @Override
    public boolean isKnown() {
        return true;
    }

    @Override
    public String address() {
        return access.address();
    }

    @Override
    public boolean hasPolicies() {
        return true;
    }

    @Override
    public Report read(List<WatchedQueue> queues) throws UnreachableException {
        try {
            var connection = connection();
            var names = queues.stream().map(WatchedQueue::name).distinct().toList();
            var depths = comparesArguments ? Map.<String, Depth>of() : RabbitDepths.of(names, connection);
            return new Report(depths, examine(connection, queues));
        } catch (IOException | ShutdownSignalException e) {
            disconnect();
            throw new UnreachableException(address(), BrokerReason.of(e), BrokerReason.remedy(e));
        } finally {
            if (isClosed) disconnect(); // close() may have come during the login
        }
    }

    private List<Finding> examine(Connection connection, List<WatchedQueue> queues) {
        var examination = new Examination();
        var probe = new QueueProbe(connection, comparesArguments);
        examination.run(new BrokerVersion(connection));
        for (var queue : queues) {
            var ofService = examination.of(queue.service());
            ofService.run(new QueueTopology(probe, queue, existing));
            if (!queue.isPaused()) ofService.run(new QueueConsumers(probe, queue));
            ofService.run(new DeadLetters(probe, queue));
        }
        return examination.findings();
    }

    private Connection connection() throws UnreachableException {
        var connection = kept.get();
        if (connection != null && connection.isOpen()) return connection;
        disconnect();
        connection = access.connect();
        kept.set(connection);
        return connection;
    }

    private void disconnect() {
        var connection = kept.getAndSet(null);
        if (connection != null) connection.abort(CLOSE_MILLIS);
    }

    @Override
    public void close() {
        isClosed = true;
        disconnect();
    }
}
