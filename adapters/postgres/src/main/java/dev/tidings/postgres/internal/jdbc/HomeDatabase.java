package dev.tidings.postgres.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;

/**
 * The database in which the relay and the other loops work. A routing {@code DataSource} or a joined connection may lead
 * to another one, where nobody would find Tidings' rows. Thread-safe.
 */
public final class HomeDatabase {

    private static final String IDENTITY = KnownServers.in("select {server}, current_database()");

    private static final Pattern SERVER_AND_NAME = Pattern.compile("^jdbc:[\\w:-]+//([^/?@;]*/[^?@;&=]*)(\\?|$)");

    private final Database database;
    private final Set<Address> known = ConcurrentHashMap.newKeySet();
    private volatile boolean isWatching;

    /** A pooler may choose the database by the user. The URL may hold a password. */
    private record Address(String url, String user) {}

    private record Identity(Address address, long server, String name) {}

    HomeDatabase(Database database) {
        this.database = database;
    }

    /** Turns the checks on. A store that runs no service has no relay. */
    public void watch() {
        isWatching = true;
    }

    /** Returns server and name without credentials, if they are known. */
    public Optional<String> address() {
        return known.stream()
                .flatMap(each ->
                        SERVER_AND_NAME.matcher(String.valueOf(each.url())).results())
                .map(found -> found.group(1))
                .min(String::compareTo);
    }

    /** Spares the first comparison. If this is wrong, the first statement of a loop corrects it. */
    public void assumeAt(Connection connection) throws SQLException {
        if (known.isEmpty()) known.add(addressOf(connection));
    }

    /** @throws IllegalStateException if the transaction can write to another database */
    void require(Connection transaction) throws SQLException {
        if (!isKnown(transaction)) compare(identify(transaction));
    }

    /** Takes a connection to this database. Holds none during a comparison, which needs one from the same pool. */
    Connection connect() throws SQLException {
        var connection = database.connect();
        boolean isKept = false;
        Identity other;
        try {
            isKept = isKnown(connection);
            if (isKept) return connection;
            other = identify(connection);
        } finally {
            if (!isKept) connection.close();
        }
        compare(other);
        return database.connect();
    }

    private boolean isKnown(Connection connection) throws SQLException {
        return !isWatching || known.contains(addressOf(connection)) || connection.isReadOnly();
    }

    private void compare(Identity other) throws SQLException {
        var home = identifyHome();
        if (!known.contains(home.address())) known.clear();
        known.add(home.address());
        if (other.server() != home.server() && !other.address().equals(home.address()))
            throw new IllegalStateException("This connection leads to another database (" + other.name()
                    + ") than that of Tidings' relay (" + home.name() + "), so its messages would never leave."
                    + " Instead of a routing DataSource, give each database its own instance of Tidings.");
        known.add(other.address());
    }

    /** Asks on a thread that has no tenant, as the relay's has none. The pool and the statement have timeouts. */
    private Identity identifyHome() throws SQLException {
        var question = new FutureTask<>(() -> {
            try (var connection = database.connect()) {
                return identify(connection);
            }
        });
        Thread.ofPlatform()
                .name("tidings-home")
                .daemon()
                .inheritInheritableThreadLocals(false)
                .start(question);
        try {
            return question.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for the relay's database", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SQLException failure) throw failure;
            throw new IllegalStateException("The relay has no database: " + e.getCause(), e);
        }
    }

    private Identity identify(Connection connection) throws SQLException {
        return database.timeouts().around(HomeDatabase.class, BoundedCalls.QUICK, connection, open -> {
            try (var statement = open.prepareStatement(IDENTITY);
                    var row = statement.executeQuery()) {
                row.next();
                return new Identity(addressOf(open), row.getLong(1), row.getString(2));
            }
        });
    }

    /** Needs no round trip. */
    private static Address addressOf(Connection connection) throws SQLException {
        var about = (Sessions.of(connection) instanceof Connection session ? session : connection).getMetaData();
        return new Address(about.getURL(), about.getUserName());
    }
}
