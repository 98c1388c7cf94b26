package dev.tidings;

import java.time.Duration;

/**
 * Settings of the relay, which publishes the messages that their committer has left in the outbox. A committer also keeps
 * at most one batch in memory. Immutable: each setter returns new settings.
 */
public final class RelaySettings {

    /** All settings with their defaults. */
    public static final RelaySettings DEFAULT = new RelaySettings(
            Duration.ofSeconds(6), 1_000, 8 << 20, Duration.ofMillis(20), Duration.ofSeconds(1), Duration.ofDays(1), 0);

    private final Duration lease;
    private final int batch;
    private final long batchBytes;
    private final Duration busyPoll;
    private final Duration idlePoll;
    private final Duration replyPatience;
    private final long maxWaiting;

    private RelaySettings(
            Duration lease,
            int batch,
            long batchBytes,
            Duration busyPoll,
            Duration idlePoll,
            Duration replyPatience,
            long maxWaiting) {
        if (lease.toMillis() < 500) throw new IllegalArgumentException("lease must be at least 500 ms: " + lease);
        if (batch < 1) throw new IllegalArgumentException("batch must be positive: " + batch);
        if (batchBytes < 1) throw new IllegalArgumentException("batchBytes must be positive: " + batchBytes);
        if (!busyPoll.isPositive()) throw new IllegalArgumentException("busyPoll must be positive: " + busyPoll);
        if (idlePoll.compareTo(busyPoll) < 0)
            throw new IllegalArgumentException("idlePoll " + idlePoll + " is below busyPoll " + busyPoll);
        if (!replyPatience.isPositive())
            throw new IllegalArgumentException("replyPatience must be positive: " + replyPatience);
        if (maxWaiting < 0) throw new IllegalArgumentException("maxWaiting must not be negative: " + maxWaiting);
        this.lease = lease;
        this.batch = batch;
        this.batchBytes = batchBytes;
        this.busyPoll = busyPoll;
        this.idlePoll = idlePoll;
        this.replyPatience = replyPatience;
        this.maxWaiting = maxWaiting;
    }

    /** Returns how long an instance that does not answer keeps its part of the outbox. */
    public Duration lease() {
        return lease;
    }

    /** Returns how many rows are published together. */
    public int batch() {
        return batch;
    }

    /** Returns how many bytes of bodies are in memory at a time. */
    public long batchBytes() {
        return batchBytes;
    }

    /** Returns the poll interval after a busy time. */
    public Duration busyPoll() {
        return busyPoll;
    }

    /** Returns the longest poll interval. */
    public Duration idlePoll() {
        return idlePoll;
    }

    /** Returns how long a reply waits for a missing queue. */
    public Duration replyPatience() {
        return replyPatience;
    }

    /** Returns how many messages may wait in the outbox; 0 for no limit. */
    public long maxWaiting() {
        return maxWaiting;
    }

    /** Sets how long an instance that does not answer keeps its part of the outbox. Default 6 s, at least 500 ms. */
    public RelaySettings lease(Duration lease) {
        return new RelaySettings(lease, batch, batchBytes, busyPoll, idlePoll, replyPatience, maxWaiting);
    }

    /** Sets how many rows are published together. Default 1,000. */
    public RelaySettings batch(int batch) {
        return new RelaySettings(lease, batch, batchBytes, busyPoll, idlePoll, replyPatience, maxWaiting);
    }

    /** Sets how many bytes of bodies are in memory at a time. Default 8 MiB. */
    public RelaySettings batchBytes(long batchBytes) {
        return new RelaySettings(lease, batch, batchBytes, busyPoll, idlePoll, replyPatience, maxWaiting);
    }

    /**
     * Sets how often the relay looks for rows that no commit has signalled.
     *
     * @param busy the interval after such rows were found; default 20 ms. It doubles while polls find none
     * @param idle the longest interval; default 1 s
     */
    public RelaySettings poll(Duration busy, Duration idle) {
        return new RelaySettings(lease, batch, batchBytes, busy, idle, replyPatience, maxWaiting);
    }

    /**
     * Sets how long a reply waits for a missing queue. Default one day. After that it waits for a person, and the relay
     * publishes the messages behind it.
     */
    public RelaySettings replyPatience(Duration replyPatience) {
        return new RelaySettings(lease, batch, batchBytes, busyPoll, idlePoll, replyPatience, maxWaiting);
    }

    /**
     * Sets how many messages may wait in the outbox. Default 0, which means no limit. While more wait, publishing
     * throws an {@link OutboxFullException}. The count is up to two seconds old, so a few more messages may get in.
     */
    public RelaySettings maxWaiting(long maxWaiting) {
        return new RelaySettings(lease, batch, batchBytes, busyPoll, idlePoll, replyPatience, maxWaiting);
    }
}
