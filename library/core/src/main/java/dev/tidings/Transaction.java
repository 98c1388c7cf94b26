package dev.tidings;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A database transaction that publishes messages.
 *
 * <p>It belongs to the thread that runs its work, and ends with the work. On another thread, or later, each call throws
 * an {@link IllegalStateException}. Messages published in a handler inherit the correlation id of the handled message,
 * and name it as their cause.
 *
 * <p>With an outbox, messages leave after the commit, so a failed transaction publishes nothing. Without an outbox,
 * they leave before the commit, which waits for the broker's confirms. If the commit then fails, the messages are
 * published, but the changes are lost.
 */
public interface Transaction extends Publisher {

    /**
     * Returns the transaction's connection. The first call takes it from the pool.
     *
     * <p>Tidings commits when the work returns, and rolls back when it throws an exception. The connection therefore
     * refuses {@code commit}, {@code rollback}, {@code close}, {@code abort}, {@code setAutoCommit(true)},
     * {@code setReadOnly(true)} and {@code setTransactionIsolation} with an {@link java.sql.SQLException}. If the work
     * calls {@code rollback} and continues, the transaction fails. Savepoints are allowed.
     *
     * <p>{@code unwrap} returns the driver's connection, for COPY or large objects. Do not end the transaction there or
     * by SQL, because Tidings would not notice.
     *
     * @throws ConfigurationException if no database is configured
     * @throws UnavailableException if the database gives no connection
     */
    Connection connection();

    /** Returns the correlation that published messages inherit, or null if each begins a new one. */
    default @Nullable Correlation correlation() {
        return null;
    }

    /** Schedules an event with default options. See {@link #schedule(Instant, Record, PublishOptions)}. */
    default <T extends Record> ScheduledMessage<T> schedule(Instant due, T event) {
        return schedule(due, event, PublishOptions.none());
    }

    /**
     * Schedules an event. It leaves when it is due, and can be {@linkplain #cancel cancelled} until then. Scheduled
     * events with the same subject leave in the order of their due times. Events that are published meanwhile may
     * overtake them.
     *
     * @param due database time, and also the time of the event. A time in the past means now
     * @throws AlreadyScheduledException if a message with the same id is already scheduled; nothing changes
     * @throws ConfigurationException without an outbox
     */
    <T extends Record> ScheduledMessage<T> schedule(Instant due, T event, PublishOptions options);

    /** Schedules an event with default options. See {@link #schedule(Duration, Record, PublishOptions)}. */
    default <T extends Record> ScheduledMessage<T> schedule(Duration delay, T event) {
        return schedule(delay, event, PublishOptions.none());
    }

    /**
     * Schedules an event after a delay, as {@link #schedule(Instant, Record, PublishOptions)} does.
     *
     * @param delay measured by the database's clock, which costs a query
     */
    <T extends Record> ScheduledMessage<T> schedule(Duration delay, T event, PublishOptions options);

    /** Schedules an object of an {@link EventClass}. */
    default <T> ScheduledMessage<T> schedule(Instant due, T event) {
        return schedule(due, event, PublishOptions.none());
    }

    /** Schedules an object of an {@link EventClass} with options. */
    default <T> ScheduledMessage<T> schedule(Instant due, T event, PublishOptions options) {
        var scheduled = schedule(due, EventClass.Carrier.wrap(event), options);
        return new ScheduledMessage<>(scheduled.message().withData(event), scheduled.due());
    }

    /** Schedules an object of an {@link EventClass}. */
    default <T> ScheduledMessage<T> schedule(Duration delay, T event) {
        return schedule(delay, event, PublishOptions.none());
    }

    /** Schedules an object of an {@link EventClass} with options. */
    default <T> ScheduledMessage<T> schedule(Duration delay, T event, PublishOptions options) {
        var scheduled = schedule(delay, EventClass.Carrier.wrap(event), options);
        return new ScheduledMessage<>(scheduled.message().withData(event), scheduled.due());
    }

    /**
     * Cancels a scheduled message of this application. If the transaction rolls back, the message stays scheduled.
     *
     * @param id the id of the scheduled message
     * @return false if the message has left, or was never scheduled
     * @throws ConfigurationException without an outbox
     */
    boolean cancel(String id);
}
