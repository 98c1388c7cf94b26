package dev.tidings.testkit.memory;

import dev.tidings.Pauses;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.Retries;
import dev.tidings.eventstore.Projections;
import dev.tidings.internal.deadletter.RecordedDeadLetters;
import dev.tidings.internal.inbox.MessageIdentity;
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
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.store.Unhandled;
import dev.tidings.saga.Sagas;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Backlog;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.contract.store.StoreContract;
import dev.tidings.testkit.contract.store.StoreFixture;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory store for tests. It passes {@link StoreContract}. Its connections support transactions and savepoints,
 * but no SQL. Instances of an application share one store. Thread-safe.
 */
public final class InMemoryStore implements Store, StoreFixture {

    private final OutboxParts outbox;
    private final MemoryOutbox outboxView;
    private final Inbox inbox;
    private final Unhandled unhandled;
    private final Answers answers;
    private final MemorySagas sagas;
    private final SagaWaits sagaWaits;
    private final DeadLetters deadLetters;
    private final Retries retries;
    private final Pauses pauses;
    private final MemoryEvents events;
    private final MemoryProjections projections;
    private final PersonalKeys personalKeys;
    private final Announcements announcements = new MemoryAnnouncements();
    private final MessageHistory history = new MemoryHistory();
    private final Recurrences recurrences;
    private final MemoryBacklogs backlogs;
    private final DataSource dataSource;

    private InMemoryStore(InstantSource time) {
        var database = new MemoryDatabase(time);
        var lanes = new MemoryLanes(database);
        var records = new MemoryOutbox(database, lanes);
        var schedule = new MemorySchedule(database, records);
        this.outbox = new OutboxParts(records, schedule, lanes, records, new MemorySignal());
        this.outboxView = records;
        var handled = new HashMap<MessageIdentity, MemoryInbox.Entry>();
        var kept = new MemoryUnhandled(database, handled.keySet());
        this.inbox = new MemoryInbox(database, kept, handled);
        this.unhandled = new Unhandled(kept, kept);
        this.answers = new MemoryAnswers(database);
        this.sagas = new MemorySagas(database, records);
        this.sagaWaits = new MemorySagaWaits(database, sagas);
        this.deadLetters = RecordedDeadLetters.of(new MemoryDeadLetters(database, kept));
        this.retries = new MemoryRetries(database, kept);
        this.pauses = new MemoryPauses(database);
        this.events = new MemoryEvents(database);
        this.projections = new MemoryProjections(database, events);
        this.personalKeys = new MemoryPersonalKeys(database, events);
        this.recurrences = new MemoryRecurrences(database);
        this.backlogs = new MemoryBacklogs(database, records, schedule, kept, sagas, projections);
        this.dataSource = new MemoryDataSource(database);
    }

    /** Creates an empty store. */
    public static InMemoryStore create() {
        return create(InstantSource.system());
    }

    /**
     * Creates an empty store.
     *
     * @param time the clock for leases, retries and scheduled messages
     */
    public static InMemoryStore create(InstantSource time) {
        return new InMemoryStore(time);
    }

    @Override
    public Store store() {
        return this;
    }

    @Override
    public DataSource dataSource() {
        return dataSource;
    }

    /** Does nothing, because there is no schema. */
    @Override
    public void verify() {}

    @Override
    public Transactions transactions() {
        return Transactions.jdbc(dataSource);
    }

    @Override
    public OutboxParts outbox() {
        return outbox;
    }

    @Override
    public Inbox inbox() {
        return inbox;
    }

    @Override
    public Unhandled unhandled() {
        return unhandled;
    }

    @Override
    public Answers answers() {
        return answers;
    }

    @Override
    public SagaStore sagaStore() {
        return sagas;
    }

    @Override
    public SagaWaits sagaWaits() {
        return sagaWaits;
    }

    @Override
    public Sagas sagas() {
        return sagas;
    }

    @Override
    public DeadLetters deadLetters() {
        return deadLetters;
    }

    @Override
    public Retries retries() {
        return retries;
    }

    @Override
    public Pauses pauses() {
        return pauses;
    }

    @Override
    public EventLog events() {
        return events;
    }

    @Override
    public PersonalKeys personalKeys() {
        return personalKeys;
    }

    @Override
    public ProjectionLog projectionLog() {
        return projections;
    }

    @Override
    public Projections projections() {
        return projections.view();
    }

    @Override
    public Announcements announcements() {
        return announcements;
    }

    @Override
    public MessageHistory history() {
        return history;
    }

    @Override
    public Recurrences recurrences() {
        return recurrences;
    }

    @Override
    public OutboxView outboxView() {
        return outboxView;
    }

    @Override
    public List<Backlog> backlogs() {
        return backlogs.now();
    }

    @Override
    public TroubleRecords troubles() {
        return new MemoryTroubles(sagas, deadLetters, outboxView);
    }

    @Override
    public DueWork dueWork() {
        return (queues, definitions, within) -> {
            var due = sagas.due(definitions, 1);
            return new DueWork.Found(
                    unhandled.returns().dueQueues(queues, within),
                    !due.ids().isEmpty() || isWithin(due.untilNext(), within),
                    isWithin(outbox.schedule().move(0).untilNext(), within),
                    outboxView.status().pending() > 0);
        };
    }

    private static boolean isWithin(@Nullable Duration until, Duration within) {
        return until != null && until.compareTo(within) <= 0;
    }
}
