package dev.tidings.operations.doctor;

import dev.tidings.operations.text.Ages;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.util.List;
import javax.sql.DataSource;

/**
 * Check that the clocks of this machine and the database agree. Leases use the database's clock, events that of their
 * machine.
 */
final class DatabaseClock implements Check {

    private static final String CODE = "clock-difference";
    private static final Duration TOLERATED = Duration.ofSeconds(1);

    private final DataSource database;
    private final InstantSource here;

    DatabaseClock(DataSource database, InstantSource here) {
        this.database = database;
        this.here = here;
    }

    @Override
    public String about() {
        return "clock";
    }

    @Override
    public List<Finding> look() throws SQLException {
        try (var connection = database.getConnection();
                var statement = connection.prepareStatement("select clock_timestamp()")) {
            var before = here.instant();
            try (var row = statement.executeQuery()) {
                row.next();
                var there = row.getObject(1, OffsetDateTime.class).toInstant();
                return List.of(judge(before, there, here.instant()));
            }
        }
    }

    /**
     * Judges the difference. The database read its clock at an unknown moment between {@code before} and {@code after}.
     */
    static Finding judge(Instant before, Instant there, Instant after) {
        var ahead = Duration.between(after, there);
        var behind = Duration.between(there, before);
        if (ahead.compareTo(TOLERATED) <= 0 && behind.compareTo(TOLERATED) <= 0)
            return Finding.note(CODE, "clock", "this machine and the database agree within a second");
        var difference = ahead.isPositive() ? Ages.text(ahead) + " ahead of" : Ages.text(behind) + " behind";
        return Finding.warning(
                CODE,
                "clock",
                "the database's clock is " + difference + " this machine's",
                "Set both clocks by NTP, and those of the services. Otherwise ages and retention times are wrong.");
    }
}
