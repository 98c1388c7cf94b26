package dev.tidings.postgres.internal.eventstore;

import dev.tidings.internal.store.PersonalKeys;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** Rows of {@code personal_key}. */
public final class PostgresPersonalKeys implements PersonalKeys {

    private static final String OF_PERSON =
            "select id, ?::text as person, master, wrapped from {schema}.personal_key_of(?, ?, ?, ?)";

    private static final String NAMED = "select id, person, master, wrapped from {schema}.personal_keys(?)";

    private static final String MASTERS = "select {schema}.personal_key_masters()";

    private static final String ERASE = "select {schema}.personal_key_erase(?)";

    private final Database database;
    private final String ofPerson;
    private final String named;
    private final String masters;
    private final String erase;

    public PostgresPersonalKeys(Database database, Schema schema) {
        this.database = database;
        this.ofPerson = schema.in(OF_PERSON);
        this.named = schema.in(NAMED);
        this.masters = schema.in(MASTERS);
        this.erase = schema.in(ERASE);
    }

    @Override
    public StoredKey keyOf(Connection transaction, StoredKey proposed) throws SQLException {
        try (var statement = transaction.prepareStatement(ofPerson)) {
            statement.setString(1, proposed.person());
            statement.setString(2, proposed.person());
            statement.setObject(3, proposed.id());
            statement.setString(4, proposed.master());
            statement.setString(5, proposed.wrapped());
            return keys(statement).getFirst();
        }
    }

    @Override
    public List<StoredKey> named(Connection connection, Collection<UUID> ids) throws SQLException {
        try (var statement = connection.prepareStatement(named)) {
            statement.setArray(1, SqlArrays.of(connection, "uuid", ids, id -> id));
            return keys(statement);
        }
    }

    @Override
    public List<StoredKey> named(Collection<UUID> ids) {
        return database.ask(connection -> named(connection, ids));
    }

    @Override
    public Set<String> masters() {
        return database.ask(connection -> new TreeSet<>(SqlTexts.strings(connection, masters)));
    }

    private static List<StoredKey> keys(PreparedStatement statement) throws SQLException {
        try (var rows = statement.executeQuery()) {
            var keys = new ArrayList<StoredKey>();
            while (rows.next())
                keys.add(new StoredKey(
                        rows.getObject("id", UUID.class),
                        rows.getString("person"),
                        rows.getString("master"),
                        rows.getString("wrapped")));
            return keys;
        }
    }

    @Override
    public boolean erase(Connection transaction, String person) throws SQLException {
        try (var statement = transaction.prepareStatement(erase)) {
            statement.setString(1, person);
            try (var row = statement.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        }
    }

    @Override
    public boolean erase(String person) {
        return database.ask(connection -> erase(connection, person));
    }
}
