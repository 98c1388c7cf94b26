package dev.tidings.operations.queue;

import dev.tidings.BrokerRefusalException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.QueueSession;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.queue.Leftover.OnBroker;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The broker of one service. On a wrong broker each queue would look deleted, so it is compared with the record. */
final class ServiceBroker implements AutoCloseable {
    private static final String DEAD_LETTERS = ".dlq";
    private static final QueueDepth EMPTY = new QueueDepth(0, 0);

    private static final String TRANSPORT =
            "select transport from {schema}.service_revision where transport is not null";
    private static final String USED =
            "select distinct queue from {schema}.service_bindings() where is_used order by 1 limit 3";

    private final QueueSession session;

    private ServiceBroker(QueueSession session) {
        this.session = session;
    }

    static ServiceBroker open(Service service, QueueAccess access) throws SQLException, UnreachableException {
        var transports = service.query(TRANSPORT, row -> row.getString(1));
        var used = service.query(USED, row -> row.getString(1));
        var broker = new ServiceBroker(access.open(service));
        try {
            broker.requireTransport(transports);
            broker.requireOneOf(used);
            return broker;
        } catch (UnreachableException | RuntimeException e) {
            broker.close();
            throw e;
        }
    }

    private void requireTransport(List<String> recorded) throws UnreachableException {
        for (var transport : recorded)
            if (!transport.equals(session.transport()))
                throw QueueAccess.noBroker("the service uses " + transport + ", not " + session.transport());
    }

    private void requireOneOf(List<String> used) throws UnreachableException {
        for (var queue : used) if (has(queue)) return;
        if (!used.isEmpty())
            throw QueueAccess.noBroker("it lacks the queue " + used.getFirst() + ", which the service reads");
    }

    /** Returns false only if the broker says that the queue does not exist. */
    boolean has(String queue) throws UnreachableException {
        return ask(queue, admin -> {
            try {
                return admin.depthOf(queue) != null;
            } catch (BrokerRefusalException e) {
                return true;
            }
        });
    }

    /** A refusal makes the figures unknown, so that the binding of a forbidden topic can still be removed. */
    OnBroker figures(String queue) throws UnreachableException {
        return figures(queue, QueueAdmin::depthOf);
    }

    OnBroker provenFigures(String queue) throws UnreachableException {
        return figures(queue, QueueAdmin::provenDepthOf);
    }

    private OnBroker figures(String queue, BiFunction<QueueAdmin, String, @Nullable QueueDepth> depth)
            throws UnreachableException {
        return ask(queue, admin -> {
            try {
                var own = Objects.requireNonNullElse(depth.apply(admin, queue), EMPTY);
                var dead = Objects.requireNonNullElse(depth.apply(admin, queue + DEAD_LETTERS), EMPTY);
                return new OnBroker(own.waiting(), dead.waiting(), own.consumers() + dead.consumers(), null);
            } catch (BrokerRefusalException e) {
                return OnBroker.unknown(String.valueOf(e.getMessage()));
            }
        });
    }

    void rebind(String queue, Set<Topology.Binding> removed, Set<Topology.Binding> added) throws UnreachableException {
        ask(queue, admin -> {
            admin.rebind(removed, added);
            return queue;
        });
    }

    void delete(String queue) throws UnreachableException {
        ask(queue, admin -> {
            admin.delete(queue);
            admin.delete(queue + DEAD_LETTERS);
            return queue;
        });
    }

    private <T> T ask(String queue, Function<QueueAdmin, T> call) throws UnreachableException {
        try {
            return call.apply(session.adminOf(queue));
        } catch (UnavailableException | BrokerRefusalException e) {
            throw new UnreachableException(
                    "broker",
                    String.valueOf(e.getMessage()).replaceFirst("[.]$", ""),
                    "Remove the cause, and try again.");
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
