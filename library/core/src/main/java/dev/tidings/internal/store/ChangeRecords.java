package dev.tidings.internal.store;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The store's record of what services were. Each call is a transaction of its own, and throws
 * {@link dev.tidings.UnavailableException} if a later one may succeed. Thread-safe.
 */
public interface ChangeRecords {

    /** Records the first application that asks as the store's owner. Returns the owner if it is another one. */
    @Nullable
    String claim(String application);

    /** Notes that the instance runs, and returns the record. */
    ServicePast read(String instance);

    /** Returns false, and writes nothing, if the record no longer has this revision. */
    boolean write(long revision, Decision decision);

    /** Deletes the declaration of an instance that stops. */
    void withdraw(String instance);

    /** Returns the next page of a queue's stored messages, in their order. */
    List<Stored> stored(String queue, long afterId);

    /** Gives stored messages to another queue. */
    void handOver(List<Long> ids, String heir);

    /** Gives another queue copies of stored messages, in their order. Skips those that it has already. */
    void copy(List<Long> ids, String heir);

    /** Discards some messages of dropped bindings, and returns their number. */
    int sweep();

    record Stored(long id, @Nullable String type, String exchange, String routingKey) {}

    /** @param recorded those of the declared routes that may be bound from now on */
    record Decision(
            ServicePast.Instance instance, String source, Set<Route> declared, List<Entry> recorded, Step step) {}

    record Entry(
            Route route,
            @Nullable String saga,
            Set<String> origins,
            @Nullable String renamedFrom) {}

    /** The progress of a move. */
    record Step(Set<Links.Link> links, Set<Route> leaving, Set<Route> copied, Set<Route> left) {
        public static final Step NONE = new Step(Set.of(), Set.of(), Set.of(), Set.of());
    }
}
