package dev.tidings.postgres.internal.jdbc;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Sends planner hints with a query, in the same round trip. They last until the transaction ends. */
public final class IndexedQuery {

    private static final String HINTS = """
        select set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
               set_config('enable_sort', 'off', true), set_config('jit', 'off', true);
        """;

    private IndexedQuery() {}

    public static String of(String query) {
        return HINTS + query;
    }

    public static ResultSet rows(PreparedStatement statement) throws SQLException {
        statement.execute();
        statement.getMoreResults();
        return statement.getResultSet();
    }
}
