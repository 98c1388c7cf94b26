package dev.tidings.operations.audit;

import dev.tidings.internal.cursor.Cursor;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.internal.cursor.Start;
import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A lasting queue of a service, at one moment.
 *
 * @param now the time of its database
 * @param isRunning whether an instance has reported it lately
 */
record Subscriber(Service service, QueueCursors state, Instant now, boolean isRunning) {

    /** Returns none for tables from before healing. It leaves out the queues that have lost all their bindings. */
    static List<Subscriber> allOf(Service service) throws SQLException {
        if (!Archive.mayRead(service, "queue_cursor")) return List.of();
        var store = service.store().cursors().read();
        var running = store.reports().stream()
                .filter(each -> each.at().plus(QueueCursors.SILENCE).isAfter(store.now()))
                .flatMap(each -> each.queues().stream())
                .filter(each -> !each.equals(CursorRecords.Progress.ended(each.queue())))
                .map(CursorRecords.Progress::queue)
                .collect(Collectors.toSet());
        return store.queues().stream()
                .map(CursorRecords.Stored::state)
                .filter(each -> !each.starts().stream().allMatch(Start::isUnbound))
                .map(each -> new Subscriber(service, each, store.now(), running.contains(each.queue())))
                .toList();
    }

    String queue() {
        return state.queue();
    }

    /** Returns whether the publisher of a cursor has answered lately. */
    boolean hears(Cursor cursor) {
        return cursor.heard().at().plus(QueueCursors.SILENCE).isAfter(now);
    }
}
