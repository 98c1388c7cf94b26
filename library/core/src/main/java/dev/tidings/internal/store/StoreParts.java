package dev.tidings.internal.store;

import dev.tidings.Pauses;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.Retries;
import dev.tidings.eventstore.Projections;
import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.saga.Sagas;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Backlog;
import dev.tidings.spi.store.Store;
import java.util.List;

/**
 * The parts of a store, as the engines use them. Thread-safe. PostgreSQL and the store in memory pass
 * {@code StoreContract}.
 */
public interface StoreParts extends Store {

    @Override
    default StoreParts parts() {
        return this;
    }

    /** Returns transactions on the store's connections. */
    Transactions transactions();

    /** Returns the outbox, for the relay. */
    OutboxParts outbox();

    /** Returns the inbox, which detects duplicates. */
    Inbox inbox();

    /** Returns the messages that have not taken effect, for the consumers. */
    Unhandled unhandled();

    /** Returns the stored events that wait for their predecessors. */
    FollowerRecords followers();

    /** Returns the starts and the turns of queues. */
    OrderRecords order();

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

    /** Returns the deletion of old sagas, answers and append ids. */
    Retention retention();

    /** Returns the positions of recurring messages. */
    Recurrences recurrences();

    /** Returns the record of what services consist of, for operators. */
    ServiceRecords serviceRecords();

    /** Returns the record of the services' queues, which shows renames and moves. */
    ChangeRecords changes();

    /** Returns the notes on the service's queues. */
    BrokerNotes notes();

    /** Returns the cursors of the queues into the archives of their publishers. */
    CursorRecords cursors();

    /** Returns the archive of sent messages. */
    ArchiveRecords archive();

    /** Returns the record of instances and their counts. */
    TrendRecords trends();

    /** Returns the troubles of the stored work. */
    TroubleRecords troubles();

    /** Returns the waits of sagas. */
    SagaWaits sagaWaits();

    /** Returns the shared poll of idle loops. */
    DueWork dueWork();
}
