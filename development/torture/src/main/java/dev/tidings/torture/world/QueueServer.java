package dev.tidings.torture.world;

import dev.tidings.torture.proxy.FaultProxy;
import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** The server of the queues, with the actions that each transport has. They do not use Tidings' client. */
public sealed interface QueueServer extends AutoCloseable permits Brokers, QueueDatabase, KafkaServers {

    /** Removes the queues of an earlier run. */
    void prepare(Population population) throws IOException, SQLException, TimeoutException;

    /** Starts a proxy for the process with this number. */
    FaultProxy proxy(String name, int process) throws IOException;

    /** Returns the address for a process, with user and password. */
    URI uriThrough(FaultProxy proxy);

    boolean hasAllQueues(List<String> queues) throws SQLException;

    /** Returns the number of messages in each queue, unsettled ones included. */
    Map<String, Long> depths() throws SQLException;

    /** Publishes copies of some messages to the end of the queue, and returns their number. */
    int duplicate(BoundQueue queue, int most) throws IOException, SQLException, TimeoutException, InterruptedException;

    /** Returns a witness that sees each later message with the exchange and routing key of this queue. */
    Witness witness(BoundQueue queue) throws IOException, SQLException;

    /** Returns a queue with the exchange and routing key of this one. It is not declared yet. */
    Tap tap(BoundQueue queue);

    @Override
    void close();
}
