package dev.tidings.torture.bank;

import dev.tidings.torture.ledger.Effect;
import dev.tidings.torture.ledger.Evidence;
import dev.tidings.torture.ledger.Evidence.Waiting;
import dev.tidings.torture.ledger.Hop;
import dev.tidings.torture.ledger.Sent;
import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.world.Databases;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Prepares and reads the tables of producers and consumers with SQL. Thread-safe. */
public final class Accounts {

    /** Accounts are named {@code a0}, {@code a1} and so on. */
    public static final int COUNT = 24;

    private static final long BALANCE = 10_000_000;

    /** Initial sum of all accounts. */
    public static final long MONEY = COUNT * BALANCE;

    /** Number of values in a pulse. */
    public static final int PULSE = 9;

    private static final String MESSAGE = "convert_from(body, 'UTF8')::jsonb -> 'data' ->> ";

    /** Only a committer calls {@code outbox_settle}. Events of the type {@code lost} come from a fault. */
    private static final String COUNT_SENT = """
        create table sent (by_committer boolean not null, messages bigint not null);
        create function count_sent() returns trigger language plpgsql set search_path from current as $$
        begin
            insert into sent
            select current_query() like '%outbox_settle%', count(*) from deleted where type <> 'lost' having count(*) > 0;
            return null;
        end $$;
        create trigger count_sent after delete on outbox referencing old table as deleted execute function count_sent()""";

    private static final String SENT =
            "select sum(messages) filter (where by_committer), sum(messages) filter (where not by_committer) from sent";

    private static final String UNSCREENED = """
        (select from effect group by id
         having bool_or(hop = 'accepted') and not (bool_or(hop = 'screened') and bool_or(hop = 'journaled'))) waiting""";

    private final DatabaseProcess producers;
    private final DatabaseProcess consumers;

    public Accounts(Databases databases) {
        this.producers = databases.producers();
        this.consumers = databases.consumers();
    }

    /** Recreates the tables of both databases. */
    void create(UnaryOperator<String> scriptOfSchema) throws SQLException {
        create(producers, Producer.ROLE, BALANCE, scriptOfSchema);
        create(consumers, Consumer.ROLE, 0, scriptOfSchema);
    }

