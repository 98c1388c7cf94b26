package dev.tidings.internal.assembly;

/**
 * The stages of a stop, in their order. Within a stage, parts act in the order in which they start.
 * {@code stopConsuming()} runs only those from {@link #STOP_TICKS} to {@link #AWAIT_LOOPS}, within the drain timeout.
 */
enum Stage {
    /** The shared poll ends, because nothing needs it. */
    STOP_CHORES,
    /** Recurring messages make no further work. */
    STOP_TICKS,
    /** Loops that run the application's code begin no further round. Nothing waits yet. */
    STOP_LOOPS,
    /** Running handlers end. */
    AWAIT_HANDLERS,
    /** The last rounds of the other loops end. */
    AWAIT_LOOPS,
    /** Parts that report about the work end. The broker and the store are still there. */
    STOP_REPORTS,
    /** The last messages leave. */
    STOP_PUBLISHING,
    /** The connection to the broker ends, and then the parts that listen to it. */
    DISCONNECT
}
