package dev.tidings.internal.publish;

import dev.tidings.spi.WorkThread;
import java.sql.Array;
import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.NClob;
import java.sql.PreparedStatement;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.SQLWarning;
import java.sql.SQLXML;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Struct;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The connection that the work of a transaction gets. It refuses to end the transaction and to change how it runs. Not
 * a reflective proxy, because each handled message needs one.
 *
 * <p>It unwraps to the driver's connection, for COPY and the like. A commit there, or by SQL, is not prevented.
 */
final class WorkConnection implements Connection {

    /** The SQL state of an invalid transaction termination: not an outage, so no retry. */
    private static final String INVALID_TERMINATION = "2D000";

    private final Connection connection;
    private final WorkThread work;
    private boolean rollbackAsked;

    WorkConnection(Connection connection, WorkThread work) {
        this.connection = connection;
        this.work = work;
    }

    /** Refuses the commit after a call of rollback(). The work may have continued as if the rollback had happened. */
    void requireCommittable() {
        if (rollbackAsked)
            throw new IllegalStateException(
                    "rollback() was called on the transaction's connection, but the work continued."
                            + " Nothing was committed. To roll back, throw an exception from the work.");
    }

    /** Returns the connection of the transaction, without the guard. */
    Connection inner() {
        return open();
    }

    private Connection open() {
        work.requireUnderWay();
        return connection;
    }

    private SQLException refused(String call, String instead) {
        work.requireUnderWay();
        return new SQLNonTransientException(
                call + " is refused: this connection belongs to a transaction that Tidings ends. " + instead,
                INVALID_TERMINATION);
    }

    @Override
    public void commit() throws SQLException {
        throw refused("commit()", "It commits when the work returns; leave the call out.");
    }

    @Override
    public void rollback() throws SQLException {
        var refused = refused("rollback()", "It rolls back when the work throws: throw an exception instead.");
        rollbackAsked = true;
        throw refused;
    }

    @Override
    public void close() throws SQLException {
        throw refused(
                "close()", "It goes back to its pool after the work; leave the call out, or the try (…) around it.");
    }

    @Override
    public void abort(Executor executor) throws SQLException {
        throw refused("abort()", "To give up, throw an exception from the work.");
    }

    /** Refuses to switch auto-commit on, because that would commit. */
    @Override
    public void setAutoCommit(boolean autoCommit) throws SQLException {
        if (autoCommit) throw refused("setAutoCommit(true)", "It would commit; leave the call out.");
        work.requireUnderWay();
    }

    @Override
    public void setReadOnly(boolean readOnly) throws SQLException {
        if (readOnly) throw refused("setReadOnly(true)", "The inbox and the outbox are written in this transaction.");
        work.requireUnderWay();
    }

    @Override
    public void setTransactionIsolation(int level) throws SQLException {
        throw refused("setTransactionIsolation()", "Its isolation is set when it begins.");
    }

    @Override
    public boolean isClosed() throws SQLException {
        return work.hasEnded() || connection.isClosed();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return type.isInstance(this) ? type.cast(this) : open().unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return type.isInstance(this) || open().isWrapperFor(type);
    }

    @Override
    public void setClientInfo(String name, @Nullable String value) throws SQLClientInfoException {
        open().setClientInfo(name, value);
    }

    @Override
    public void setClientInfo(Properties properties) throws SQLClientInfoException {
        open().setClientInfo(properties);
    }

    @Override
    public String toString() {
        return "a transaction's " + connection;
    }

    @Override
    public Statement createStatement() throws SQLException {
        return open().createStatement();
    }

    @Override
    public Statement createStatement(int type, int concurrency) throws SQLException {
        return open().createStatement(type, concurrency);
    }

    @Override
    public Statement createStatement(int type, int concurrency, int holdability) throws SQLException {
        return open().createStatement(type, concurrency, holdability);
    }

    @Override
    public PreparedStatement prepareStatement(String sql) throws SQLException {
        return open().prepareStatement(sql);
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int type, int concurrency) throws SQLException {
        return open().prepareStatement(sql, type, concurrency);
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int type, int concurrency, int holdability)
            throws SQLException {
        return open().prepareStatement(sql, type, concurrency, holdability);
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int generatedKeys) throws SQLException {
        return open().prepareStatement(sql, generatedKeys);
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int[] generatedColumns) throws SQLException {
        return open().prepareStatement(sql, generatedColumns);
    }

