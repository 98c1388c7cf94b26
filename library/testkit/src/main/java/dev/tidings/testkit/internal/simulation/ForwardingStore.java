package dev.tidings.testkit.internal.simulation;

import dev.tidings.Pauses;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.Retries;
import dev.tidings.eventstore.Projections;
import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.store.Announcements;
import dev.tidings.internal.store.Answers;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ChangeRecords;
import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.MessageHistory;
import dev.tidings.internal.store.OrderRecords;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.OutboxView;
import dev.tidings.internal.store.PersonalKeys;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.Recurrences;
import dev.tidings.internal.store.Retention;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.ServiceRecords;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.store.TrendRecords;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.store.Unhandled;
import dev.tidings.saga.Sagas;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Backlog;
import dev.tidings.spi.store.Store;
import java.util.List;

/**
 * A store that passes every call on to another one. A test overrides the methods that it changes. As thread-safe as the
 * other store.
 */
public abstract class ForwardingStore implements StoreParts {

    private final StoreParts store;

    protected ForwardingStore(Store store) {
        this.store = store.parts();
    }

    /** Returns a store with another outbox. */
    public static StoreParts withOutbox(Store store, OutboxParts outbox) {
        return new ForwardingStore(store) {
            @Override
            public OutboxParts outbox() {
                return outbox;
            }
        };
    }

    @Override
    public void verify() {
        store.verify();
    }

    @Override
    public Transactions transactions() {
        return store.transactions();
    }

    @Override
    public OutboxParts outbox() {
        return store.outbox();
    }

    @Override
    public Inbox inbox() {
        return store.inbox();
    }

    @Override
    public Unhandled unhandled() {
        return store.unhandled();
    }

    @Override
    public FollowerRecords followers() {
        return store.followers();
    }

    @Override
    public OrderRecords order() {
        return store.order();
    }

    @Override
    public Answers answers() {
        return store.answers();
    }

    @Override
    public SagaStore sagaStore() {
        return store.sagaStore();
    }

    @Override
    public Sagas sagas() {
        return store.sagas();
    }

    @Override
    public DeadLetters deadLetters() {
        return store.deadLetters();
    }

    @Override
    public Retries retries() {
        return store.retries();
    }

    @Override
    public Pauses pauses() {
        return store.pauses();
    }

    @Override
    public EventLog events() {
        return store.events();
    }

    @Override
    public PersonalKeys personalKeys() {
        return store.personalKeys();
    }

    @Override
    public ProjectionLog projectionLog() {
        return store.projectionLog();
    }

    @Override
    public Projections projections() {
        return store.projections();
    }

    @Override
    public Announcements announcements() {
        return store.announcements();
    }

    @Override
    public MessageHistory history() {
        return store.history();
    }

    @Override
    public OutboxView outboxView() {
        return store.outboxView();
    }

    @Override
    public List<Backlog> backlogs() {
        return store.backlogs();
    }

    @Override
    public Retention retention() {
        return store.retention();
    }

    @Override
    public SagaWaits sagaWaits() {
        return store.sagaWaits();
    }

    @Override
    public Recurrences recurrences() {
        return store.recurrences();
    }

    @Override
    public ServiceRecords serviceRecords() {
        return store.serviceRecords();
    }

    @Override
    public ChangeRecords changes() {
        return store.changes();
    }

    @Override
    public BrokerNotes notes() {
        return store.notes();
    }

    @Override
    public CursorRecords cursors() {
        return store.cursors();
    }

    @Override
    public ArchiveRecords archive() {
        return store.archive();
    }

    @Override
    public TrendRecords trends() {
        return store.trends();
    }

    @Override
    public TroubleRecords troubles() {
        return store.troubles();
    }

    @Override
    public DueWork dueWork() {
        return store.dueWork();
    }
}
