package dev.tidings.internal.broker;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a broker cannot learn from the topology of its service.
 *
 * @param notes null without a store
 * @param queues with their former names, and the queues of their dead letters
 * @param addressed the queues that expect messages straight to them
 * @param byPosition the queues that can recognize a foreign record only by its position
 * @param handlesOnlyEvents false if senders must find its queues, as for commands and sagas
 */
public record HostedService(
        @Nullable BrokerNotes notes,
        Set<String> queues,
        Set<String> addressed,
        Set<String> byPosition,
        boolean handlesOnlyEvents) {

    /** A broker that needs to know this. */
    public interface Host {

        /** For a broker that learns enough from the topology. */
        Host INDIFFERENT = service -> {};

        /** Precedes the start of the broker. */
        void serve(HostedService service);
    }
}
