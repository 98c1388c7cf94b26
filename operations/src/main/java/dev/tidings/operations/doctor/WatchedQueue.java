package dev.tidings.operations.doctor;

/**
 * A queue to check.
 *
 * @param isGiven whether the operator named it; otherwise an inbox did
 */
public record WatchedQueue(String name, boolean isGiven) {

    /** AMQP allows 255 bytes; {@code .dlq} takes four of them. */
    public static final int LONGEST = 251;

    String deadLetters() {
        return name + ".dlq";
    }
}
