package dev.tidings.internal.broker;

import java.util.Map;
import java.util.Set;

/** The readers of queues, as far as the broker tells its clients. Used by one thread at a time. */
public interface QueueReaders {

    /** For a broker that does not tell. */
    QueueReaders UNKNOWN = queues -> Map.of();

    /** Returns the tags of the living consumers. Leaves out a queue whose consumers are uncertain now. */
    Map<String, Set<ReaderTag>> of(Set<String> queues);

    /** Lets others see this client's source and store from now on, if its consumers show only their instance. */
    default void introduce(ReaderTag own) {}
}
