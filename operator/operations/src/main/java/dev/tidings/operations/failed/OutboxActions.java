package dev.tidings.operations.failed;

import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.util.List;

/** The actions of one person on rows that the relay has given up. Other rows belong to the relay, and do not change. */
public final class OutboxActions {

    private static final String CHOSEN =
            " where given_up_at is not null and (lane, id) in (select * from unnest(?::smallint[], ?::bigint[]))";

    private static final String NAMES =
            "select type || ' ' || message_id from {schema}.outbox" + CHOSEN + " order by lane, id";
    private static final String SEND = "update {schema}.outbox set given_up_at = null, held_until = now()" + CHOSEN;
    private static final String DELETE = "delete from {schema}.outbox" + CHOSEN;

    private final Service service;
    private final String who;

    public OutboxActions(Service service, String who) {
        this.service = service;
        this.who = who;
    }

    /** Lets the relay try the rows again, and returns their number. */
    public long sendAgain(List<OutboxKey> keys, String why) throws SQLException {
        return change(SEND, "outbox send", keys, why);
    }

    /**
     * Deletes the rows for good, and returns their number.
     *
     * @throws IllegalArgumentException if the reason is blank
     */
    public long delete(List<OutboxKey> keys, String why) throws SQLException {
        if (why.isBlank()) throw new IllegalArgumentException("Deleting rows needs a reason.");
        return change(DELETE, "outbox delete", keys, why);
    }

    /** The audit row names the messages, because a key says nothing once its row is gone. */
    private long change(String sql, String what, List<OutboxKey> keys, String why) throws SQLException {
        var lanes = keys.stream().mapToInt(OutboxKey::lane).toArray();
        var numbers = keys.stream().mapToLong(OutboxKey::number).toArray();
        var about = String.join(", ", service.query(NAMES, row -> row.getString(1), lanes, numbers));
        return service.act(new Action(who, what, about, why), bound -> bound.update(sql, lanes, numbers));
    }
}
