package dev.tidings.console;

import dev.tidings.embedded.EmbeddedDatabase;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A database of one test. */
public record TestDatabase(EmbeddedDatabase server, String name) {

    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + server.port() + "/" + name;
    }

    public DataSource dataSource() {
        var source = new PGSimpleDataSource();
        source.setUrl(url());
        source.setUser(server.user());
        source.setPassword(server.password());
        return source;
    }

    /** Runs a script, or one statement with arguments. */
    public void execute(String sql, Object... arguments) {
        try (var connection = dataSource().getConnection()) {
            if (arguments.length == 0) {
                try (var statement = connection.createStatement()) {
                    statement.execute(sql);
                }
                return;
            }
            try (var statement = connection.prepareStatement(sql)) {
                for (int i = 0; i < arguments.length; i++) statement.setObject(i + 1, arguments[i]);
                statement.execute();
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the first column of a query as text. */
    public List<String> strings(String query) {
        try (var connection = dataSource().getConnection();
                var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            var all = new ArrayList<String>();
            while (rows.next()) all.add(rows.getString(1));
            return all;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    public long count(String query) {
        return Long.parseLong(strings(query).getFirst());
    }

    /** Ends all sessions, and refuses new ones. */
    public void stop() {
        admin().execute("alter database " + name + " allow_connections false");
        admin().execute("select pg_terminate_backend(pid, 60000) from pg_stat_activity where datname = ?", name);
    }

    public void resume() {
        admin().execute("alter database " + name + " allow_connections true");
    }

    private TestDatabase admin() {
        return new TestDatabase(server, "postgres");
    }
}
