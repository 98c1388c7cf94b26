package dev.tidings.testkit.memory;

import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.KeptMessage;
import dev.tidings.deadletter.LastFailure;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.deadletter.UnhandledViews.DeadLetterRow;
import dev.tidings.internal.deadletter.UnhandledViews.FailureRow;
import dev.tidings.internal.deadletter.UnhandledViews.MessageRow;
import dev.tidings.internal.store.ChainPlace;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A message that is not handled yet, with its state. Guarded by the database. */
final class MemoryUnhandledRow {

    final long id;
    UnhandledMessage message;
    final Instant cameAt;
    State state = State.RETRY;

    /** The time of the next attempt; during an attempt, the end of its claim. */
    @Nullable
    Instant dueAt;

    /** The id of a predecessor that was neither handled nor stored when the event came. Null once it is done. */
    @Nullable
    String predecessorId;

    @Nullable
    Instant waitsUntil;

    long token;
    int attempts;
    int ended;
    int replays;

    @Nullable
    UUID run;

    byte @Nullable [] edited;

    @Nullable
    LastFailure failure;

    /** The time since which the message needs another version of the application. */
    @Nullable
    Instant awaitsVersionSince;

    @Nullable
    String stack;

    DeadLetter.@Nullable Discard discarded;

    enum State {
        RETRY,
        BEHIND,
        DEAD,
        DISCARDED
    }

    MemoryUnhandledRow(long id, UnhandledMessage message, Instant now) {
        this.id = id;
        this.message = message;
        this.cameAt = now;
        // A promoted standby may draw the id of a lost row. Not random, so that a standby has the same tokens.
        this.token = Integer.toUnsignedLong(Objects.hashCode(message.key())) << 20;
    }

    /** Returns the publisher's time, or the time of arrival if the former is missing or later. */
    Instant publishedAt() {
        var key = message.key();
        if (key == null || key.time().equals(Message.UNKNOWN_TIME)) return cameAt;
        return key.time().isBefore(cameAt) ? key.time() : cameAt;
    }

    String queue() {
        return message.queue();
    }

    boolean blocks() {
        return message.blocks() && state != State.DISCARDED;
    }

    /** Returns whether this row holds up a place in its subject. */
    boolean holdsUp(ChainPlace place, long otherId) {
        var own = message.place();
        boolean shares = own.publisher().isEmpty()
                || place.publisher().isEmpty()
                || own.publisher().equals(place.publisher());
        return blocks() && shares && (own.stamp() < place.stamp() || (own.stamp() == place.stamp() && id < otherId));
    }

    boolean isDue(Instant now) {
        return state == State.RETRY && !requireNonNull(dueAt).isAfter(now);
    }

    /** Returns when the message became a dead letter. */
    Instant diedAt() {
        return requireNonNull(failure).last();
    }

    /** Returns whether an attempt must first look for the predecessor. A replay goes on without it. */
    boolean isOverdue() {
        if (predecessorId == null) return false;
        if (failure == null) return true;
        return replays == 0 && Set.of("predecessor-missing", "postponed").contains(failure.reason());
    }

    boolean isSuspect() {
        return attempts > ended;
    }

    void dueAt(Instant time) {
        state = State.RETRY;
        dueAt = time;
    }

    void claimedUntil(Instant time) {
        dueAt = time;
        token++;
        attempts++;
    }

    void released(Instant now) {
        dueAt = now;
        token++;
        attempts--;
    }

    void failed(Failure failed, Instant now) {
        token++;
        attempts = failed.attempts();
        ended = failed.attempts() - failed.deaths();
        stack = failed.stack();
        if (!failed.awaitsVersion()) awaitsVersionSince = null;
        else if (awaitsVersionSince == null) awaitsVersionSince = now;
        failure = new FailureRow(failed.reason(), failed.detail(), failed.exception(), firstFailure(now), now);
        if (failed.retryAfter() == null) dead();
        else dueAt(now.plus(failed.retryAfter()));
    }

    @Nullable
    Duration awaitingVersion(Instant now) {
        return awaitsVersionSince == null ? null : Duration.between(awaitsVersionSince, now);
    }

    private Instant firstFailure(Instant now) {
        return failure == null ? now : failure.first();
    }

    private void dead() {
        state = State.DEAD;
        dueAt = null;
    }

    void cancelled(String why, Instant now) {
        token++;
        awaitsVersionSince = null;
        var detail = failure == null ? why : why + " (after " + failure.reason() + ": " + failure.detail() + ")";
        failure = new FailureRow(
                "cancelled", detail, failure == null ? null : failure.exception(), firstFailure(now), now);
        dead();
    }

