package dev.tidings.spring.test;

/** Work that has not ended well yet. */
sealed interface Finding {

    /** Returns one sentence for the test's author. */
    String text();

    /**
     * Work that Tidings continues by itself.
     *
     * @param queue the queue whose pause or circuit breaker would hold the work up; empty if none
     * @param loop the {@linkplain Loops loop} that picks the work up; empty if none needs waking
     */
    record Busy(String text, String queue, String loop) implements Finding {}

    /**
     * Work that waits for the test, or in production for time or a person.
     *
     * @param key differs for each failure, also of the same message
     */
    record Failed(String text, String key) implements Finding {}
}
