package dev.tidings.postgres.internal.monitoring;

import dev.tidings.Trouble;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.StoredText;
import dev.tidings.postgres.internal.saga.MissingSagaVersions;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The function {@code troubles}, and rows of {@code instance_trouble}. */
public final class PostgresTroubles implements TroubleRecords {

    /** Selects the queues that lack messages which healing may not or cannot bring, and the count. */
    public static final String MISSING =
            "select queue, missing as messages from {schema}.queue_cursor where missing > 0";

    /** Selects the queues that have got messages which their publishers have lost, as the last audit has counted them. */
    public static final String LOST = """
        select queue, sum(messages)::bigint as messages from {schema}.archive_loss
         where messages > 0 group by queue""";

    private static final String FIND = "select code, name, rows, waited, why from {schema}.troubles(?)"
            + " union all select 'messages-missing', queue, messages, null, '' from (" + MISSING + ") m"
            + " union all select 'changes-lost', queue, messages, null, '' from (" + LOST + ") l";

    /** Skips locked rows, because another instance deletes or renews them. */
    private static final String NOTE = """
        with expired as (
            delete from {schema}.instance_trouble
             where instance = any(array(select instance from {schema}.instance_trouble
                                         where expires_at < clock_timestamp() and instance <> ? for update skip locked)))
        insert into {schema}.instance_trouble (instance, codes, names, counts, ages, reasons, expires_at)
        values (?, ?, ?, ?, ?, ?, clock_timestamp() + ? * interval '1 ms')
            on conflict (instance) do update
           set codes = excluded.codes, names = excluded.names, counts = excluded.counts, ages = excluded.ages,
               reasons = excluded.reasons, expires_at = excluded.expires_at""";

    private static final String FORGET = "delete from {schema}.instance_trouble where instance = ?";

    private static final String LEASES = "select owner, expires_at from {schema}.outbox_relay where expires_at > now()";

    /** After this time, the next look is nearly due. */
    private static final int SECONDS = 5;

    private static final int LONGEST_TEXT = 1_000;

    private final Database database;
    private final Schema schema;

    public PostgresTroubles(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    @Override
    public List<Trouble> find() {
        var all = new ArrayList<>(ofFunction());
        all.addAll(MissingSagaVersions.in(database, schema));
        return all;
    }

    private List<Trouble> ofFunction() {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(FIND))) {
                statement.setQueryTimeout(SECONDS);
                statement.setInt(1, TroubleRecords.BOUND);
                var all = new ArrayList<Trouble>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) all.add(trouble(rows));
                }
                return all;
            }
        });
    }

    private static Trouble trouble(ResultSet row) throws SQLException {
        long waited = row.getLong("waited");
        var age = row.wasNull() ? null : Duration.ofMillis(waited);
        return new Trouble(
                row.getString("code"), row.getString("name"), row.getLong("rows"), age, row.getString("why"));
    }

    @Override
    public List<Lease> leases() {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(LEASES));
                    var rows = statement.executeQuery()) {
                var all = new ArrayList<Lease>();
                while (rows.next())
                    all.add(new TroubleRecords.Lease(
                            rows.getString(1), rows.getTimestamp(2).toInstant()));
                return all;
            }
        });
    }

    @Override
    public String address() {
        return database.home().address().map(address -> address + "/").orElse("") + schema.name();
    }

    @Override
    public void note(String instance, List<Trouble> troubles, Duration validity) {
        database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(troubles.isEmpty() ? FORGET : NOTE))) {
                statement.setQueryTimeout(SECONDS);
                statement.setString(1, instance);
                if (!troubles.isEmpty()) bind(statement, instance, troubles, validity);
                return statement.executeUpdate();
            }
        });
    }

    private static void bind(PreparedStatement statement, String instance, List<Trouble> troubles, Duration validity)
            throws SQLException {
        var connection = statement.getConnection();
        var ages = new Object[troubles.size()];
        for (int i = 0; i < ages.length; i++) {
            var age = troubles.get(i).age();
            if (age != null) ages[i] = age.toMillis();
        }
        statement.setString(2, instance);
        statement.setArray(3, texts(connection, troubles, Trouble::code));
        statement.setArray(4, texts(connection, troubles, Trouble::name));
        statement.setArray(
                5,
                connection.createArrayOf(
                        "int8", troubles.stream().map(Trouble::count).toArray()));
        statement.setArray(6, connection.createArrayOf("int8", ages));
        statement.setArray(7, texts(connection, troubles, Trouble::reason));
        statement.setLong(8, validity.toMillis());
    }

    private static Array texts(Connection connection, List<Trouble> troubles, Function<Trouble, String> part)
            throws SQLException {
        var texts = troubles.stream()
                .map(part)
                .map(text ->
                        StoredText.of(text.length() > LONGEST_TEXT ? text.substring(0, LONGEST_TEXT) + "…" : text));
        return connection.createArrayOf("text", texts.toArray());
    }
}
