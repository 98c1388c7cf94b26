package dev.tidings.internal.publish;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.transaction.ForwardingConnection;
import dev.tidings.spi.DatabaseOutage.Query;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A connection that reports its savepoints and settings to the owner of its transaction. Not thread-safe. */
public abstract class TrackedConnection extends ForwardingConnection {

    /** Applies only at the start of the SQL or after another match, so never inside a literal. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?is)(?:\\s|/\\*.*?\\*/|--[^\\n]*)*+(?:(?<set>savepoint)|(?<release>release)|rollback(?:\\s+\\w+)?\\s+to)"
                    + "\\s+(?:savepoint\\s+)?(?:\"(?<quoted>[^\"]+)\"|(?<name>[^\\s;]+))\\s*;?");

    /** Returns null if no messages depend on this connection. */
    protected abstract @Nullable OwnedTransaction owner();

    @Override
    public Savepoint setSavepoint() throws SQLException {
        return requireNonNull(set(null, () -> target().setSavepoint()));
    }

    @Override
    public Savepoint setSavepoint(String name) throws SQLException {
        return requireNonNull(set(name, () -> target().setSavepoint(name)));
    }

    private @Nullable Savepoint set(@Nullable String name, Query<@Nullable Savepoint> set) throws SQLException {
        var owner = owner();
        return owner == null ? set.run() : owner.setSavepoint(name, set);
    }

    @Override
    public void rollback(Savepoint savepoint) throws SQLException {
        target().rollback(savepoint);
        var owner = owner();
        if (owner != null) owner.rolledBackTo(savepoint);
    }

    @Override
    public void releaseSavepoint(Savepoint savepoint) throws SQLException {
        target().releaseSavepoint(savepoint);
        var owner = owner();
        if (owner != null) owner.released(savepoint);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    protected <S extends Statement> S statement(Class<S> type, @Nullable String sql, Query<S> create)
            throws SQLException {
        var statement = create.run();
        if (sql != null && !COMMAND.matcher(sql).lookingAt() && !isSetting(sql)) return statement;
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    if (method.getName().equals("equals")) return self == arguments[0];
                    var text = arguments != null && arguments[0] instanceof String given ? given : sql;
                    var releases =
                            text != null && method.getName().startsWith("execute") ? report(text) : List.<String>of();
                    try {
                        var result = method.invoke(statement, arguments);
                        for (var name : releases) requireNonNull(owner()).released(name);
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                }));
    }

    private static boolean isSetting(String sql) {
        return sql.stripLeading().regionMatches(true, 0, "set ", 0, 4)
                || sql.contains("set_config")
                || sql.contains("SET_CONFIG");
    }

    /** Returns the savepoints to release. They stay if the SQL fails, and the application may then roll back to them. */
    private List<String> report(String sql) throws SQLException {

        var releases = new ArrayList<String>();
        var command = COMMAND.matcher(sql);
        var owner = command.lookingAt() || isSetting(sql) ? owner() : null;
        if (owner == null) return releases;
        if (isSetting(sql)) owner.changedSettings();
        while (command.lookingAt()) {
            releases.forEach(owner::released);
            releases.clear();
            var quoted = command.group("quoted");
            var name = quoted != null ? quoted : command.group("name").toLowerCase(Locale.ROOT);
            if (command.group("set") != null) owner.setSavepoint(name, () -> null);
            else if (command.group("release") != null) releases.add(name);
            else owner.rolledBackTo(name);
            command.region(command.end(), sql.length());
        }
        return releases;
    }
}
