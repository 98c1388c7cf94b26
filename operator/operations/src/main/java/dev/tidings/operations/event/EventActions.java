package dev.tidings.operations.event;

import dev.tidings.eventstore.Projections.Differences;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.SwitchResult;
import dev.tidings.operations.Action;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.postgres.internal.eventstore.JoinedSwitch;
import java.sql.SQLException;
import java.time.Duration;

/**
 * The changes that one person makes to the event store of a service. Each change writes a row of the audit trail.
 *
 * @param why the person's reason; empty if there is none
 */
public record EventActions(Service service, String who, String why) {

    /** One call of {@link #retryAll} changes at most so many streams. */
    public static final int MOST_RETRIES = 10_000;

    /** Leaves the streams alone whose retry is pending, so that the next call reaches further ones. */
    private static final String RETRY_ALL = """
        update {schema}.event_parked set is_wanted = true, retries = 0
         where not is_wanted
           and ctid = any(array(select ctid from {schema}.event_parked
                                 where projection = ? and not is_wanted limit ?))""";

    /** Makes a projection handle a parked stream again. Returns false if it has not parked the stream. */
    public boolean retry(String projection, StreamId stream) throws SQLException {
        return changes(
                "events retry",
                "projection " + projection + ", stream " + stream,
                bound -> bound.store().projections().retry(projection, stream) ? 1 : 0);
    }

    /** Makes a projection handle its parked streams again. Returns how many were not requested before. */
    public long retryAll(String projection) throws SQLException {
        return service.act(
                new Action(who, "events retry", "projection " + projection + ", all parked streams", why), bound -> {
                    ByIndex.prefer(bound);
                    return bound.update(RETRY_ALL, projection, MOST_RETRIES);
                });
    }

    /** Returns false if the projection does not exist, or an instance still runs it. */
    public boolean retire(String projection) throws SQLException {
        return changes(
                "events retire",
                "projection " + projection,
                bound -> bound.store().projections().retire(projection) ? 1 : 0);
    }

    /**
     * Deletes the key of a person. Returns false if there is none.
     *
     * <p>The audit row outlasts the erasure. So it names only the stream in which the erasure itself keeps the person's
     * id, and holds no reason: free text may describe the person.
     */
    public boolean erase(String person) throws SQLException {
        var action = new Action(who, "events erase", "stream tidings-person/" + person, "");
        return service.act(action, bound -> bound.store().personalKeys().erase(person) ? 1 : 0) > 0;
    }

    /** Makes another version of a projection live. */
    public SwitchResult switchTo(String projection, Differences differences, Duration atMost) {
        var about = "projection " + projection + (differences == Differences.ACCEPTED ? ", differences accepted" : "");
        var action = new Action(who, "events switch", about, why);
        return ((JoinedSwitch) service.store().projections())
                .switchTo(projection, differences, atMost, transaction -> service.audit(transaction, action, 1));
    }

    private boolean changes(String what, String about, Service.Change change) throws SQLException {
        return service.act(new Action(who, what, about, why), change) > 0;
    }
}
