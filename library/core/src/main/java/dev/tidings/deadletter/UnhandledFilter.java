package dev.tidings.deadletter;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Conditions that select failed messages. A message must meet all of them. Begin with {@link #ALL}. Immutable: each
 * setter returns a new filter, and null removes its condition.
 */
public final class UnhandledFilter {

    /** Selects every message. */
    public static final UnhandledFilter ALL = new UnhandledFilter(null, null, null, null, null, null, null, null);

    private final @Nullable Set<Long> ids;
    private final @Nullable String queue;
    private final @Nullable String type;
    private final @Nullable String subject;
    private final @Nullable String reason;
    private final @Nullable String exception;
    private final @Nullable Duration olderThan;
    private final @Nullable Duration youngerThan;

    private UnhandledFilter(
            @Nullable Set<Long> ids,
            @Nullable String queue,
            @Nullable String type,
            @Nullable String subject,
            @Nullable String reason,
            @Nullable String exception,
            @Nullable Duration olderThan,
            @Nullable Duration youngerThan) {
        if (ids != null) ids = Set.copyOf(ids);
        requireAge("olderThan", olderThan);
        requireAge("youngerThan", youngerThan);
        this.ids = ids;
        this.queue = queue;
        this.type = type;
        this.subject = subject;
        this.reason = reason;
        this.exception = exception;
        this.olderThan = olderThan;
        this.youngerThan = youngerThan;
    }

    /** Returns the selected numbers in the store, or null for any. An empty set selects no message. */
    public @Nullable Set<Long> ids() {
        return ids;
    }

    /** Returns the selected queue, or null for any. */
    public @Nullable String queue() {
        return queue;
    }

    /** Returns the selected type, or null for any. */
    public @Nullable String type() {
        return type;
    }

    /** Returns the selected subject, or null for any. */
    public @Nullable String subject() {
        return subject;
    }

    /** Returns the selected code of a reason, or null for any. */
    public @Nullable String reason() {
        return reason;
    }

    /** Returns the selected class of exception, or null for any. */
    public @Nullable String exception() {
        return exception;
    }

    /** Returns the smallest age, or null for any. */
    public @Nullable Duration olderThan() {
        return olderThan;
    }

    /** Returns the greatest age, or null for any. */
    public @Nullable Duration youngerThan() {
        return youngerThan;
    }

    private static void requireAge(String name, @Nullable Duration age) {
        if (age != null && age.isNegative()) throw new IllegalArgumentException(name + " must not be negative: " + age);
    }

    /** Selects messages by their numbers in the store. An empty set selects no message. */
    public UnhandledFilter ids(@Nullable Set<Long> ids) {
        return new UnhandledFilter(ids, queue, type, subject, reason, exception, olderThan, youngerThan);
    }

    /** Selects messages of one queue. */
    public UnhandledFilter queue(@Nullable String queue) {
        return new UnhandledFilter(ids, queue, type, subject, reason, exception, olderThan, youngerThan);
    }

    /** Selects messages of one type, such as {@code user.created}. */
    public UnhandledFilter type(@Nullable String type) {
        return new UnhandledFilter(ids, queue, type, subject, reason, exception, olderThan, youngerThan);
    }

    /** Selects messages with one subject. */
    public UnhandledFilter subject(@Nullable String subject) {
        return new UnhandledFilter(ids, queue, type, subject, reason, exception, olderThan, youngerThan);
    }

    /** Selects messages that failed for one reason, such as {@code handler-failed}. */
    public UnhandledFilter reason(@Nullable String reason) {
        return new UnhandledFilter(ids, queue, type, subject, reason, exception, olderThan, youngerThan);
    }

    /** Selects messages that failed with one class of exception. The package may be left out. */
    public UnhandledFilter exception(@Nullable String exception) {
        return new UnhandledFilter(ids, queue, type, subject, reason, exception, olderThan, youngerThan);
    }

    /** Selects messages whose last failure is older than this. If a message never failed, its arrival counts. */
    public UnhandledFilter olderThan(@Nullable Duration olderThan) {
        return new UnhandledFilter(ids, queue, type, subject, reason, exception, olderThan, youngerThan);
    }

    /** Selects messages whose last failure is newer than this. If a message never failed, its arrival counts. */
    public UnhandledFilter youngerThan(@Nullable Duration youngerThan) {
        return new UnhandledFilter(ids, queue, type, subject, reason, exception, olderThan, youngerThan);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof UnhandledFilter filter && values().equals(filter.values());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }

    @Override
    public String toString() {
        return "UnhandledFilter" + values();
    }

    private List<@Nullable Object> values() {
        return Arrays.asList(ids, queue, type, subject, reason, exception, olderThan, youngerThan);
    }
}
