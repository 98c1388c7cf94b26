package dev.tidings.torture.bank;

import dev.tidings.torture.ledger.Hop;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The application's writes at each hop. No unique key prevents repeated effects, so that the judge can find them. */
public final class Books {

    /** Tables of the application, in the schema of the search path. */
    public static final String TABLES = """
        create table account (id text primary key, balance bigint not null);
        create table line (hop text not null, account text not null, version bigint not null, primary key (hop, account));
        create table effect (
            n        bigint generated always as identity primary key,
            hop      text        not null,
            id       text        not null,
            account  text        not null,
            sequence bigint      not null,
            version  bigint      not null,
            amount   bigint      not null,
            at       timestamptz not null default clock_timestamp());
        create table tried (id text primary key, times int not null);
        create table mended (id text primary key);""";

    private Books() {}

    /** Returns the next version of an account at a hop, and locks it until the transaction ends. */
    static long nextVersion(Connection connection, Hop hop, String account) throws SQLException {
        try (var next = connection.prepareStatement("insert into line as l values (?, ?, 1) on conflict (hop, account)"
                + " do update set version = l.version + 1 returning version")) {
            next.setString(1, hop.word());
            next.setString(2, account);
            try (var row = next.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        }
    }

    /**
     * Adds an amount to an account; a negative amount takes money.
     *
     * @return false if the balance would become negative
     */
    static boolean move(Connection connection, String account, long amount) throws SQLException {
        try (var move = connection.prepareStatement(
                "update account set balance = balance + ? where id = ? and balance + ? >= 0")) {
            move.setLong(1, amount);
            move.setString(2, account);
            move.setLong(3, amount);
            return move.executeUpdate() == 1;
        }
    }

    static void effect(Connection connection, Hop hop, Entry entry, long version) throws SQLException {
        try (var effect = connection.prepareStatement(
                "insert into effect (hop, id, account, sequence, version, amount) values (?, ?, ?, ?, ?, ?)")) {
            effect.setString(1, hop.word());
            effect.setString(2, entry.id());
            effect.setString(3, entry.account());
            effect.setLong(4, entry.sequence());
            effect.setLong(5, version);
            effect.setLong(6, entry.amount());
            effect.executeUpdate();
        }
    }

    /** Counts the attempts in a separate transaction, so that a rollback of the handler does not undo the count. */
    static int tries(DataSource pool, String id) throws SQLException {
        try (var connection = pool.getConnection();
                var count = connection.prepareStatement("insert into tried as t values (?, 1) on conflict (id)"
                        + " do update set times = t.times + 1 returning times")) {
            count.setString(1, id);
            try (var row = count.executeQuery()) {
                row.next();
                return row.getInt(1);
            }
        }
    }

    static boolean isMended(Connection connection, String id) throws SQLException {
        try (var look = connection.prepareStatement("select from mended where id = ?")) {
            look.setString(1, id);
            try (var row = look.executeQuery()) {
                return row.next();
            }
        }
    }

    /** Slows the handler down if a defect is planted, so that every fault interrupts work. */
    static void dawdle(Connection connection) throws SQLException {
        if (!WorkerSettings.hasBug()) return;
        try (var wait = connection.prepareStatement("select pg_sleep(0.02)")) {
            wait.execute();
        }
    }

    /** The data of a transfer that each hop has. */
    record Entry(String id, String account, long sequence, long amount) {}
}
