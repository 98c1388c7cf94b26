package dev.tidings.operations.audit;

import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/**
 * The brokers and the databases on which a service has run. An earlier release has recorded none.
 *
 * @param brokers the last one comes last, and so for the databases
 * @param hasMoved whether the database is another than in the service's last run
 */
record Places(List<Place> brokers, List<Place> databases, boolean hasMoved) {

    static final Places NONE = new Places(List.of(), List.of(), false);

    /** Instances of a service reach a new broker within this time of each other. */
    private static final Duration MOVE = Duration.ofMinutes(1);

    /** After a restore, the present version of a service starts within this time of the first one. */
    private static final Duration DEPLOYED_WITHIN = Duration.ofHours(1);

    private static final String ALL =
            "select name, address, since, seen_at from {schema}.archive_place where kind = ? order by seen_at";

    /**
     * Names the database as {@code archive_locate} does. A standby has another name than its primary, and an earlier release
     * runs without naming it.
     */
    private static final String IS_OTHER = """
        select from pg_database where datname = current_database() and not pg_is_in_recovery()
           and concat_ws('/', extract(epoch from pg_postmaster_start_time()), oid, '{schema}.archive_place'::regclass::oid) <> ?
           and not exists (select from {schema}.archive_instance where seen_at > ?::timestamptz + interval '15 seconds')""";

    record Place(String name, String address, Instant since, Instant seenAt) {

        private List<String> whole() {
            return List.of(name, address);
        }
    }

    static Places of(Service service) throws SQLException {
        if (!Archive.mayRead(service, "archive_place")) return NONE;
        Service.Row<Place> read =
                row -> new Place(row.getString(1), row.getString(2), Archive.timeIn(row, 3), Archive.timeIn(row, 4));
        var databases = service.query(ALL, read, "database");
        return new Places(
                service.query(ALL, read, "broker"),
                databases,
                !databases.isEmpty()
                        && !service.query(
                                        IS_OTHER,
                                        row -> true,
                                        databases.getLast().name(),
                                        databases.getLast().seenAt())
                                .isEmpty());
    }

    boolean surelyDiffer(Places other) {
        return areKnown(other) && !share(other, Place::name);
    }

    boolean shareBroker(Places other) {
        return share(other, Place::whole);
    }

    boolean shareBrokerNow(Places other) {
        return areKnown(other)
                && brokers.getLast().whole().equals(other.brokers.getLast().whole());
    }

    /** Returns whether both have last run on different brokers at the same time, like a copy and its original. */
    boolean haveParted(Places other) {
        if (!areKnown(other)) return false;
        var one = brokers.getLast();
        var two = other.brokers.getLast();
        return !one.name().equals(two.name())
                && Collections.max(List.of(one.since(), two.since()))
                        .plus(MOVE)
                        .isBefore(Collections.min(List.of(one.seenAt(), two.seenAt())));
    }

    private boolean areKnown(Places other) {
        return !brokers.isEmpty() && !other.brokers.isEmpty();
    }

    private boolean share(Places other, Function<Place, Object> part) {
        return !Collections.disjoint(
                brokers.stream().map(part).toList(),
                other.brokers.stream().map(part).toList());
    }

    /** Returns whether a restore may have lost the record that a binding existed at an earlier time already. */
    boolean mayHaveForgotten(Instant recordedAt, Instant earlier) {
        for (int i = 1; i < databases.size(); i++)
            if (earlier.isAfter(databases.get(i - 1).seenAt())
                    && earlier.isBefore(databases.get(i).since())
                    && recordedAt.isBefore(databases.get(i).since().plus(DEPLOYED_WITHIN))) return true;
        return false;
    }
}
