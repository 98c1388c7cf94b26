package dev.tidings.postgres.internal.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A change of many rows in small transactions. Other transactions wait for one step at most. */
public final class InSteps {

    private static final int ROWS = 1_000;

    private InSteps() {}

    public static String sql(Schema schema, String sql) {
        return schema.in(sql).replace("{limit}", String.valueOf(ROWS));
    }

    /** A statement that changes the first rows after an id, and returns their ids. */
    public interface Step {
        PreparedStatement after(Connection connection, long id) throws SQLException;
    }

    /** Returns the number of changed rows. */
    public static int change(Database database, Step step) throws SQLException {
        int all = 0;
        long last = 0;
        for (int changed = ROWS; changed == ROWS; all += changed) {
            long after = last;
            var ids = database.call(connection -> changed(step.after(connection, after)));
            for (long id : ids) last = Math.max(last, id);
            changed = ids.size();
        }
        return all;
    }

    private static List<Long> changed(PreparedStatement step) throws SQLException {
        var changed = new ArrayList<Long>();
        try (step;
                var ids = step.executeQuery()) {
            while (ids.next()) changed.add(ids.getLong(1));
        }
        return changed;
    }
}
