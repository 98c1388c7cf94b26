package dev.tidings.spring.internal.store;

import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcUtils;

/** The statements of {@code spring.flyway.init-sqls}, which often choose the role that owns new tables. */
record InitSql(String script) {

    /** Selects existing tables that the login can reach. The role of the statements may have no rights on them. */
    private static final String TABLES_OF_LOGIN = """
        select from pg_class c join pg_namespace n on n.oid = c.relnamespace
         where n.nspname = ? and c.relname = 'outbox' and has_schema_privilege(n.oid, 'usage')
           and (pg_has_role(c.relowner, 'usage') or not pg_has_role(c.relowner, 'member'))""";

    /** Joins the lines as Spring Boot does. */
    static InitSql of(Environment environment) {
        var lines = Binder.get(environment).bind("spring.flyway.init-sqls", Bindable.listOf(String.class));
        return new InitSql(String.join("\n", lines.orElseGet(List::of)));
    }

    /**
     * Runs a migration in a session that begins with the statements. Existing tables keep their owner, so they need
     * this only if the login does not inherit that owner's rights.
     */
    void around(DataSource login, String schema, Consumer<DataSource> migration) {
        if (script.isBlank() || DatabaseOutage.ask(() -> hasTables(login, schema))) migration.accept(login);
        else DatabaseOutage.ask(() -> inOwnSession(login, migration));
    }

    private static boolean hasTables(DataSource login, String schema) throws SQLException {
        try (var connection = login.getConnection();
                var statement = connection.prepareStatement(TABLES_OF_LOGIN)) {
            statement.setString(1, schema);
            try (var rows = statement.executeQuery()) {
                return rows.next();
            }
        }
    }

    private boolean inOwnSession(DataSource login, Consumer<DataSource> migration) throws SQLException {
        var connection = login.getConnection();
        try (var statement = connection.createStatement()) {
            connection.setAutoCommit(true);
            statement.execute(script);
            migration.accept(new SingleConnectionDataSource(connection, true));
            return true;
        } finally {
            discard(connection);
        }
    }

    /** A pool must not give the changed session to the application. */
    private static void discard(Connection connection) throws SQLException {
        try {
            connection.abort(Runnable::run);
        } finally {
            JdbcUtils.closeConnection(connection);
        }
    }
}
