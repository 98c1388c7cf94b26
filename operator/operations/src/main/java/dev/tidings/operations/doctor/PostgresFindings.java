package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.flow.Depth;
import dev.tidings.operations.text.Ages;
import dev.tidings.operations.text.Sentences;
import java.util.List;

/** The words for the state of queues in PostgreSQL. */
final class PostgresFindings {

    private static final String SESSION = "the session with pid ";

    private PostgresFindings() {}

    static List<Finding> ofQueue(String schema, QueueSchema.Queue queue, WatchedQueue watched) {
        var depth = queue.depth();
        if (depth.consumers() == 0 && !watched.isPaused())
            return List.of(watched.idleOnPurpose(depth.ready()).orElseGet(() -> unconsumed(schema, queue, watched)));
        var note = Finding.note(
                TroubleKind.QUEUE_UNCONSUMED.code(),
                "queue " + queue.name(),
                "ready messages: " + count(depth) + ", consumers: " + depth.consumers());
        var age = depth.age();
        if (watched.isPaused() || watched.isNotedLate() || age == null || age.compareTo(TroubleKind.LATE_AFTER) <= 0)
            return List.of(note);
        return List.of(note, InstanceFindings.of(TroubleKind.QUEUE_LATE.late(queue.name(), 1, age), ""));
    }

    private static Finding unconsumed(String schema, QueueSchema.Queue queue, WatchedQueue watched) {
        boolean isEmpty = queue.depth().ready() == 0;
        var finding = Finding.of(
                        TroubleKind.QUEUE_UNCONSUMED,
                        queue.name(),
                        "queue " + queue.name(),
                        "no consumer; " + (isEmpty ? "the queue is empty" : "waiting messages: " + count(queue.depth()))
                                + (queue.bindings().isEmpty() ? "" : "; bound to " + queue.bindings()),
                        "Start the service that subscribes. It does not consume during a pause, or while its circuit breaker is"
                                + " open or its database is down. "
                                + watched.howToEnd(
                                        "If no service needs the queue any more, delete it with its messages: "
                                                + drop(schema, queue.name())))
                .saying(QueueConsumers.withoutConsumer(queue.depth().ready()));
        return isEmpty ? finding.asWarning() : finding;
    }

    static List<Finding> ofDeadLetters(String schema, QueueSchema.Queue queue, WatchedQueue owner) {
        if (queue.depth().ready() == 0) return List.of();
        return List.of(Finding.of(
                        TroubleKind.BROKER_DEAD_LETTERS,
                        owner.name(),
                        "queue " + queue.name(),
                        "has dead letters: " + count(queue.depth()),
                        "Their properties in the table " + schema
                                + ".message say why. Fix the cause, and publish them again with their ids."
                                + " Then stop the subscriber, and delete them: " + drop(schema, queue.name()))
                .saying("It has " + Sentences.count(queue.depth().ready(), "dead letter") + "."));
    }

    static Finding of(QueueSchema.Snapshot snapshot, String schema) {
        var holder = snapshot.holder();
        return Finding.of(
                TroubleKind.SNAPSHOT_OLD,
                "",
                "queues in " + schema,
                holder + " is " + snapshot.transactions()
                        + " transactions old, so vacuum cannot remove handled messages",
                holder.startsWith(SESSION)
                        ? "Let its transaction finish, or end it: select pg_terminate_backend("
                                + holder.substring(SESSION.length()) + ");"
                        : "Commit or roll back a prepared transaction. For a slot, end the long query on its standby, or drop the slot if nobody uses it.");
    }

    private static String count(Depth depth) {
        var age = depth.age();
        return depth.ready() + (age == null ? "" : ", the oldest for " + Ages.text(age));
    }

    private static String drop(String schema, String queue) {
        return "select " + schema + ".drop_queue('" + queue.replace("'", "''") + "');";
    }
}
