package dev.tidings.operations.doctor;

/**
 * A queue to check.
 *
 * @param isGiven whether the operator named it; otherwise a service did
 * @param service empty if no service knows it
 */
public record WatchedQueue(String name, boolean isGiven, String service, boolean isPaused) {

    /** AMQP allows 255 bytes; {@code .dlq} takes four of them. */
    public static final int LONGEST = 251;

    WatchedQueue(String name, boolean isGiven) {
        this(name, isGiven, "", false);
    }

    String deadLetters() {
        return name + ".dlq";
    }
}
