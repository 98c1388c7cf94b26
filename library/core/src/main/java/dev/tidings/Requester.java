package dev.tidings;

import java.time.Duration;

/**
 * A sender of commands that waits for their replies. The owner of a command replies with {@link Subscription#answer}.
 * Thread-safe.
 *
 * <p>A command goes straight to the broker, and needs no store here. Its reply comes to a queue of this instance, which
 * the first request creates. No reply outlives the instance or its connection: use a saga for work that must continue
 * after a crash.
 */
public interface Requester {

    /** Sends a command and returns its reply. See {@link #request(Record, Duration, PublishOptions)}. */
    default <R, C extends Record & Command<R>> R request(C command, Duration timeout) {
        return request(command, timeout, PublishOptions.none());
    }

    /**
     * Sends a command with options and returns its reply. Late and duplicate replies are dropped.
     *
     * @param timeout positive, and at most a day. It ends the wait, and does not withdraw the command. While too many
     *     publishes are in flight, the broker's confirm timeout may be added
     * @throws NoReplyException if the command may have been sent, and no reply came. It may take effect, also later
     * @throws NotPublishedException if the command was not sent
     * @throws UnroutableException if no queue is bound for the command; it has no effect
     * @throws IllegalStateException inside a transaction or a handler; nothing is sent
     * @throws ConfigurationException if the command is not registered, or the broker has no temporary queues
     * @throws IllegalArgumentException if the timeout is invalid, the owner could not read the command, or another
     *     request with this id waits
     */
    <R, C extends Record & Command<R>> R request(C command, Duration timeout, PublishOptions options);
}
