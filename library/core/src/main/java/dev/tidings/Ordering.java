package dev.tidings;

/** The order in which messages with the same subject are handled. */
public enum Ordering {
    /** No order. Messages are handled as they come, also at the same time. */
    NONE,
    /** In order, but later messages do not wait for a failed one. Its next attempt may run beside them. */
    SKIP,
    /**
     * In order. Later messages wait in the store until a failed one is handled or discarded, even while it is a dead
     * letter.
     */
    BLOCK
}
