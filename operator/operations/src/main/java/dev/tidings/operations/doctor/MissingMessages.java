package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.audit.Archive;
import dev.tidings.operations.text.Sentences;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.internal.monitoring.PostgresTroubles;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Check that no lost message waits for a person, and that the last audit has found none that a publisher has lost. */
record MissingMessages(Tables tables) implements Check {

    @Override
    public String about() {
        return "audit of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        if (!Archive.mayRead(tables.service(), "queue_cursor")) return List.of();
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
                        "messages that it has lost, and that wait for a person: " + count,
                        "See what a repair would do: " + Tool.COMMAND + " repair " + queue)
                .saying("The queue " + queue + " has lost " + Sentences.count(count, "message") + ", as by a restore.");
    }
}
