package dev.tidings.postgres.internal.service;

import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.spi.DatabaseOutage;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

public record PostgresBrokerNotes(Database database, Schema schema) implements BrokerNotes {

    /** Only a service on Kafka, with a bridge, or with several exchanges for a type, needs rights on it. */
    public static final String TABLE = "service_broker_note";

    private static final String READ = "select key, value from {schema}.service_broker_note";

    /** Writers take turns, because they could otherwise deadlock. The driver sends it as one transaction. */
    private static final String WRITE = """
        select pg_advisory_xact_lock(hashtext('tidings notes'), hashtext('{schema}'));
        delete from {schema}.service_broker_note where key = any(?);
        insert into {schema}.service_broker_note (key, value)
        select * from unnest(?::text[], ?::text[])
            on conflict (key) do update set value = excluded.value""";

    @Override
    public Map<String, String> read() {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(READ));
                    var rows = statement.executeQuery()) {
                var notes = new HashMap<String, String>();
                while (rows.next()) notes.put(rows.getString(1), rows.getString(2));
                return notes;
            }
        });
    }

    @Override
    public void write(Map<String, String> changed, Set<String> removed) {
        var sorted = new TreeMap<>(changed);
        database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(WRITE))) {
                statement.setArray(1, connection.createArrayOf("text", removed.toArray()));
                statement.setArray(
                        2, connection.createArrayOf("text", sorted.keySet().toArray()));
                statement.setArray(
                        3, connection.createArrayOf("text", sorted.values().toArray()));
                return statement.execute();
            } catch (SQLException e) {
                if (DatabaseOutage.isConflict(e))
                    throw new UnavailableException("another instance writes the notes", e);
                throw e;
            }
        });
    }
}
