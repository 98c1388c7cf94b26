package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.audit.Archive;
import dev.tidings.operations.text.Sentences;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.internal.monitoring.PostgresTroubles;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Check that the last audit has found no missing messages, and none that a publisher has lost. */
record MissingMessages(Tables tables) implements Check {

    private static final String MAY_READ =
            "select where has_table_privilege(to_regclass('{schema}.archive_queue'), 'select')";

    @Override
    public String about() {
        return "audit of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        if (tables.service().query(MAY_READ, row -> true).isEmpty()) return List.of();
        var found = new ArrayList<>(
                tables.service().query(PostgresTroubles.MISSING, row -> finding(row.getString(1), row.getLong(2))));
        if (Archive.mayRead(tables.service(), "archive_loss"))
            found.addAll(tables.service().query(PostgresTroubles.LOST, row -> lost(row.getString(1), row.getLong(2))));
        return found;
    }

    private static Finding lost(String queue, long count) {
        return Finding.of(
                        TroubleKind.CHANGES_LOST,
                        queue,
                        "queue " + queue,
                        "messages that it has got, and that their publisher has lost or changed: " + count,
                        "See them with " + Tool.COMMAND + " audit, and correct the data by hand. Then run: "
                                + Tool.COMMAND + " archive settle --queue " + queue + " --because TEXT")
                .saying("The audit has found " + Sentences.count(count, "message") + " that " + queue
                        + " has got, and that the publisher has lost or changed.");
    }

    private static Finding finding(String queue, long count) {
        return Finding.of(
                        TroubleKind.MESSAGES_MISSING,
                        queue,
                        "queue " + queue,
                        "messages that were sent, and neither took effect nor wait: " + count,
                        "Bring them back: " + Tool.COMMAND + " repair " + queue)
                .saying("The audit has found " + Sentences.count(count, "message") + " that " + queue + " has lost.");
    }
}
