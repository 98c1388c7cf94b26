package dev.tidings.internal.transaction;

import dev.tidings.spi.DatabaseOutage.Query;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Wrapper;
import org.jspecify.annotations.Nullable;

/** A connection that reports its savepoints, rollbacks and settings to the owner of its transaction. Not thread-safe. */
public abstract class TrackedConnection extends ForwardingConnection {

    /** Returns null if no messages depend on this connection. */
    protected abstract @Nullable OwnedTransaction owner();

    /** Returns the only possible result of {@link #owner()} besides null. Cheap enough for each statement. */
    protected @Nullable OwnedTransaction likelyOwner() {
        return owner();
    }

    /** Returns null if the owner needs no report from this connection now. */
    private @Nullable OwnedTransaction listeningOwner() {
        var likely = likelyOwner();
        return likely != null && likely.isListening() ? owner() : null;
    }

    /** @param sql null if it is unknown */
    protected void beforeUse(@Nullable String sql) {
        var owner = likelyOwner();
        if (owner != null) owner.beforeStatement(sql);
    }

    @Override
    public Savepoint setSavepoint() throws SQLException {
        return set(null, () -> target().setSavepoint());
    }

    @Override
    public Savepoint setSavepoint(String name) throws SQLException {
        return set(name, () -> target().setSavepoint(name));
    }

    private Savepoint set(@Nullable String name, Query<Savepoint> set) throws SQLException {
        beforeUse(null);
        var owner = listeningOwner();
        return owner == null ? set.run() : owner.watch().setSavepoint(target(), name, set);
    }

    @Override
    public void rollback() throws SQLException {
        var owner = listeningOwner();
        target().rollback();
        if (owner != null) owner.rolledBackTo(0, false);
    }

    @Override
    public void rollback(Savepoint savepoint) throws SQLException {
        var owner = listeningOwner();
        if (owner == null) target().rollback(savepoint);
        else owner.watch().rollBack(target(), savepoint);
    }

    @Override
    public void releaseSavepoint(Savepoint savepoint) throws SQLException {
        target().releaseSavepoint(savepoint);
        var owner = listeningOwner();
        if (owner != null) owner.watch().released(savepoint);
    }

    @Override
    protected <S extends Statement> S statement(Class<S> type, @Nullable String sql, Query<S> create)
            throws SQLException {
        return likelyOwner() == null ? create.run() : TrackedObject.of(type, create.run(), sql, this);
    }

    @Override
    public DatabaseMetaData getMetaData() throws SQLException {
        var about = target().getMetaData();
        return likelyOwner() == null ? about : TrackedObject.of(DatabaseMetaData.class, about, null, this);
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        T inner = target().unwrap(type);
        unwraps(type);
        return inner;
    }

    /** Reports that the application gets an object of the driver. Only those of JDBC's types lead to a rollback. */
    protected final void unwraps(Class<?> type) {
        beforeUse(null);
        var owner = Wrapper.class.isAssignableFrom(type) ? listeningOwner() : null;
        if (owner != null) owner.watch().expose(target());
    }

    final @Nullable Object execute(@Nullable String sql, Query<@Nullable Object> execution) throws SQLException {
        beforeUse(sql);
        if (sql == null) return execution.run();
        var commands = TransactionCommands.in(sql);
        var owner = commands != null || isSetting(sql) ? listeningOwner() : null;
        if (owner == null) return execution.run();
        if (isSetting(sql)) owner.changedSettings();
        return commands == null ? execution.run() : owner.watch().execute(target(), commands, execution);
    }

    final void changedRows() {
        var owner = likelyOwner();
        if (owner != null) owner.changedSomething();
    }

    private static boolean isSetting(String sql) {
        return TransactionCommands.begins(sql, "set ") || sql.contains("set_config") || sql.contains("SET_CONFIG");
    }
}
