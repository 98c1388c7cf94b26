package dev.tidings.operations.doctor;

import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.text.Sentences;
import dev.tidings.operations.text.Tool;
import java.sql.SQLException;
import java.util.List;

/** The report of pauses. A paused queue has no consumer, and that is not a fault of its service. */
record PausedQueues(Tables tables) implements Check {

    @Override
    public String about() {
        return "pauses of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        return tables.troubles(TroubleKind.QUEUE_PAUSED).stream()
                .map(pause -> Finding.of(
                                TroubleKind.QUEUE_PAUSED,
                                pause.name(),
                                "queue " + pause.name(),
                                "is paused, so its messages wait: " + pause.why(),
                                remedyOf(pause.name(), pause.why()) + " --schema " + tables.schema())
                        .saying("Its messages wait. The reason for the pause is " + Sentences.quoted(pause.why())
                                + "."))
                .toList();
    }

    private static String remedyOf(String queue, String why) {
        return why.startsWith(QueueCursors.REPEATS)
                ? "To see what would run again, run " + Tool.COMMAND + " repair " + queue
                : "When the reason is gone, run " + Tool.COMMAND + " subscriptions resume " + queue;
    }
}
