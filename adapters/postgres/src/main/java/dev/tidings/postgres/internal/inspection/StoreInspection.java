package dev.tidings.postgres.internal.inspection;

import dev.tidings.Pauses;
import dev.tidings.Trouble;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.Retries;
import dev.tidings.eventstore.Projections;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.deadletter.RecordedDeadLetters;
import dev.tidings.internal.store.Announcements;
import dev.tidings.internal.store.MessageHistory;
import dev.tidings.internal.store.OutboxView;
import dev.tidings.internal.store.PersonalKeys;
import dev.tidings.postgres.internal.eventstore.PostgresPersonalKeys;
import dev.tidings.postgres.internal.eventstore.PostgresProjections;
import dev.tidings.postgres.internal.inbox.PostgresCursors;
import dev.tidings.postgres.internal.inbox.PostgresDeadLetters;
import dev.tidings.postgres.internal.inbox.PostgresHistory;
import dev.tidings.postgres.internal.inbox.PostgresPauses;
import dev.tidings.postgres.internal.inbox.PostgresRetries;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.Sessions;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import dev.tidings.postgres.internal.monitoring.PostgresStandstill;
import dev.tidings.postgres.internal.monitoring.PostgresStoredVersions;
import dev.tidings.postgres.internal.monitoring.PostgresUnfinished;
import dev.tidings.postgres.internal.monitoring.Standstill;
import dev.tidings.postgres.internal.monitoring.StoredVersion;
import dev.tidings.postgres.internal.monitoring.Unfinished;
import dev.tidings.postgres.internal.outbox.PostgresOutboxView;
import dev.tidings.postgres.internal.saga.MissingSagaVersions;
import dev.tidings.postgres.internal.saga.PostgresSagas;
import dev.tidings.postgres.internal.schema.StoreTables;
import dev.tidings.postgres.internal.schema.TablesCheck;
import dev.tidings.postgres.internal.service.PostgresAnnouncements;
import dev.tidings.postgres.internal.service.PostgresServiceRecords;
import dev.tidings.saga.Sagas;
import dev.tidings.saga.Sagas.SagaView;
import dev.tidings.spi.DatabaseOutage;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.sql.DataSource;

/**
 * A view of one schema with Tidings' tables, for operators' tools. It also works while no service runs.
 *
 * <p>Its own methods only read. The objects that it returns can also change data, so a tool that only inspects must not
 * call those methods. Thread-safe; each method uses a connection while it runs.
 */
public final class StoreInspection {

    /** Omits names that no {@link Schema} can have, because they belong to other programs. */
    private static final String SCHEMAS = """
        select n.nspname from pg_class c join pg_namespace n on n.oid = c.relnamespace
         where c.relname = 'outbox_lane' and c.relkind = 'r' and n.nspname ~ '^[a-z_][a-z0-9_]*$'
           and has_schema_privilege(n.oid, 'usage')
         order by n.nspname""";

    private static final String RELAYS =
            "select count(*) from {schema}.outbox_relay where expires_at > clock_timestamp()";

    private static final String CONSUMERS = "select consumer from {schema}.inbox_consumer";

    private static final String BUSY_CONSUMERS =
            "select consumer from {schema}.inbox_consumer where progress > clock_timestamp() - interval '7 days'";

    /** The first service that subscribes creates partitions. Until then, rows are in {@code inbox_rest}. */
    private static final String IN_USE = """
        select exists (select from {schema}.inbox_consumer) or exists (select from {schema}.inbox_rest) or exists (select from {schema}.inbox_untimed)
            or exists (select from pg_inherits i join pg_class c on c.oid = i.inhrelid
                        where i.inhparent = '{schema}.inbox'::regclass and c.relname not in ('inbox_rest', 'inbox_untimed'))""";

    /** Selects the days from today (UTC) that have no partition. */
    private static final String DAYS_MISSING = """
        select day::date
          from generate_series(0, ?) ahead,
               lateral (select (clock_timestamp() at time zone 'UTC')::date + ahead as day) days
         where not exists (
               select from pg_inherits i join pg_class c on c.oid = i.inhrelid
                where i.inhparent = '{schema}.inbox'::regclass
                  and c.relname = 'inbox_' || to_char(day, 'YYYYMMDD'))
         order by day""";

    private final Database database;
    private final Schema schema;

