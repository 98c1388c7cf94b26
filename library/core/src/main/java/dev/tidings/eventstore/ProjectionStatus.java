package dev.tidings.eventstore;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a projection.
 *
 * @param name the name with the version, such as {@code customer-orders.v2}
 * @param isLive whether readers see this version, and its messages are published
 * @param newest the position of the newest event
 * @param parked the streams that wait for an operator
 */
public record ProjectionStatus(
        String name, boolean isLive, long newest, List<Shard> shards, List<ParkedStream> parked) {

    public ProjectionStatus {
        shards = List.copyOf(shards);
        parked = List.copyOf(parked);
    }

    /**
     * The progress of one part of the streams.
     *
     * @param position the position up to which all events have taken effect
     * @param age the age of the first event after this position; zero if there is none
     * @param owner the instance that handles this part; null if there is none
     */
    public record Shard(
            int number,
            long position,
            Duration age,
            @Nullable String owner) {}

    /** Returns the position up to which all events have taken effect, in all shards. */
    public long position() {
        return shards.stream().mapToLong(Shard::position).min().orElse(0);
    }

    /** Returns how many positions lie between this projection and the newest event. Positions have gaps. */
    public long behind() {
        return Math.max(0, newest - position());
    }

    /** Returns the age of the oldest event that may be missing; zero if none is. */
    public Duration age() {
        return shards.stream().map(Shard::age).max(Duration::compareTo).orElse(Duration.ZERO);
    }
}
