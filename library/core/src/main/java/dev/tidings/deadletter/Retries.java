package dev.tidings.deadletter;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages that wait for their next attempt, for operators. Thread-safe. */
public interface Retries {

    /**
     * Returns waiting messages, in order of arrival.
     *
     * @param after the last id of the previous page; 0 for the first page
     */
    List<WaitingMessage> list(UnhandledFilter filter, long after, int limit);

    /** Returns how many messages wait, and for what. Reads all that match, so its cost grows with them. */
    Status status(UnhandledFilter filter);

    /**
     * Makes waiting messages due now. Leaves out messages with an attempt under way, and messages that wait behind
     * others.
     *
     * @return how many are due now
     */
    int retryNow(UnhandledFilter filter);

    /**
     * Makes waiting messages dead letters. A running attempt no longer takes effect. Leaves out messages that wait
     * behind others.
     *
     * @param why the reason, for people who read the dead letters. Their detail has it before the text of the last failure
     * @return how many became dead letters
     */
    int cancel(UnhandledFilter filter, String why);

    /** The number of messages that wait, by reason. */
    interface Status {

        /** Returns how many messages wait for their next attempt. */
        long waiting();

        /** Returns how many messages have an attempt under way. */
        long underWay();

        /** Returns how many messages wait behind another of their subject. */
        long behind();

        /**
         * Returns how many messages have been due for over a minute, or wait behind a message that no longer exists.
         * The other counts include them.
         */
        long stuck();

        /** Returns how many of the stuck messages have an attempt that never ended. */
        long suspect();

        /** Returns the age of the oldest message, or null if none waits. */
        @Nullable
        Duration oldest();
    }
}
