package dev.tidings;

import java.time.Instant;
import java.util.List;

/**
 * The paused subscriptions, for operators. A pause applies to all instances that share the database, also to later
 * ones. Each call is a transaction of its own. Thread-safe.
 */
public interface Pauses {

    /** Returns the paused subscriptions, ordered by queue. */
    List<Pause> list();

    /**
     * Pauses the subscription to a queue, in each instance within five seconds. Running handlers continue. Messages
     * wait on the broker and in the store, in their order, and no attempt is counted.
     *
     * @param why the reason, for other operators
     * @return false if the queue is already paused; its reason stays
     */
    boolean pause(String queue, String why);

    /**
     * Resumes the subscription to a queue, in each instance within five seconds.
     *
     * @return false if the queue is not paused
     */
    boolean resume(String queue);

    /** A paused subscription. */
    interface Pause {

        /** Returns the queue. */
        String queue();

        /** Returns the reason. */
        String why();

        /** Returns when the pause began. */
        Instant since();
    }
}
