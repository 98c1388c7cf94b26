package dev.tidings.operations.doctor;

import dev.tidings.internal.store.OutboxView.HeldBack;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.Service;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tables of one service during one examination. It reads the troubles and the outbox once for all checks. No query
 * counts beyond the bound. Not thread-safe.
 */
final class Tables {

    private static final String TROUBLES = "select code, name, rows, waited, why, subjects from {schema}.troubles(?)";

    /** The first row of a lane is its oldest, so the age is right even if the count stops. */
    private static final String PENDING = """
        select count(*), (extract(epoch from clock_timestamp() - least(
                   min(created_at) filter (where given_up_at is null),
                   (select min(r.created_at) from {schema}.outbox_lane l
                     cross join lateral (select created_at from {schema}.outbox
                                          where lane = l.lane and given_up_at is null order by id limit 1) r))) * 1000)::bigint
          from (select created_at, given_up_at from {schema}.outbox limit ?) o""";

    /** The order is that of the index outbox_due. */
    private static final String HELD = """
        select type, reason, count(*), given_up_at is not null
          from (select type, reason, given_up_at from {schema}.outbox where held_until is not null
                 order by lane + 0, held_until, id limit ?) o
         group by type, reason, given_up_at is not null order by count(*) desc, type, reason limit 100""";

    private final Service service;
    private final Bounds bounds;
    private @Nullable List<Found> troubles;
    private @Nullable Outbox outbox;

    Tables(Service service, Bounds bounds) {
        this.service = service;
        this.bounds = bounds;
    }

    /**
     * Where counts stop.
     *
     * @param troubles for the function {@code troubles}, which searches an index for each row of an ordered queue
     */
    record Bounds(int rows, int troubles) {

        /** The console asks every few seconds. */
        static final Bounds CONSOLE = new Bounds(10_000, 1_000);

        static final Bounds COMMAND = new Bounds(1_000_000, 1_000_000);
    }

    /** A row of the function {@code troubles}. */
    record Found(String code, String name, long count, Duration age, String why, long subjects) {}

    /** @param oldest the age of the oldest row that was not given up; null if there is none */
    record Outbox(long pending, @Nullable Duration oldest) {}

    Service service() {
        return service;
    }

    StoreInspection store() {
        return service.store();
    }

    String schema() {
        return store().schema();
    }

    int bound() {
        return bounds.rows();
    }

    List<Found> troubles(TroubleKind kind) throws SQLException {
        var all = troubles;
        if (all == null) troubles = all = service.query(TROUBLES, Tables::found, bounds.troubles());
        return all.stream().filter(each -> each.code().equals(kind.code())).toList();
    }

    private static Found found(ResultSet row) throws SQLException {
        return new Found(
                row.getString("code"),
                row.getString("name"),
                row.getLong("rows"),
                Duration.ofMillis(row.getLong("waited")),
                row.getString("why"),
                row.getLong("subjects"));
    }

    Outbox outbox() throws SQLException {
        var read = outbox;
        if (read == null)
            outbox = read = service.query(PENDING, row -> new Outbox(row.getLong(1), SqlTimes.age(row, 2)), bound())
                    .getFirst();
        return read;
    }

    List<HeldBack> held() throws SQLException {
        return service.query(
                HELD,
                row -> new HeldBack(row.getString(1), row.getString(2), row.getLong(3), row.getBoolean(4)),
                bound());
    }

    static long sum(List<Found> found) {
        return found.stream().mapToLong(Found::count).sum();
    }

    String count(long count) {
        return count(count, count);
    }

    /** Returns the count of a group as text. It is a minimum if all groups together have reached the bound. */
    String count(long count, long ofAllGroups) {
        return (ofAllGroups < bound() ? "" : "at least ") + count;
    }

    /** Returns a count of the function {@code troubles} as text, as {@link #count(long, long)} does. */
    String countFound(long count, long ofAllGroups) {
        return (ofAllGroups < bounds.troubles() ? "" : "at least ") + count;
    }

    String countFound(long count) {
        return countFound(count, count);
    }
}
