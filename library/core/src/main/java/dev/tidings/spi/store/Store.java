package dev.tidings.spi.store;

import dev.tidings.MissingTablesException;
import dev.tidings.Pauses;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.Retries;
import dev.tidings.eventstore.Projections;
import dev.tidings.internal.store.Announcements;
import dev.tidings.internal.store.Answers;
import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.MessageHistory;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.OutboxView;
import dev.tidings.internal.store.PersonalKeys;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.Recurrences;
import dev.tidings.internal.store.Retention;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.ServiceRecords;
import dev.tidings.internal.store.TrendRecords;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.store.Unhandled;
import dev.tidings.saga.Sagas;
import dev.tidings.spi.Transactions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A database that keeps the data of Tidings. Thread-safe. Every implementation passes {@code StoreContract} in the
 * testkit.
 */
public interface Store {

    /**
     * Checks that the store can work with the database. Changes nothing.
     *
     * @throws dev.tidings.ConfigurationException if trying again does not help: a table is missing or outdated
     *     ({@link MissingTablesException}), a right is missing, the database refuses the login, or the pool is too
     *     small
     * @throws dev.tidings.UnavailableException if the database does not answer
     * @throws dev.tidings.StoreException if the database refuses the check for another reason
     */
    void verify();

    /** Returns transactions on the store's connections. */
    Transactions transactions();

    /** Returns the outbox, for the relay. */
    OutboxParts outbox();

    /** Returns the inbox, which detects duplicates. */
    Inbox inbox();

    /** Returns the messages that have not taken effect, for the consumers. */
    Unhandled unhandled();

    /** Returns the answers to commands of sagas, for the participant. */
    Answers answers();

    /** Returns the sagas, for the engine. */
    SagaStore sagaStore();

    /** Returns the sagas, for operators. */
    Sagas sagas();

    /** Returns the dead letters, for operators. */
    DeadLetters deadLetters();

    /** Returns the messages that wait for their next attempt, for operators. */
    Retries retries();

    /** Returns the paused subscriptions, for operators. */
    Pauses pauses();

    /** Returns the events of all streams. */
    EventLog events();

    /** Returns the progress of projections, for the engine. */
    ProjectionLog projectionLog();

    /** Returns the projections, for operators. */
    Projections projections();

    /** Returns the keys that encrypt personal data. */
    PersonalKeys personalKeys();

    /** Returns the types that subscribers have announced. */
    Announcements announcements();

    /** Returns the history of messages. */
    MessageHistory history();

    /** Returns the outbox, for operators. */
    OutboxView outboxView();

    /**
     * Returns the backlogs at all places, without empty ones. Its cost is bounded.
     *
     * @throws dev.tidings.UnavailableException if the database does not answer
     */
    List<Backlog> backlogs();

    /** Returns the deletion of old sagas, answers and append ids. Default null: the store keeps them. */
    default @Nullable Retention retention() {
        return null;
    }

    /** Returns the positions of recurring messages. Default null: the store supports no recurring messages. */
    default @Nullable Recurrences recurrences() {
        return null;
    }

    /** Returns the record of what services consist of, for operators. Default null: the store keeps none. */
    default @Nullable ServiceRecords serviceRecords() {
        return null;
    }

    /**
     * Returns the record of instances and their counts. It needs {@link #serviceRecords()} too. Default null:
     * the store keeps none.
     */
    default @Nullable TrendRecords trends() {
        return null;
    }

    /** Returns the troubles of the stored work. */
    TroubleRecords troubles();

    /** Returns the waits of sagas. Default null: the store supports no steps that wait. */
    default @Nullable SagaWaits sagaWaits() {
        return null;
    }

    /** Returns the shared poll of idle loops. By default it knows only the queues, and the other loops poll for themselves. */
    default DueWork dueWork() {
        return (queues, sagas, within) ->
                new DueWork.Found(unhandled().returns().dueQueues(queues, within), true, true, true);
    }
}
