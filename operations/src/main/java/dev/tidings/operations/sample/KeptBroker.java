package dev.tidings.operations.sample;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.operations.access.BrokerAccess;
import dev.tidings.operations.access.BrokerReason;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.doctor.Doctor;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.doctor.WatchedQueue;
import dev.tidings.operations.flow.Depth;
import dev.tidings.operations.services.Outage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A connection to the broker that lasts from sample to sample. One thread reads at a time; any thread may close. */
final class KeptBroker implements AutoCloseable {

    private static final int CLOSE_MILLIS = 2_000;

    private final BrokerAccess access;
    private final AtomicReference<@Nullable Connection> kept = new AtomicReference<>();
    private volatile boolean isClosed;

    KeptBroker(BrokerAccess access) {
        this.access = access;
    }

    /** @param outage null if the broker has answered */
    record Answer(
            List<WatchedQueue> asked,
            Map<String, Depth> depths,
            List<Finding> findings,
            @Nullable Outage outage) {}

    String about() {
        return "broker " + access.address();
    }

    String address() {
        return access.address();
    }

    Answer read(List<WatchedQueue> queues) {
        Outage outage;
        try {
            var connection = connection();
            var depths =
                    Depth.of(queues.stream().map(WatchedQueue::name).distinct().toList(), connection);
            return new Answer(queues, depths, Doctor.examine(connection, queues), null);
        } catch (UnreachableException e) {
            outage = new Outage(about(), e.reason(), e.remedy());
        } catch (IOException | ShutdownSignalException e) {
            outage = new Outage(about(), BrokerReason.of(e), BrokerReason.remedy(e));
            disconnect();
        } finally {
            if (isClosed) disconnect(); // close() may have come during the login
        }
        return new Answer(queues, Map.of(), List.of(), outage);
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