    @Override
    public PreparedStatement prepareStatement(String sql, String[] generatedColumns) throws SQLException {
        return open().prepareStatement(sql, generatedColumns);
    }

    @Override
    public CallableStatement prepareCall(String sql) throws SQLException {
        return open().prepareCall(sql);
    }

    @Override
    public CallableStatement prepareCall(String sql, int type, int concurrency) throws SQLException {
        return open().prepareCall(sql, type, concurrency);
    }

    @Override
    public CallableStatement prepareCall(String sql, int type, int concurrency, int holdability) throws SQLException {
        return open().prepareCall(sql, type, concurrency, holdability);
    }

    @Override
    public String nativeSQL(String sql) throws SQLException {
        return open().nativeSQL(sql);
    }

    @Override
    public boolean getAutoCommit() throws SQLException {
        return open().getAutoCommit();
    }

    @Override
    public DatabaseMetaData getMetaData() throws SQLException {
        return open().getMetaData();
    }

    @Override
    public boolean isReadOnly() throws SQLException {
        return open().isReadOnly();
    }

    @Override
    public void setCatalog(String catalog) throws SQLException {
        open().setCatalog(catalog);
    }

    @Override
    public String getCatalog() throws SQLException {
        return open().getCatalog();
    }

    @Override
    public int getTransactionIsolation() throws SQLException {
        return open().getTransactionIsolation();
    }

    @Override
    public @Nullable SQLWarning getWarnings() throws SQLException {
        return open().getWarnings();
    }

    @Override
    public void clearWarnings() throws SQLException {
        open().clearWarnings();
    }

    @Override
    public Map<String, Class<?>> getTypeMap() throws SQLException {
        return open().getTypeMap();
    }

    @Override
    public void setTypeMap(Map<String, Class<?>> map) throws SQLException {
        open().setTypeMap(map);
    }

    @Override
    public void setHoldability(int holdability) throws SQLException {
        open().setHoldability(holdability);
    }

    @Override
    public int getHoldability() throws SQLException {
        return open().getHoldability();
    }

    @Override
    public Savepoint setSavepoint() throws SQLException {
        return open().setSavepoint();
    }

    @Override
    public Savepoint setSavepoint(String name) throws SQLException {
        return open().setSavepoint(name);
    }

    @Override
    public void rollback(Savepoint savepoint) throws SQLException {
        open().rollback(savepoint);
    }

    @Override
    public void releaseSavepoint(Savepoint savepoint) throws SQLException {
        open().releaseSavepoint(savepoint);
    }

    @Override
    public Clob createClob() throws SQLException {
        return open().createClob();
    }

    @Override
    public Blob createBlob() throws SQLException {
        return open().createBlob();
    }

    @Override
    public NClob createNClob() throws SQLException {
        return open().createNClob();
    }

    @Override
    public SQLXML createSQLXML() throws SQLException {
        return open().createSQLXML();
    }

    @Override
    public boolean isValid(int seconds) throws SQLException {
        return open().isValid(seconds);
    }

    @Override
    public String getClientInfo(String name) throws SQLException {
        return open().getClientInfo(name);
    }

    @Override
    public Properties getClientInfo() throws SQLException {
        return open().getClientInfo();
    }

    @Override
    public Array createArrayOf(String type, Object[] elements) throws SQLException {
        return open().createArrayOf(type, elements);
    }

    @Override
    public Struct createStruct(String type, Object[] attributes) throws SQLException {
        return open().createStruct(type, attributes);
    }

    @Override
    public void setSchema(String schema) throws SQLException {
        open().setSchema(schema);
    }

    @Override
    public String getSchema() throws SQLException {
        return open().getSchema();
    }

    @Override
    public void setNetworkTimeout(Executor executor, int millis) throws SQLException {
        open().setNetworkTimeout(executor, millis);
    }

    @Override
    public int getNetworkTimeout() throws SQLException {
        return open().getNetworkTimeout();
    }
}
