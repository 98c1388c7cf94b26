package dev.tidings.spi.monitoring;

import dev.tidings.BrokerStatus;
import dev.tidings.Trouble;
import dev.tidings.spi.store.Backlog;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The state of one instance at one time. Implemented by Tidings; it may get more methods. */
public interface Sample {

    /** Returns the state of this instance's connection to the broker. */
    BrokerStatus broker();

    /** Returns the queues that this instance consumes. */
    List<QueueSample> queues();

    /**
     * Returns the backlogs in the database, for all instances together. Null without a store, or if the database does
     * not answer.
     */
    @Nullable
    List<Backlog> backlogs();

    /** Returns how many lanes of the outbox this instance publishes, or null without a store. */
    @Nullable
    Integer lanes();

    /** Returns the queues whose work this instance {@linkplain dev.tidings.Subscription#formerly continues} on others. */
    default Set<String> formerQueues() {
        return Set.of();
    }

    /** Returns the work that waits or sticks, as {@link dev.tidings.Tidings#troubles()} does. */
    default List<Trouble> troubles() {
        return List.of();
    }
}
