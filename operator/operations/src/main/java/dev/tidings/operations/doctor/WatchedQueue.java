package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.subscription.RecordedQueue;
import dev.tidings.operations.text.Tool;
import java.util.Optional;

/**
 * A queue to check.
 *
 * @param isGiven whether the operator named it; otherwise a service did
 * @param service empty if no service knows it
 * @param isNotedLate whether an instance has already reported that it is late
 */
public record WatchedQueue(
        String name, boolean isGiven, String service, boolean isPaused, boolean isNotedLate, Use use) {

    /** The queue's place in the record. If services disagree, the first constant counts. */
    public enum Use {
        WANTED,
        /** A running instance moves work from it or to it. */
        MOVING,
        LEFT,
        /** Left over, and without bindings. */
        VACATED,
        UNRECORDED;

        static Use of(RecordedQueue queue, boolean hasMover) {
            if (queue.isMoving() && hasMover) return MOVING;
            if (!queue.isLeft() || queue.hasOrphanedSagas()) return WANTED;
            return queue.left().isEmpty() ? VACATED : LEFT;
        }
    }

    /** AMQP allows 255 bytes; {@code .dlq} takes four of them. */
    public static final int LONGEST = 251;

    WatchedQueue(String name, boolean isGiven) {
        this(name, isGiven, "", false, false, Use.UNRECORDED);
    }

    String deadLetters() {
        return name + ".dlq";
    }

    /** Returns a note if it is right that the queue has no consumer. */
    Optional<Finding> idleOnPurpose(long waiting) {
        if (use == Use.MOVING) return Optional.of(note("takes part in a move; waiting messages: " + waiting));
        if (waiting > 0 || use == Use.UNRECORDED) return Optional.empty();
        if (use == Use.WANTED) return Optional.of(note("has no consumer, and is empty"));
        return Optional.of(note("is left over, and empty. When no rollback needs it, run: " + removal()));
    }

    /** On Kafka, a new queue exists only after its move. */
    Optional<Finding> missingOnPurpose() {
        return use == Use.LEFT || use == Use.WANTED ? Optional.empty() : idleOnPurpose(0);
    }

    private Finding note(String what) {
        return Finding.note(TroubleKind.QUEUE_UNCONSUMED.code(), "queue " + name, what);
    }

    private String removal() {
        return Tool.COMMAND + " queues remove " + name;
    }

    /** @param withoutRecord the advice for a queue whose service may have no store */
    String howToEnd(String withoutRecord) {
        return unlessOfSaga(
                use == Use.UNRECORDED
                        ? withoutRecord
                        : "If another subscription replaces it, add .formerly(\"" + name
                                + "\") to that one. If no service needs its messages, run: " + removal());
    }

    Finding missing() {
        return missingOnPurpose().orElseGet(this::missed);
    }

    private Finding missed() {
        var about = "queue " + name;
        var start = "Start the service that subscribes: it declares its queues. ";
        return isGiven
                ? Finding.error("queue-missing", about, "does not exist", start + "Or correct the name.")
                : Finding.warning(
                        "queue-missing", about, "does not exist, but the inbox knows it", start + howToRetire());
    }

    /** Returns advice that removes the queue, unless it is a saga's. The broker cannot tell whether sagas are open. */
    private String unlessOfSaga(String removal) {
        return name.startsWith("saga.")
                ? "Keep this queue while sagas need it: " + Tool.COMMAND + " saga list shows them. If all have ended,"
                        + " see \"Remove a saga\" in docs/operations/cleanup.md."
                : removal;
    }

    String howToRetire() {
        if (use == Use.UNRECORDED)
            return "If no service uses the queue any more, delete its row from the table inbox_consumer with: "
                    + removal();
        return "If no service uses the queue any more, run: " + removal();
    }
}
