package dev.tidings.operations.access;

import dev.tidings.internal.broker.QueueAdmin;
import java.util.List;

/**
 * An open connection to the queues of a broker.
 *
 * @param transport as {@link dev.tidings.spi.Broker#system} names it
 * @param admins at least one; PostgreSQL has one for each schema with queues
 */
public record QueueSession(String transport, List<QueueAdmin> admins, Runnable closing) implements AutoCloseable {

    /** Returns the port for the place that has the queue, or any if none has it. */
    public QueueAdmin adminOf(String queue) throws UnreachableException {
        if (admins.size() == 1) return admins.getFirst();
        var owners = admins.stream().filter(each -> each.depthOf(queue) != null).toList();
        if (owners.size() > 1)
            throw new UnreachableException(
                    "PostgreSQL",
                    "several schemas have the queue " + queue,
                    "Use the command line, and set " + EnvironmentVariables.QUEUES_SCHEMA
                            + " to the schema of this service's queues.");
        return (owners.isEmpty() ? admins : owners).getFirst();
    }

    @Override
    public void close() {
        closing.run();
    }
}
