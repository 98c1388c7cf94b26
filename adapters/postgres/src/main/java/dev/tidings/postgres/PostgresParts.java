package dev.tidings.postgres;

import dev.tidings.Pauses;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.Retries;
import dev.tidings.eventstore.Projections;
import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.deadletter.RecordedDeadLetters;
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
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.OutboxView;
import dev.tidings.internal.store.PersonalKeys;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.Recurrences;
import dev.tidings.internal.store.Retention;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.Schedule;
import dev.tidings.internal.store.ServiceRecords;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.store.TrendRecords;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.store.Unhandled;
import dev.tidings.internal.transaction.JdbcTransactions;
import dev.tidings.postgres.internal.due.PostgresDueWork;
import dev.tidings.postgres.internal.eventstore.PostgresEventLog;
import dev.tidings.postgres.internal.eventstore.PostgresPersonalKeys;
import dev.tidings.postgres.internal.eventstore.PostgresProjectionLog;
import dev.tidings.postgres.internal.eventstore.PostgresProjections;
import dev.tidings.postgres.internal.inbox.PostgresAnswers;
import dev.tidings.postgres.internal.inbox.PostgresCursors;
import dev.tidings.postgres.internal.inbox.PostgresDeadLetters;
import dev.tidings.postgres.internal.inbox.PostgresFollowers;
import dev.tidings.postgres.internal.inbox.PostgresHistory;
import dev.tidings.postgres.internal.inbox.PostgresInbox;
import dev.tidings.postgres.internal.inbox.PostgresOrder;
import dev.tidings.postgres.internal.inbox.PostgresPauses;
import dev.tidings.postgres.internal.inbox.PostgresRetries;
import dev.tidings.postgres.internal.inbox.PostgresReturns;
import dev.tidings.postgres.internal.inbox.PostgresUnhandled;
import dev.tidings.postgres.internal.jdbc.BoundedCalls;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.HeldWrites;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.Sequences;
import dev.tidings.postgres.internal.monitoring.PostgresBacklogs;
import dev.tidings.postgres.internal.monitoring.PostgresTrends;
import dev.tidings.postgres.internal.monitoring.PostgresTroubles;
import dev.tidings.postgres.internal.outbox.PostgresArchive;
import dev.tidings.postgres.internal.outbox.PostgresLanes;
import dev.tidings.postgres.internal.outbox.PostgresOutbox;
import dev.tidings.postgres.internal.outbox.PostgresOutboxRecords;
import dev.tidings.postgres.internal.outbox.PostgresOutboxView;
import dev.tidings.postgres.internal.outbox.PostgresRecurrences;
import dev.tidings.postgres.internal.outbox.PostgresSchedule;
import dev.tidings.postgres.internal.outbox.PostgresSignal;
import dev.tidings.postgres.internal.retention.PostgresRetention;
import dev.tidings.postgres.internal.saga.PostgresSagaStore;
import dev.tidings.postgres.internal.saga.PostgresSagaWaits;
import dev.tidings.postgres.internal.saga.PostgresSagas;
import dev.tidings.postgres.internal.schema.StoreCheck;
import dev.tidings.postgres.internal.service.PostgresAnnouncements;
import dev.tidings.postgres.internal.service.PostgresBrokerNotes;
import dev.tidings.postgres.internal.service.PostgresChanges;
import dev.tidings.postgres.internal.service.PostgresServiceRecords;
import dev.tidings.saga.Sagas;
import dev.tidings.spi.Environment;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Backlog;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The parts of a {@link PostgresStore}. Thread-safe. */
final class PostgresParts implements StoreParts {

    private final DataSource dataSource;
    private final @Nullable DataSource listening;
    private final Schema schema;
    private final Database database;
    private final Sequences sequences;
    private final OutboxParts outbox;
    private final Inbox inbox;
    private final Unhandled unhandled;
    private final FollowerRecords followers;
    private final Answers answers;
    private final SagaStore sagaStore;
    private final Sagas sagas;
    private final DeadLetters deadLetters;
    private final Retries retries;
    private final Pauses pauses;
    private final EventLog events;
    private final ProjectionLog projectionLog;
    private final Projections projections;
    private final PersonalKeys personalKeys;
    private final Announcements announcements;
    private final MessageHistory history;
    private final OutboxView outboxView;
    private final PostgresBacklogs backlogs;
    private final Retention retention;
    private final Recurrences recurrences;
    private final SagaWaits sagaWaits;

