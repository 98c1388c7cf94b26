package dev.tidings.operations.access;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.time.Duration;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/** The access of one command to the database: address, credentials and a session. */
public final class DatabaseAccess implements AutoCloseable {

    private static final int CONNECT_SECONDS = 5;
    private static final int ANSWER_SECONDS = 60;

    /**
     * Switched off, because the driver logs invalid addresses with their passwords. This reference keeps the level: an
     * unused logger would lose it.
     */
    private static final Logger DRIVER = Logger.getLogger("org.postgresql");

    static {
        DRIVER.setLevel(Level.OFF);
    }

    private final KeptSession source;

    private DatabaseAccess(KeptSession source) {
        this.source = source;
    }

    /** @param environment must contain a database URL */
    public static DatabaseAccess of(EnvironmentVariables environment) throws UnreachableException {
        var url = requireNonNull(environment.databaseUrl(), EnvironmentVariables.DATABASE_URL);
        // The driver would take them for a part of the host name.
        if (url.split("\\?", 2)[0].contains("@"))
            throw unusable("contains a user", "Use TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD instead.");
        // The driver would take it for a part of the database's name, which errors show.
        if (url.split("\\?", 2)[0].matches("(?is).*password=.*"))
            throw unusable("has a password before its ?", "Use TIDINGS_DATABASE_PASSWORD instead.");
        var source = new KeptSession();
        try {
            source.setUrl(url);
        } catch (IllegalArgumentException e) { // its message contains the URL, perhaps with a password
            throw unusable("cannot be read", "Set it to jdbc:postgresql://host:5432/database.");
        }
        if (environment.databaseUser() != null) source.setUser(environment.databaseUser());
        if (environment.databasePassword() != null) source.setPassword(environment.databasePassword());
        source.setConnectTimeout(CONNECT_SECONDS);
        source.setLoginTimeout(2 * CONNECT_SECONDS);
        source.setSocketTimeout(ANSWER_SECONDS);
        source.setApplicationName("tidings");
        return new DatabaseAccess(source);
    }

    /** Returns a source of connections, after a test connection. */
    public DataSource reachable() throws UnreachableException {
        try (var connection = source.getConnection()) {
            if (!connection.isClosed()) return source;
            throw new SQLException("the connection closed at once", "08006");
        } catch (SQLException e) {
            throw new UnreachableException(address(), DatabaseReason.of(e), DatabaseReason.remedy(e));
        }
    }

    /** Returns a source of connections that waits this long for each answer. It does not connect yet. */
    public DataSource answeringWithin(Duration patience) {
        source.setSocketTimeout(Math.toIntExact(Math.max(1, patience.toSeconds())));
        return source;
    }

    /** Returns hosts, ports and database, without credentials and parameters. */
    public String address() {
        var names = source.getServerNames();
        var ports = source.getPortNumbers();
        var servers = IntStream.range(0, names.length)
                .mapToObj(i -> names[i] + (ports[i] == 0 ? "" : ":" + ports[i]))
                .collect(Collectors.joining(","));
        return servers + "/" + source.getDatabaseName();
    }

    @Override
    public void close() {
        source.close();
    }

    private static UnreachableException unusable(String reason, String remedy) {
        return new UnreachableException("TIDINGS_DATABASE_URL", reason, remedy);
    }
}
