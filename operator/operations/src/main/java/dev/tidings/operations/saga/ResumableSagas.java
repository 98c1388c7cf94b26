package dev.tidings.operations.saga;

import dev.tidings.operations.Action;
import dev.tidings.operations.AgeRange;
import dev.tidings.operations.Service;
import dev.tidings.saga.SagaRequest;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stuck sagas of one service that a person resumes together. A saga with a pending request is never among them, so that
 * they replace nobody's decision to skip a step.
 *
 * @param hasMore whether the selection has more than {@link #MOST} sagas
 */
public record ResumableSagas(List<SagaSummary> sagas, boolean hasMore) {

    /** One action resumes at most so many sagas, in one transaction. */
    public static final int MOST = 1_000;

    /** The longest stuck come first, so that a repeated action does not take those again that got stuck again. */
    private static final String SELECT = """
        select {columns} from {schema}.saga
         where id = any(array(select id from (select id, changed_at from {schema}.saga
                                               where status = 'STUCK' and request is null and (?::text is null or name = ?)
                                                 and {ids} and {ages} limit 50000) s
                               order by changed_at, id limit ?))
         order by changed_at, id""".replace("{columns}", SagaSummary.COLUMNS);

    /** A locked saga is moving, or is getting another request. */
    private static final String LOCK = """
        select id from {schema}.saga
         where id = any(?) and status = 'STUCK' and request is null and changed_at <= ? for update skip locked""";

    /** Each saga gets the row that a request to it alone would write, so that its own trail is complete. */
    private static final String AUDIT = """
        insert into {schema}.operator_audit (who, what, about, why, count)
        select ?, ?, 'saga ' || id, ?, 1 from unnest(?::uuid[]) id""";

    /**
     * @param ids empty for any id
     * @param name null for any name
     */
    public static ResumableSagas of(Service service, List<UUID> ids, @Nullable String name, AgeRange changed)
            throws SQLException {
        var sql = SELECT.replace("{ids}", ids.isEmpty() ? "cardinality(?::uuid[]) = 0" : "id = any(?)")
                .replace("{ages}", changed.sql("changed_at"));
        var sagas = service.query(sql, SagaSummary::read, name, name, ids.toArray(UUID[]::new), MOST + 1);
        return new ResumableSagas(sagas.stream().limit(MOST).toList(), sagas.size() > MOST);
    }

    public List<UUID> ids() {
        return sagas.stream().map(SagaSummary::id).toList();
    }

    public Instant lastChange() {
        return sagas.isEmpty() ? Instant.EPOCH : sagas.getLast().changed();
    }

    /**
     * Stores the requests together with their audit rows, and returns their number.
     *
     * @param lastChange that of the selection which the person saw. A saga that has changed later is left alone
     */
    public static long resume(Service service, List<UUID> ids, Instant lastChange, String who, String why)
            throws SQLException {
        var action = new Action(who, "saga resume", "", why);
        return service.inTransaction(bound -> {
            var locked = bound.query(LOCK, row -> row.getObject(1, UUID.class), ids.toArray(UUID[]::new), lastChange);
            var sagas = bound.store().sagas();
            for (var id : locked) sagas.request(id, SagaRequest.RESUME, why);
            return bound.update(AUDIT, action.who(), action.what(), action.why(), locked.toArray(UUID[]::new));
        });
    }

    public ObjectNode json(long requested) {
        return JsonMapper.shared()
                .createObjectNode()
                .put("selected", sagas.size())
                .put("requested", requested)
                .put("hasMore", hasMore);
    }
}
