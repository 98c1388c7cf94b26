package dev.tidings.e2e.stored;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Statements on one database, each on a new connection. */
record Sql(DataSource dataSource) {

    static Sql at(String jdbcUrl) {
        var dataSource = new PGSimpleDataSource();
        dataSource.setUrl(jdbcUrl);
        return new Sql(dataSource);
    }

    void run(String script) throws SQLException {
        try (var connection = dataSource.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(script);
        }
    }

    /** Returns the first column. */
    List<String> texts(String query) throws SQLException {
        try (var connection = dataSource.getConnection();
                var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            var texts = new ArrayList<String>();
            while (rows.next()) texts.add(rows.getString(1));
            return texts;
        }
    }

    long count(String from) throws SQLException {
        return Long.parseLong(texts("select count(*) from " + from).getFirst());
    }
}
