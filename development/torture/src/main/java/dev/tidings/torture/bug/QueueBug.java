package dev.tidings.torture.bug;

import java.util.List;

/** Defects in the SQL functions of the queues in PostgreSQL. */
final class QueueBug {

    static final List<SeededBug> ALL = List.of(
            SeededBug.onPostgres(
                    "unsettled-not-returned",
                    "unsettled messages of an ended session do not return",
                    "H19",
                    "lost-delivery",
                    () -> DefectPatch.queues("unsubscribe", "from unsettled u", "from unsettled u where false")),
            SeededBug.onPostgres(
                    "returned-come-last",
                    "returned messages come after new ones",
                    "H23",
                    "lost-delivery",
                    () -> DefectPatch.queues(
                            "take", "order by r.id", "and mark_of(of_queue, false) = first order by r.id")),
            SeededBug.onPostgres(
                    "exclusive-ignored",
                    "an exclusive consumer does not exclude others",
                    "H23",
                    "",
                    () -> DefectPatch.queues("is_active", "(e.is_exclusive or c.is_exclusive)", "false")),
            SeededBug.onPostgres(
                    "backlog-skipped",
                    "a publisher takes its messages although earlier ones wait",
                    "H23",
                    "",
                    () -> DefectPatch.queues("publish_and_take", "and m.is_taken and m.id = last", "and m.is_taken")));

    private QueueBug() {}
}
