package dev.tidings.internal.retention;

import dev.tidings.Message;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.run.RunMark;
import dev.tidings.internal.store.Answers;
import dev.tidings.internal.store.Retention;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses ids whose records the store may have deleted. It asks the store, because another instance or an earlier
 * setting may have a shorter retention. Thread-safe.
 */
public final class Horizon {

    /** Younger ids cost no query. A retention is at least a day; the rest allows for clocks that disagree. */
    private static final Duration SURELY_KEPT = Duration.ofHours(1);

    /** UUIDv7 was hardly in use before this time, so an id with an earlier one is probably a hash. */
    private static final Instant FIRST_ID = Instant.parse("2021-01-01T00:00:00Z");

    private static final int VARIANT_OF_RFC_9562 = 2;

    private static final String USE_A_NEW_ID = "Check whether its work is done; if not, use a new id.";
    private static final String SKIP_THE_STEP = "Discard this command: the saga gets no reply to it. If the saga"
            + " becomes stuck, resolve its step by hand, and skip it.";

    private final Retention retention;
    private final Environment environment;

    public Horizon(Retention retention, Environment environment) {
        this.retention = retention;
        this.environment = environment;
    }

    /**
     * Returns the time in a UUIDv7; null for other ids. Deleting and refusing must both use it. It is stricter than
     * {@link TimeOrderedIds#timeOf}, because one hash in 2,500 has the version and the time of an old UUIDv7.
     */
    public static @Nullable Instant timeOf(String id) {
        var time = TimeOrderedIds.timeOf(id);
        if (time == null || time.isBefore(FIRST_ID)) return null;
        return UUID.fromString(id).variant() == VARIANT_OF_RFC_9562 ? time : null;
    }

    /** Returns whether the id itself shows that it is older than the horizon. */
    public static boolean isBefore(@Nullable String id, Instant horizon) {
        var born = id == null ? null : timeOf(id);
        return born != null && born.isBefore(horizon);
    }

    /**
     * Checks an id whose record was not found. Call it after the search, because the record may disappear until then.
     *
     * @param what names the id for people
     * @throws ForgottenException if the record may have been deleted
     */
    public void requireRemembered(String what, String id, Supplier<Connection> transaction) {
        requireRemembered(what, id, timeOf(id), transaction, USE_A_NEW_ID);
    }

    /** Does the same for the id of a message. A stable id is as old as its cause, so the message's own time counts. */
    public void requireRemembered(String what, Message<?> message, Supplier<Connection> transaction) {
        var born = timeOf(message.id());
        boolean isYounger = born != null
                && RunMark.hasTimeOfCause(message)
                && !RunMark.mayBeRepeated(message)
                && message.time().isAfter(born);
        requireRemembered(what, message.id(), isYounger ? message.time() : born, transaction, USE_A_NEW_ID);
    }

    private void requireRemembered(
            String what, String id, @Nullable Instant born, Supplier<Connection> transaction, String remedy) {
        if (born == null || born.isAfter(environment.now().minus(SURELY_KEPT))) return;
        var horizon = DatabaseOutage.ask(() -> retention.forgottenBefore(transaction.get()));
        if (born.isBefore(horizon))
            throw new ForgottenException(what + " " + id + " is from " + born + ", and the retention has deleted the"
                    + " records from before " + horizon + ". " + remedy);
    }

    /** Returns answers that refuse a command if its answer may have been deleted. */
    public Answers guard(Answers answers) {
        return new Answers() {
            @Override
            public Entry open(Connection transaction, String saga, String step) throws SQLException {
                return remembered(answers.open(transaction, saga, step), transaction, saga);
            }

            @Override
            public Counted openAndCount(Connection transaction, String saga, String step) throws SQLException {
                var counted = answers.openAndCount(transaction, saga, step);
                return new Counted(remembered(counted.entry(), transaction, saga), counted.changedRows());
            }

            private Entry remembered(Entry entry, Connection transaction, String saga) {
                if (entry.equals(Entry.EMPTY))
                    requireRemembered("the saga", saga, timeOf(saga), () -> transaction, SKIP_THE_STEP);
                return entry;
            }

            @Override
            public long changedRows(Connection transaction) throws SQLException {
                return answers.changedRows(transaction);
            }

            @Override
            public void keep(Connection transaction, String saga, String step, Entry entry) throws SQLException {
                answers.keep(transaction, saga, step, entry);
            }
        };
    }
}
