package dev.tidings.testkit.memory;

import dev.tidings.Pauses;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.Retries;
import dev.tidings.eventstore.Projections;
import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.deadletter.RecordedDeadLetters;
import dev.tidings.internal.inbox.MessageIdentity;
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
import dev.tidings.testkit.internal.memory.MemoryCursors;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The parts of an {@link InMemoryStore}. Thread-safe. */
final class MemoryParts implements StoreParts {

    final MemoryLanes lanes;
    final MemoryUnhandled kept;
    final MemoryOutbox records;
    final MemorySchedule schedule;
    final MemorySagas sagas;
    final MemoryProjections projections;
    final MemoryRecurrences recurrences;
    final MemoryServices services;
    final MemoryCursors cursors;
    final DataSource dataSource;

    private final MemoryDatabase database;
    private final MemoryArchive archive;
    private final OutboxParts outbox;
    private final MemoryInbox inbox;
    private final MemoryFollowers followers;
    private final MemoryOrder order;
    private final MemoryAnswers answers;
    private final MemorySagaWaits sagaWaits;
    private final DeadLetters deadLetters;
    private final Retries retries;
    private final Pauses pauses;
    private final MemoryEvents events;
    private final PersonalKeys personalKeys;
    private final ChangeRecords changes;
    private final Retention retention;
    private final Announcements announcements = new MemoryAnnouncements();
    private final MessageHistory history = new MemoryHistory();
    private final BrokerNotes notes = new MemoryNotes();

    MemoryParts(InstantSource time) {
        var handled = new HashMap<MessageIdentity, MemoryInbox.Entry>();
        this.database = new MemoryDatabase(time);
        this.dataSource = new MemoryDataSource(database);
        this.lanes = new MemoryLanes(database);
        this.kept = new MemoryUnhandled(database, handled.keySet());
        this.archive = new MemoryArchive(database, lanes);
        this.cursors = new MemoryCursors(time);
        this.records = new MemoryOutbox(database, lanes, archive);
        this.schedule = new MemorySchedule(database, records);
        this.outbox = new OutboxParts(records.writer(), schedule, lanes, records, new MemorySignal());
        this.inbox = new MemoryInbox(database, kept, handled);
        this.followers = new MemoryFollowers(database, kept);
        this.answers = new MemoryAnswers(database);
        this.sagas = new MemorySagas(database, records);
        this.sagaWaits = new MemorySagaWaits(database, sagas);
        this.deadLetters = RecordedDeadLetters.of(new MemoryDeadLetters(database, kept));
        this.retries = new MemoryRetries(database, kept);
        this.pauses = new MemoryPauses(database);
        sagas.holdTimersWhile(saga -> cursors.holdsTimers(saga, queue -> followers.fetchedBacklog(queue, 1) > 0));
        this.events = new MemoryEvents(database);
        this.projections = new MemoryProjections(database, events);
        this.personalKeys = new MemoryPersonalKeys(database, events);
        this.recurrences = new MemoryRecurrences(database);
        this.services = new MemoryServices(database, lanes);
        this.order = new MemoryOrder(database, kept, records.links, services);
        this.changes = new MemoryChanges(database, services, kept, inbox, pauses);
        this.retention = new MemoryRetention(database, sagas, sagaWaits, answers, events);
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
        return new Unhandled(kept, kept);
    }

    @Override
    public FollowerRecords followers() {
        return followers;
    }

    @Override
    public OrderRecords order() {
        return order;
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
        return records;
    }

    @Override
    public List<Backlog> backlogs() {
        return new MemoryBacklogs(database, records, schedule, kept, sagas, projections).now();
    }

    @Override
    public Retention retention() {
        return retention;
    }

    @Override
    public ServiceRecords serviceRecords() {
        return services;
    }

    @Override
    public ChangeRecords changes() {
        return changes;
    }

    @Override
    public BrokerNotes notes() {
        return notes;
    }

    @Override
    public CursorRecords cursors() {
        return cursors;
    }

    @Override
    public ArchiveRecords archive() {
        return archive;
    }

    @Override
    public TroubleRecords troubles() {
        return new MemoryTroubles(database, this);
    }

    /** Keeps nothing, because only the operator's tools read trends, in PostgreSQL. */
    @Override
    public TrendRecords trends() {
        return (instance, number, measurements, isLast) -> {};
    }

    @Override
    public DueWork dueWork() {
        return (queues, definitions, within) -> {
            var due = sagas.due(definitions, 1);
            return new DueWork.Found(
                    kept.dueQueues(queues, within),
                    !due.ids().isEmpty() || isWithin(due.untilNext(), within),
                    isWithin(schedule.move(0).untilNext(), within),
                    records.status().pending() > 0,
                    order.inTurns(queues),
                    order.sumOfStarts(queues));
        };
    }

    private static boolean isWithin(@Nullable Duration until, Duration within) {
        return until != null && until.compareTo(within) <= 0;
    }
}