    PostgresParts(DataSource dataSource, @Nullable DataSource listening, Schema schema, boolean changesPartitions) {
        this.dataSource = dataSource;
        this.listening = listening;
        this.schema = schema;
        this.database = new Database(dataSource);
        this.sequences = new Sequences(schema);
        var bounded = new BoundedCalls(database, PostgresInbox::failureOfHeld);
        var forPeople = Database.patient(dataSource);
        var lanes = new PostgresLanes(database, schema);
        this.outbox = new OutboxParts(
                bounded.quick(Outbox.class, new PostgresOutbox(database, schema, sequences, lanes)),
                bounded.patient(Schedule.class, new PostgresSchedule(database, schema, sequences)),
                lanes,
                new PostgresOutboxRecords(database, schema, sequences),
                new PostgresSignal(
                        database, listening == null ? null : new Database(listening), schema, Environment.system()));
        this.inbox = bounded.repeatable(Inbox.class, new PostgresInbox(database, schema, changesPartitions));
        var stored = new PostgresUnhandled(database, schema, sequences);
        this.followers = new PostgresFollowers(database, schema, stored);
        this.unhandled = new Unhandled(stored, bounded.quick(Returns.class, new PostgresReturns(database, schema)));
        this.answers = bounded.patient(Answers.class, new PostgresAnswers(schema));
        this.sagaStore = bounded.repeatable(SagaStore.class, new PostgresSagaStore(database, schema));
        this.sagas = new PostgresSagas(forPeople, schema);
        this.deadLetters = RecordedDeadLetters.of(new PostgresDeadLetters(forPeople, schema));
        this.retries = new PostgresRetries(forPeople, schema);
        this.pauses = new PostgresPauses(database, schema);
        this.events = bounded.patient(EventLog.class, new PostgresEventLog(database, schema, sequences));
        this.projectionLog = bounded.repeatable(ProjectionLog.class, new PostgresProjectionLog(database, schema));
        this.projections = new PostgresProjections(forPeople, schema);
        this.personalKeys = bounded.patient(PersonalKeys.class, new PostgresPersonalKeys(database, schema));
        this.announcements = new PostgresAnnouncements(database, schema);
        this.history = new PostgresHistory(database, schema);
        this.outboxView = PostgresOutboxView.ofService(database, schema);
        this.backlogs = new PostgresBacklogs(database, schema);

        this.retention = new PostgresRetention(database, schema);
        this.sagaWaits = bounded.repeatable(SagaWaits.class, new PostgresSagaWaits(database, schema));
        this.recurrences = bounded.repeatable(Recurrences.class, new PostgresRecurrences(database, schema));
    }

    @Override
    public void verify() {
        database.requirePrimary();
        sequences.watch();
        try {
            new StoreCheck(database, schema, sequences, listening == null).run();
        } finally {
            database.home().watch();
        }
    }

    @Override
    public Transactions transactions() {
        return new JdbcTransactions(
                dataSource,
                () -> new HeldWrites(database.connect(), database.timeouts(), PostgresInbox::failureOfHeld));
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
    public FollowerRecords followers() {
        return followers;
    }

    @Override
    public OrderRecords order() {
        return new PostgresOrder(database, schema);
    }

    @Override
    public Answers answers() {
        return answers;
    }

    @Override
    public SagaStore sagaStore() {
        return sagaStore;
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
        return projectionLog;
    }

    @Override
    public Projections projections() {
        return projections;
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
    public OutboxView outboxView() {
        return outboxView;
    }

    @Override
    public List<Backlog> backlogs() {
        return backlogs.now();
    }

    @Override
    public Retention retention() {
        return retention;
    }

    @Override
    public SagaWaits sagaWaits() {
        return sagaWaits;
    }

    @Override
    public Recurrences recurrences() {
        return recurrences;
    }

    @Override
    public ServiceRecords serviceRecords() {
        return new PostgresServiceRecords(database, schema);
    }

    @Override
    public ChangeRecords changes() {
        return new PostgresChanges(database, schema);
    }

    @Override
    public BrokerNotes notes() {
        return new PostgresBrokerNotes(database, schema);
    }

    @Override
    public CursorRecords cursors() {
        return new PostgresCursors(database, schema);
    }

    @Override
    public ArchiveRecords archive() {
        return new PostgresArchive(database, schema);
    }

    @Override
    public TrendRecords trends() {
        return new PostgresTrends(database, schema);
    }

    @Override
    public TroubleRecords troubles() {
        return new PostgresTroubles(database, schema);
    }

    @Override
    public DueWork dueWork() {
        return new PostgresDueWork(database, schema);
    }
}
