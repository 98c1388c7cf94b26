package dev.tidings.operations.doctor;

import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.flow.Depth;
import java.util.List;
import java.util.Map;

/** An operator's view of a broker. It changes nothing. One thread reads at a time; any thread may close. */
public interface BrokerInspection extends AutoCloseable {

    /**
     * The state of a broker.
     *
     * @param depths by queue; without the queues that the broker has not told of
     * @param findings with the notes
     */
    record Report(Map<String, Depth> depths, List<Finding> findings) {}

    /** Returns false while no broker is named or found. It asks no server. */
    boolean isKnown();

    /** Returns the address without credentials. */
    String address();

    /** Returns whether queues have arguments and policies, which only the doctor checks. */
    boolean hasPolicies();

    /** Checks the broker and these queues. A broker that can list its queues may report further ones. */
    Report read(List<WatchedQueue> queues) throws UnreachableException;

    @Override
    void close();
}
