package dev.tidings.postgres.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.saga.SagaViews;
import dev.tidings.internal.saga.SagaViews.FailingRow;
import dev.tidings.internal.saga.SagaViews.TransitionRow;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.postgres.internal.jdbc.StoredText;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sagas and their logs, for people. */
public final class PostgresSagas implements Sagas {

    private static final String BY_KEY = "select * from {schema}.saga_find(?, ?)";

    private static final String BY_ID = "select * from {schema}.saga_find(?)";

    private static final String LIST = "select * from {schema}.saga where {filter} order by id desc limit ?";

    private static final String ABOUT =
            "select * from {schema}.saga where key = any(?) or correlation_id = any(?) order by id limit 100";

    private static final String LOG = """
        select at, cause, cause_id, from_status, to_status, steps, changed
          from {schema}.saga_transition where saga = ? order by revision""";

    /** Stores a request only if the saga has a status that allows it. */
    private static final String ASK = """
        update {schema}.saga set request = ?, request_reason = ?, due_at = clock_timestamp()
         where id = ? and status = any(?)""";

    private final Database database;
    private final String byKey;
    private final String byId;
    private final String list;
    private final String about;
    private final String log;
    private final String ask;

    public PostgresSagas(Database database, Schema schema) {
        this.database = database;
        this.byKey = schema.in(BY_KEY);
        this.byId = schema.in(BY_ID);
        this.list = schema.in(LIST);
        this.about = schema.in(ABOUT);
        this.log = schema.in(LOG);
        this.ask = schema.in(ASK);
    }

    @Override
    public @Nullable SagaView find(String name, String key) {
        return SagaViews.onlyOne(views(byKey + " limit 2", statement -> {
            statement.setString(1, name);
            statement.setString(2, key);
        }));
    }

    @Override
    public @Nullable SagaView find(String name, String key, String tenant) {
        return first(byKey + " where tenant = ?", statement -> {
            statement.setString(1, name);
            statement.setString(2, key);
            statement.setString(3, tenant);
        });
    }

    @Override
    public @Nullable SagaView find(UUID id) {
        return first(byId, statement -> statement.setObject(1, id));
    }

    /** Finds sagas by correlation id or business key. */
    public List<SagaView> about(Collection<String> ids) {
        return views(about, statement -> {
            var array = SqlArrays.of(statement.getConnection(), "text", ids, id -> id);
            statement.setArray(1, array);
            statement.setArray(2, array);
        });
    }

    @Override
    public List<SagaView> list(SagaFilter filter, int limit) {
        var status = filter.status();
        // A literal, because each partial index covers only some statuses.
        var conditions = (filter.name() == null ? "true" : "name = ?")
                + (status == null ? "" : " and status = '" + status.name() + "'");
        return views(list.replace("{filter}", conditions), statement -> {
            int i = 0;
            if (filter.name() != null) statement.setString(++i, filter.name());
            statement.setInt(++i, limit);
        });
    }

    private interface Binding {
        void of(PreparedStatement statement) throws SQLException;
    }

    private @Nullable SagaView first(String sql, Binding binding) {
        var found = views(sql, binding);
        return found.isEmpty() ? null : found.getFirst();
    }

    private List<SagaView> views(String sql, Binding binding) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(sql)) {
                binding.of(statement);
                var views = new ArrayList<SagaView>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) views.add(view(rows));
                }
                return views;
            }
        });
    }

    private static SagaView view(ResultSet row) throws SQLException {
        return SagaViews.of(
                PostgresSagaStore.saga(row),
                failing(row),
                requireNonNull(SqlTimes.instant(row, "begun_at")),
                requireNonNull(SqlTimes.instant(row, "changed_at")));
    }

    private static @Nullable Failing failing(ResultSet row) throws SQLException {
        var last = SqlTimes.instant(row, "failed_at");
        return last == null ? null : new FailingRow(row.getInt("failures"), last, row.getString("failure"));
    }

    @Override
    public List<SagaTransition> log(UUID id) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(log)) {
                statement.setObject(1, id);
                var all = new ArrayList<SagaTransition>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) all.add(transition(rows));
                }
                return all;
            }
        });
    }

    public static SagaTransition transition(ResultSet row) throws SQLException {
        var from = row.getString("from_status");
        return new TransitionRow(
                requireNonNull(SqlTimes.instant(row, "at")),
                row.getString("cause"),
                row.getString("cause_id"),
                from == null ? null : SagaStatus.valueOf(from),
                SagaStatus.valueOf(row.getString("to_status")),
                row.getString("steps"),
                row.getString("changed"));
    }

    @Override
    public boolean request(UUID id, SagaRequest request, String why) {
        var statuses = Arrays.stream(SagaStatus.values())
                .filter(request::isFor)
                .map(Enum::name)
                .toList();
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(ask)) {
                statement.setString(1, request.name());
                statement.setString(2, StoredText.of(why));
                statement.setObject(3, id);
                statement.setArray(4, SqlArrays.of(connection, "text", statuses, status -> status));
                return statement.executeUpdate() == 1;
            }
        });
    }
}
