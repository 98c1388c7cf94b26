package dev.tidings.internal.store;

import java.sql.SQLException;
import java.util.List;

/**
 * The store's record of whether events reach a queue, and the events that did not (ADR 47). Each call is a transaction of
 * its own. Thread-safe.
 */
public interface RouteRecords {

    /** The routing key that stands for all keys of a type beyond {@link #MOST_KEYS}. */
    String OTHER_KEYS = "#";

    int MOST_KEYS = 100;

    /** The way of some events of one type. */
    record Address(String type, String exchange, String routingKey) {}

    /**
     * @param hasReached whether a queue has ever taken such an event from this instance
     * @param isReached whether a queue took the last one
     * @param missed the events that no queue has taken since the last report
     */
    record News(Address address, boolean hasReached, boolean isReached, long missed) {}

    record Unrouted(Address address, PendingMessage event) {}

    /** Returns for each address whether its events must be kept if no queue takes them. */
    List<Boolean> report(List<News> news) throws SQLException;

    /** Lets an unknown address count as reached if its type has reached a queue by another one. */
    void inherit(Address address) throws SQLException;

    /** Keeps events of reported addresses, as far as the store has room. A copy of a kept event is skipped. */
    void keep(List<Unrouted> events) throws SQLException;

    /** Gives up some events that have expired, and returns their number. */
    int upkeep() throws SQLException;
}
