package dev.tidings.embedded;

import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Properties;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The JDBC driver for the store of one broker. It ignores {@link DriverManager#getLoginTimeout()}.
 *
 * <p>That timeout belongs to the whole JVM, and each pool of HikariCP sets it to its own, which may be one second. Qpid
 * logs in to Derby for each transaction, and its first login creates or recovers the store. A login that times out
 * stops the broker.
 */
final class DerbyLogins implements Driver, AutoCloseable {

    private static final String PROTOCOL = "jdbc:derby:";
    private static final String DERBY = "org.apache.derby.iapi.jdbc.AutoloadedDriver";
    private static final int NO_TIMEOUT = 0;

    private final String prefix;

    private DerbyLogins(Path store) {
        this.prefix = PROTOCOL + store;
    }

    /** Serves the databases in this directory until it is closed. */
    static synchronized DerbyLogins of(Path store) throws SQLException {
        var logins = new DerbyLogins(store);
        var derby = DriverManager.drivers()
                .filter(driver -> driver.getClass().getName().equals(DERBY))
                .toList();
        DriverManager.registerDriver(logins);
        // DriverManager asks the drivers in the order of their registration.
        for (var driver : derby) {
            DriverManager.deregisterDriver(driver);
            DriverManager.registerDriver(driver);
        }
        return logins;
    }

    @Override
    public @Nullable Connection connect(String url, Properties info) throws SQLException {
        if (!acceptsURL(url)) return null;
        try {
            var engine = Class.forName(DERBY).getMethod("getDriverModule").invoke(null);
            var connect = engine.getClass().getMethod("connect", String.class, Properties.class, int.class);
            return (Connection) connect.invoke(engine, url, info, NO_TIMEOUT);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof SQLException refusal ? refusal : new SQLException(e.getCause());
        } catch (ReflectiveOperationException anotherDerby) {
            return null; // DriverManager then asks Derby's own driver
        }
    }

    @Override
    public boolean acceptsURL(String url) {
        // A shutdown answers with an exception, after which DriverManager would repeat it with the next driver.
        return url.startsWith(prefix) && !url.contains(";shutdown=true");
    }

    @Override
    public void close() {
        try {
            DriverManager.deregisterDriver(this);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) {
        return new DriverPropertyInfo[0];
    }

    @Override
    public int getMajorVersion() {
        return 1;
    }

    @Override
    public int getMinorVersion() {
        return 0;
    }

    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException();
    }
}
