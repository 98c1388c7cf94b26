package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Load;
import java.sql.SQLException;

/** Keys in the reader's inbox, as if it had handled messages of the benchmark at an even rate for six days. */
final class OldKeys {

    private OldKeys() {}

    /** The ids are UUIDv7 with the message's time, like those of Tidings. */
    static void insert(DatabaseStage database, String schema, int keys) throws SQLException {
        database.execute("""
            select %1$s.inbox_add_day((now() at time zone 'UTC')::date - back) from generate_series(1, 6) back;
            insert into %1$s.inbox (consumer, source, id, time, handled_at)
            select '%2$s', 'urn:tidings:benchmarks',
                   overlay(lpad(to_hex(millis), 12, '0') placing '-' from 9 for 0) || '-7000-8000-' || lpad(to_hex(i), 12, '0'),
                   to_timestamp(millis / 1000.0), to_timestamp(millis / 1000.0)
              from generate_series(1, %3$s) i,
                   lateral (select %4$s - 6 * 86400000::bigint * (%3$s - i) / %3$s as millis) m
            """.formatted(schema, Load.QUEUE, keys, System.currentTimeMillis()));
        database.tidy(schema + ".inbox");
    }
}