    /** Turns a dead letter into a follower again, because its predecessor has come. */
    void waitsAgain() {
        state = State.BEHIND;
        attempts = 0;
        ended = 0;
        token++;
        failure = null;
    }

    void replayed(UUID run, Instant now) {
        this.run = run;
        replays++;
        recalled(now);
    }

    /** Resets the attempts and makes the message due. */
    void recalled(Instant now) {
        attempts = 0;
        ended = 0;
        awaitsVersionSince = null;
        dueAt(now);
    }

    void discarded(String reason, Instant now) {
        token++;
        state = State.DISCARDED;
        discarded = new DeadLetter.Discard(reason, now);
    }

    /** Returns the message as another queue would have stored it. */
    UnhandledMessage messageOn(String queue) {
        var came = message.incoming();
        var key = message.key();
        return new UnhandledMessage(
                new IncomingMessage(queue, came.exchange(), came.routingKey(), came.properties(), came.body()),
                key == null ? null : new InboxKey(queue, key.source(), key.id(), key.time()),
                message.type(),
                message.subject(),
                message.correlationId(),
                message.blocks(),
                message.place());
    }

    /** Ends the claims of the former queue. A message of a type that this queue did not know is due at once. */
    void handedOver(UnhandledMessage moved, Instant now) {
        boolean hasFailed = state == State.RETRY || state == State.DEAD;
        if (hasFailed && failure != null && failure.reason().equals("unknown-type")) recalled(now);
        if (!moved.queue().equals(queue())) {
            token++;
            if (isDue(now)) dueAt = now;
        }
        message = moved;
    }

    MemoryUnhandledRow copy(long newId, String queue) {
        var copy = new MemoryUnhandledRow(newId, messageOn(queue), cameAt);
        copy.state = state;
        copy.predecessorId = predecessorId;
        copy.waitsUntil = waitsUntil;
        copy.dueAt = dueAt;
        copy.attempts = attempts;
        copy.ended = ended;
        copy.replays = replays;
        copy.edited = edited;
        copy.failure = failure;
        copy.awaitsVersionSince = awaitsVersionSince;
        copy.stack = stack;
        copy.discarded = discarded;
        return copy;
    }

    /** Returns the message for its handler, with the edited body if there is one. */
    UnhandledMessage current() {
        if (edited == null) return message;
        var came = message.incoming();
        return new UnhandledMessage(
                new IncomingMessage(came.queue(), came.exchange(), came.routingKey(), came.properties(), edited),
                message.key(),
                message.type(),
                message.subject(),
                message.correlationId(),
                message.blocks(),
                message.place());
    }

    KeptMessage kept() {
        var incoming = message.incoming();
        var key = message.key();
        return new MessageRow(
                incoming.queue(),
                incoming.exchange(),
                incoming.routingKey(),
                key == null ? null : key.source().toString(),
                key == null ? null : key.id(),
                message.type(),
                message.subject(),
                message.correlationId());
    }

    DeadLetter letter() {
        return new DeadLetterRow(id, kept(), requireNonNull(failure), attempts, replays, message.blocks(), discarded);
    }

    boolean isMeantBy(UnhandledFilter filter, Instant now) {
        var exception = failure == null ? null : failure.exception();
        var since = failure == null ? cameAt : failure.last();
        return (filter.ids() == null || filter.ids().contains(id))
                && isOrAny(filter.queue(), queue())
                && isOrAny(filter.type(), message.type())
                && isOrAny(filter.subject(), message.subject())
                && isOrAny(filter.reason(), failure == null ? null : failure.reason())
                && (isOrAny(filter.exception(), exception) || isOrAny(filter.exception(), simpleName(exception)))
                && (filter.olderThan() == null || !since.isAfter(now.minus(filter.olderThan())))
                && (filter.youngerThan() == null || since.isAfter(now.minus(filter.youngerThan())));
    }

    boolean hadFailedBy(Instant time) {
        return failure != null && !failure.last().isAfter(time);
    }

    private static boolean isOrAny(@Nullable String wanted, @Nullable String is) {
        return wanted == null || wanted.equals(is);
    }

    private static @Nullable String simpleName(@Nullable String exception) {
        return exception == null ? null : exception.substring(exception.lastIndexOf('.') + 1);
    }

    /** Drops the id of an unreadable letter if the other message has another body. Returns whether it did. */
    boolean givesIdTo(UnhandledMessage corrected) {
        if (state == State.RETRY
                || failure == null
                || !Set.of("invalid-data", "malformed", "too-large", "too-deep").contains(failure.reason())
                || Arrays.equals(message.incoming().body(), corrected.incoming().body())) return false;
        message = new UnhandledMessage(
                message.incoming(),
                null,
                message.type(),
                message.subject(),
                message.correlationId(),
                message.blocks(),
                message.place());
        return true;
    }
}
