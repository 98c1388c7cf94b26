package dev.tidings.operations.doctor;

import dev.tidings.operations.text.Tool;

/**
 * A queue to check.
 *
 * @param isGiven whether the operator named it; otherwise a service did
 * @param service empty if no service knows it
 * @param isNotedLate whether an instance has already reported that it is late
 */
public record WatchedQueue(String name, boolean isGiven, String service, boolean isPaused, boolean isNotedLate) {

    /** AMQP allows 255 bytes; {@code .dlq} takes four of them. */
    public static final int LONGEST = 251;

    WatchedQueue(String name, boolean isGiven) {
        this(name, isGiven, "", false, false);
    }

    String deadLetters() {
        return name + ".dlq";
    }

    Finding missing() {
        var about = "queue " + name;
        var start = "Start the service that subscribes: it declares its queues. ";
        return isGiven
                ? Finding.error("queue-missing", about, "does not exist", start + "Or correct the name.")
                : Finding.warning(
                        "queue-missing", about, "does not exist, but the inbox knows it", start + howToRetire());
    }

    /** Returns advice that removes the queue, unless it is a saga's. The broker cannot tell whether sagas are open. */
    String unlessOfSaga(String removal) {
        return name.startsWith("saga.")
                ? "Keep this queue while sagas need it: " + Tool.COMMAND + " saga list shows them. If all have ended,"
                        + " see \"Remove a saga\" in docs/operations/cleanup.md."
                : removal;
    }

    String howToRetire() {
        return "If no service uses the queue any more, delete its row from the table inbox_consumer,"
                + " because the inbox keeps entries for it. Then run: " + Tool.COMMAND + " contracts retire " + name;
    }
}
