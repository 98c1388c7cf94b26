package dev.tidings.operations.saga;

import dev.tidings.operations.AgeRange;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.saga.Sagas.SagaFilter;
import dev.tidings.saga.Sagas.SagaView;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Finds whole sagas by conditions that only operators have. */
public final class SagaLookup {

    /** The index of keys begins with the name, so each name costs one look-up. */
    private static final String WITH_KEY = """
        select s.id from {names} n
         cross join lateral (select id from {schema}.saga where name = n.value and key = ? offset 0) s""".replace("{names}", SagaCounts.NAMES);

    /** The status is a literal, because each partial index covers only some statuses. */
    private static final String CHANGED = """
        select id from {schema}.saga where (?::text is null or name = ?) and {status} and {ages} order by id desc limit ?""";

    private SagaLookup() {}

    /** Returns the sagas of any name that have this business key. */
    public static List<SagaView> withKey(Service service, String key) throws SQLException {
        return views(
                service,
                ByIndex.read(service, bound -> bound.query(WITH_KEY, row -> row.getObject(1, UUID.class), key)));
    }

    /** Returns the newest sagas whose last change has such an age. */
    public static List<SagaView> list(Service service, SagaFilter filter, AgeRange changed, int limit)
            throws SQLException {
        if (changed.isAny()) return service.store().sagas().list(filter, limit);
        var status = filter.status();
        var sql = CHANGED.replace("{status}", status == null ? "true" : "status = '" + status.name() + "'")
                .replace("{ages}", changed.sql("changed_at"));
        return views(
                service, service.query(sql, row -> row.getObject(1, UUID.class), filter.name(), filter.name(), limit));
    }

    private static List<SagaView> views(Service service, List<UUID> ids) {
        var sagas = service.store().sagas();
        return ids.stream().flatMap(id -> Stream.ofNullable(sagas.find(id))).toList();
    }
}