    private StoreInspection(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    /**
     * Returns a view of one schema.
     *
     * @throws dev.tidings.ConfigurationException if the name is not valid
     */
    public static StoreInspection of(DataSource dataSource, String schema) {
        return new StoreInspection(Database.patient(dataSource), new Schema(schema));
    }

    /** Returns the names of all schemas in this database that have an outbox. */
    public static List<String> schemas(DataSource dataSource) {
        return new Database(dataSource).ask(connection -> SqlTexts.strings(connection, SCHEMAS));
    }

    public String schema() {
        return schema.name();
    }

    /** Returns the tables of the migrations, without the inbox's daily partitions. */
    public static List<String> tables() {
        return StoreTables.ALL;
    }

    /** Returns the {@link #tables()} that do not exist. The other methods need all of them. */
    public List<String> missingTables() {
        return database.ask(new TablesCheck(schema)::missing);
    }

    /**
     * Returns the number of the last migration that has run; 0 if there are no tables or the number is unknown. This
     * version needs {@link Migrations#latest()}.
     */
    public int version() {
        var check = new TablesCheck(schema);
        return database.ask(check::latest);
    }

    /**
     * Returns whether the connections go through a pooler such as PgBouncer. Such a pooler may give the session to
     * another client after each transaction.
     */
    public boolean isPooled() {
        return DatabaseOutage.ask(() -> database.borrow(connection -> !Sessions.isSession(connection)));
    }

    public OutboxView outbox() {
        return new PostgresOutboxView(database, schema);
    }

    public DeadLetters deadLetters() {
        return RecordedDeadLetters.of(new PostgresDeadLetters(database, schema));
    }

    /** Returns the messages that Tidings handles again without a person. */
    public Retries retries() {
        return new PostgresRetries(database, schema);
    }

    /** Returns the trouble {@code saga-version-missing} for each version with open sagas that no running instance has. */
    public List<Trouble> missingSagaVersions() {
        return MissingSagaVersions.in(database, schema);
    }

    public Sagas sagas() {
        return new PostgresSagas(database, schema);
    }

    public EventInspection events() {
        return new EventInspection(database, schema);
    }

    public Projections projections() {
        return new PostgresProjections(database, schema);
    }

    public PersonalKeys personalKeys() {
        return new PostgresPersonalKeys(database, schema);
    }

    /** Returns the message types that subscribers have announced. */
    public Announcements announcements() {
        return new PostgresAnnouncements(database, schema);
    }

    /** Counts the messages of a type that wait in the database, by place and version. Reads all of them. */
    public List<StoredVersion> storedVersions(String type) {
        return new PostgresStoredVersions(database, schema).of(type);
    }

    /** Returns the paused subscriptions. */
    public CursorRecords cursors() {
        return new PostgresCursors(database, schema);
    }

    public Pauses pauses() {
        return new PostgresPauses(database, schema);
    }

    /** Returns the history of messages, if services record it. */
    public MessageHistory history() {
        return new PostgresHistory(database, schema);
    }

    /** Returns messages that still wait and have one of these ids, correlation ids or subjects. Reads whole tables. */
    public List<Unfinished> unfinished(Collection<String> ids) {
        return new PostgresUnfinished(database, schema).of(ids);
    }

    /** Returns sagas with one of these correlation ids or business keys. Reads the whole table. */
    public List<SagaView> sagasAbout(Collection<String> ids) {
        return new PostgresSagas(database, schema).about(ids);
    }

    /** Returns the work that should continue by itself, but does not. */
    public Standstill standstill() {
        return new PostgresStandstill(database, schema).now();
    }

    /** Returns the number of instances that relay now. */
    public int relays() {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(RELAYS));
                    var row = statement.executeQuery()) {
                row.next();
                return row.getInt(1);
            }
        });
    }

    /** Returns the lasting queues that services have recorded, and those whose messages the inbox remembers. */
    public Set<String> consumers() {
        var queues = new TreeSet<>(new PostgresServiceRecords(database, schema).lastingQueues());
        queues.addAll(database.ask(connection -> SqlTexts.strings(connection, schema.in(CONSUMERS))));
        return queues;
    }

    /** Returns the queues whose messages were handled in the last week. */
    public Set<String> busyConsumers() {
        return database.ask(connection -> new TreeSet<>(SqlTexts.strings(connection, schema.in(BUSY_CONSUMERS))));
    }

    /** Returns whether a service has ever subscribed with this inbox. */
    public boolean isInboxInUse() {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(IN_USE));
                    var row = statement.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        });
    }

    /** Returns the days without a partition of the inbox, from today (UTC) to {@code ahead} days later. */
    public List<LocalDate> daysMissing(int ahead) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(DAYS_MISSING))) {
                statement.setInt(1, ahead);
                var days = new ArrayList<LocalDate>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) days.add(rows.getObject(1, LocalDate.class));
                }
                return days;
            }
        });
    }
}
