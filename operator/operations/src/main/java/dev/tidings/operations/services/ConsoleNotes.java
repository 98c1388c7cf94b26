package dev.tidings.operations.services;

import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The notes that consoles leave for each other in the tables of one service. All times are the database's. */
public record ConsoleNotes(Service service) {

    private static final String PURGE = """
        delete from {schema}.operator_note
         where key in (select key from {schema}.operator_note where expires_at < now() for update skip locked)""";

    private static final String WRITE = """
        insert into {schema}.operator_note (key, value, expires_at) values (?, ?, now() + ? * interval '1 ms')
            on conflict (key) do update
           set value = excluded.value, written_at = excluded.written_at, expires_at = excluded.expires_at""";

    private static final String READ = """
        select value, (extract(epoch from clock_timestamp() - written_at) * 1000)::bigint
          from {schema}.operator_note where key = ? and expires_at > now()""";

    private static final String REMOVE = "delete from {schema}.operator_note where key = ? and expires_at > now()";

    /** Asks the catalogue, because a missing table or right would write an error to the server's log at each poll. */
    private static final String IS_WRITABLE = """
        select from pg_class c where c.oid = to_regclass('{schema}.operator_note') and not pg_is_in_recovery()
           and has_table_privilege(c.oid, 'select') and has_table_privilege(c.oid, 'insert')
           and has_table_privilege(c.oid, 'update') and has_table_privilege(c.oid, 'delete')""";

    public record Note(String value, Duration age) {}

    /** Returns false for a role that only reads. */
    public boolean areUsable() throws SQLException {
        return !service.query(IS_WRITABLE, row -> true).isEmpty();
    }

    public void write(String key, String value, Duration life) throws SQLException {
        service.update(PURGE);
        service.update(WRITE, key, value, life.toMillis());
    }

    /** Returns null if there is no such note, or it has expired. */
    public @Nullable Note read(String key) throws SQLException {
        var notes = service.query(READ, row -> new Note(row.getString(1), Duration.ofMillis(row.getLong(2))), key);
        return notes.isEmpty() ? null : notes.getFirst();
    }

    /** Returns whether the note was there. Of several callers, only one gets true. */
    public boolean remove(String key) throws SQLException {
        return service.update(REMOVE, key) > 0;
    }
}