    private static void create(
            DatabaseProcess database, String schema, long balance, UnaryOperator<String> scriptOfSchema)
            throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute("drop schema if exists " + schema + " cascade");
            statement.execute(scriptOfSchema.apply(schema));
            statement.execute("set search_path to " + schema);
            statement.execute(Books.TABLES);
            statement.execute(COUNT_SENT);
            for (int account = 0; account < COUNT; account++)
                statement.execute("insert into account values ('a" + account + "', " + balance + ")");
        }
    }

    /**
     * Counts rows. A changed count means that something still moves. The counts are effects, outbox and scheduled of
     * the producers, then effects, outbox, unhandled and tries of the consumers. The last two values are the position and the tries of the projection.
     */
    public List<Long> pulse() throws SQLException {
        var pulse = new ArrayList<Long>();
        try (var connection = of(producers, Producer.ROLE)) {
            for (var table : List.of("effect", "outbox", "scheduled")) pulse.add(count(connection, table));
        }
        try (var connection = of(consumers, Consumer.ROLE)) {
            for (var table : List.of("effect", "outbox", "unhandled where state <> 'DISCARDED'", "tried"))
                pulse.add(count(connection, table));
        }
        try (var connection = of(producers, Producer.ROLE)) {
            for (var sum : List.of("sum(position) from event_projection", "sum(times) from tried"))
                each(connection, "select " + sum, row -> pulse.add(row.getLong(1)));
        }
        return pulse;
    }

    /** Returns whether no message waits in a table. */
    public boolean isIdle() throws SQLException {
        var pulse = pulse();
        return pulse.get(1) + pulse.get(2) + pulse.get(4) + pulse.get(5) == 0;
    }

    boolean hasSentAllTransfers() throws SQLException {
        try (var connection = of(producers, Producer.ROLE)) {
            return count(connection, "outbox where type = 'transfer.accepted'") == 0;
        }
    }

    /** Returns the sequence of each account's newest transfer. */
    Map<String, Long> lastSequences() throws SQLException {
        var last = new HashMap<String, Long>();
        try (var connection = of(producers, Producer.ROLE)) {
            each(
                    connection,
                    "select account, max(sequence) from effect where hop = 'accepted' group by 1",
                    row -> last.put(row.getString(1), row.getLong(2)));
        }
        return last;
    }

    private static long count(Connection connection, String table) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("select count(*) from " + table)) {
            row.next();
            return row.getLong(1);
        }
    }

    public Evidence evidence(Map<String, Long> queues) throws SQLException {
        var effects = new ArrayList<Effect>();
        var outbox = new ArrayList<String>();
        var tries = new HashMap<String, Integer>();
        var unhandled = new ArrayList<Waiting>();
        long money;
        try (var connection = of(producers, Producer.ROLE)) {
            readEffects(connection, effects);
            readOutbox(connection, outbox);
            money = money(connection);
            readTries(connection, tries);
            unhandled.addAll(unhandled(connection));
        }
        try (var connection = of(consumers, Consumer.ROLE)) {
            readEffects(connection, effects);
            readOutbox(connection, outbox);
            money += money(connection);
            readTries(connection, tries);
            unhandled.addAll(unhandled(connection));
            return new Evidence(effects, money, tries, new Evidence.Remains(outbox, unhandled, queues));
        }
    }

    public Sent sent() throws SQLException {
        var sides = new ArrayList<Sent>();
        onBothSides(SENT, row -> sides.add(new Sent(row.getLong(1), row.getLong(2))));
        return new Sent(
                sides.stream().mapToLong(Sent::byCommitter).sum(),
                sides.stream().mapToLong(Sent::byRelay).sum());
    }

    /** Returns the ids of the messages that producers are sending from memory. */
    public Set<String> reservedByProducers() throws SQLException {
        var ids = new HashSet<String>();
        try (var connection = of(producers, Producer.ROLE)) {
            each(
                    connection,
                    "select message_id from outbox where reserved_until > now()",
                    row -> ids.add(row.getString(1)));
        }
        return ids;
    }

    /** Returns whether the producers' own subscriptions have handled each accepted transfer. */
    public boolean isAllScreened() throws SQLException {
        try (var connection = of(producers, Producer.ROLE)) {
            return count(connection, UNSCREENED) == 0;
        }
    }

    private void onBothSides(String sql, Row reader) throws SQLException {
        try (var ofProducers = of(producers, Producer.ROLE);
                var ofConsumers = of(consumers, Consumer.ROLE)) {
            each(ofProducers, sql, reader);
            each(ofConsumers, sql, reader);
        }
    }

    private static void readEffects(Connection connection, List<Effect> effects) throws SQLException {
        each(
                connection,
                "select hop, id, account, sequence, version, amount, at from effect order by n",
                row -> effects.add(new Effect(
                        Hop.of(row.getString(1)),
                        row.getString(2),
                        row.getString(3),
                        row.getLong(4),
                        row.getLong(5),
                        row.getLong(6),
                        row.getTimestamp(7).toInstant())));
    }

    private static void readOutbox(Connection connection, List<String> outbox) throws SQLException {
        each(
                connection,
                "select type || ' ' || message_id || ' of ' || coalesce(subject, 'nobody')"
                        + " || ' ' || coalesce(reason, '') from outbox"
                        + " union all select 'scheduled ' || message_id from scheduled",
                row -> outbox.add(row.getString(1)));
    }

    private static void readTries(Connection connection, Map<String, Integer> tries) throws SQLException {
        each(connection, "select id, times from tried", row -> tries.put(row.getString(1), row.getInt(2)));
    }

    private static long money(Connection connection) throws SQLException {
        var sum = new ArrayList<Long>();
        each(connection, "select sum(balance)::bigint from account", row -> sum.add(row.getLong(1)));
        return sum.getFirst();
    }

    private static List<Waiting> unhandled(Connection connection) throws SQLException {
        var waiting = new ArrayList<Waiting>();
        each(
                connection,
                "select queue, state, " + MESSAGE + "'id', coalesce(reason, '') from unhandled",
                row -> waiting.add(
                        new Waiting(row.getString(1), row.getString(2), row.getString(3), row.getString(4))));
        return waiting;
    }

    /** Returns transfer and trouble of each dead letter, by its id in the store. */
    Map<Long, List<String>> deadLetters() throws SQLException {
        var dead = new HashMap<Long, List<String>>();
        try (var connection = of(consumers, Consumer.ROLE)) {
            each(
                    connection,
                    "select id, " + MESSAGE + "'id', " + MESSAGE + "'trouble' from unhandled where state = 'DEAD'"
                            + " and type = 'transfer.accepted' order by id limit 200",
                    row -> dead.put(row.getLong(1), List.of(row.getString(2), row.getString(3))));
        }
        return dead;
    }

    void mend(String transfer) throws SQLException {
        mend(consumers, Consumer.ROLE, transfer);
    }

    void mendObstacle(String obstacle) throws SQLException {
        mend(producers, Producer.ROLE, obstacle);
    }

    private static void mend(DatabaseProcess database, String schema, String id) throws SQLException {
        try (var connection = of(database, schema);
                var mend = connection.prepareStatement("insert into mended values (?) on conflict do nothing")) {
            mend.setString(1, id);
            mend.executeUpdate();
        }
    }

    private interface Row {
        void read(ResultSet row) throws SQLException;
    }

    private static void each(Connection connection, String sql, Row reader) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            while (rows.next()) reader.read(rows);
        }
    }

    private static Connection of(DatabaseProcess database, String schema) throws SQLException {
        var connection = database.connect();
        connection.setSchema(schema);
        return connection;
    }
}
