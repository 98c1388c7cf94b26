package dev.tidings.testkit.memory;

import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.PendingMessage;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A row of the outbox in memory. */
record MemoryRow(
        int lane,
        long id,
        PendingMessage pending,
        Instant createdAt,
        @Nullable Hold hold,
        int attempts) {

    /**
     * The reason and the end of a hold.
     *
     * @param forAPerson whether the relay has given up the row
     * @param until null while the row waits behind another one or for a person
     */
    record Hold(boolean forAPerson, @Nullable Instant until, String reason) {}

    static MemoryRow fresh(int lane, long id, PendingMessage pending, Instant now) {
        return new MemoryRow(lane, id, pending, now, null, 0);
    }

    boolean isHeld() {
        return hold != null;
    }

    /** Returns whether the row blocks later rows of its subject. */
    boolean isInTheWay() {
        return hold != null && !hold.forAPerson();
    }

    boolean isGivenUp() {
        return hold != null && hold.forAPerson();
    }

    boolean isDue(Instant now) {
        return hold != null && hold.until() != null && !hold.until().isAfter(now);
    }

    /** Returns the time of the next retry; null if there is none. */
    @Nullable
    Instant triedAt() {
        return hold == null ? null : hold.until();
    }

    MemoryRow triedAt(Instant time) {
        return hold == null ? this : with(new Hold(false, time, hold.reason()), attempts);
    }

    /** Rows of one subject, which leave one after the other. */
    record Chain(int lane, String subject) {}

    /** Returns null without a subject. */
    @Nullable
    Chain chain() {
        var subject = pending.subject();
        return subject == null ? null : new Chain(lane, subject);
    }

    /** The reason why rows to one destination cannot leave. */
    record Obstacle(int lane, String exchange, String routingKey, String reason) {}

    /** Returns the obstacle, without numbers in its reason, such as a message's size. Null if the row is not held. */
    @Nullable
    Obstacle obstacle() {
        var message = pending.message();
        return hold == null
                ? null
                : new Obstacle(
                        lane,
                        message.exchange(),
                        message.routingKey(),
                        hold.reason().replaceAll("[0-9]", ""));
    }

    MemoryRow held(OutboxRecord.Wait until, String reason, Instant now) {
        return switch (until) {
            case OutboxRecord.Wait.For(var delay) -> with(new Hold(false, now.plus(delay), reason), attempts + 1);
            case OutboxRecord.Wait.Behind() -> with(new Hold(false, null, reason), attempts);
            case OutboxRecord.Wait.ForAPerson() -> with(new Hold(true, null, reason), attempts);
        };
    }

    MemoryRow freed(Instant now) {
        return hold == null || isDue(now) ? this : with(new Hold(hold.forAPerson(), now, hold.reason()), attempts);
    }

    private MemoryRow with(Hold hold, int attempts) {
        return new MemoryRow(lane, id, pending, createdAt, hold, attempts);
    }

    int size() {
        return pending.message().body().length;
    }
}
