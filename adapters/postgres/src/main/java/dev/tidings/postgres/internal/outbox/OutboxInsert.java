package dev.tidings.postgres.internal.outbox;

import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Reservation;
import dev.tidings.internal.store.Reservation.Purpose;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The statement that inserts one row of the outbox. It has a form for each way to link the row and to reserve it.
 *
 * <p>The transaction gets its own id, and the subject's lock, before it draws the row's id, because arguments are
 * evaluated first. So when somebody sees a row, each transaction that may still add a lower id to the lane already has
 * its transaction id. And the ids of a subject rise with its links.
 *
 * @param purpose null if the row is left to the relay
 */
record OutboxInsert(Linked linked, Reservation.@Nullable Purpose purpose) {

    private static final String LINK = "link as materialized (select {schema}.outbox_link_event(?, ?, ?, ?, ?, ?))";

    private static final String IS_NEXT =
            "{schema}.outbox_is_next(case when pg_postmaster_start_time() = ? then ? end, ?, ?::regclass, ?, ?, ?)";

    private static final String RESERVED_UNTIL = "clock_timestamp() + interval '" + Outbox.LASTS.toMillis() + " ms'";

    /** When the row gets its link. */
    enum Linked {
        NEVER,
        NOW,
        AT_COMMIT
    }

    static OutboxInsert of(PendingMessage message, Reservation.@Nullable Purpose purpose) {
        var linking = message.linking();
        return new OutboxInsert(
                linking == null ? Linked.NEVER : linking.isAtCommit() ? Linked.AT_COMMIT : Linked.NOW, purpose);
    }

    /** A withheld row returns its id negative. Returning a column would need a further right. */
    String sql() {
        boolean linksNow = linked == Linked.NOW;
        var with = new StringJoiner(", ", "with ", "\n").setEmptyValue("");
        var columns = "";
        var values = "";
        var returning = "";
        if (linksNow) with.add(LINK);
        if (linked == Linked.AT_COMMIT) {
            columns = ", unlinked_in, has_new_id";
            values = ", pg_current_xact_id(), ?";
        }
        if (purpose != null) {
            boolean withholds = purpose != Purpose.SEND;
            with.add("verdict as (select " + (purpose == Purpose.WITHHOLD ? "false" : IS_NEXT)
                    + (linksNow ? " from link where link is not null)" : ")"));
            columns += ", ticket, reserved_until";
            values += ", ?, "
                    + (withholds ? RESERVED_UNTIL : "case when (table verdict) then " + RESERVED_UNTIL + " end");
            returning = "\nreturning case when (table verdict) then 1 else " + (withholds ? -1 : 0)
                    + " end * currval(?::regclass), " + (linksNow ? "(table link)" : "null::text");
        }
        return with
                + insert(
                        columns,
                        linksNow
                                ? "case when (table link) is not null then pg_current_xact_id() end"
                                : "pg_current_xact_id()",
                        linksNow ? "{schema}.outbox_linked_headers(?::json, (table link))" : "?::json",
                        values)
                + returning;
    }

    private static String insert(String columns, String before, String headers, String values) {
        return """
            insert into {schema}.outbox (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                                         media_type, correlation_id, traceparent, tracestate, body, headers%s)
            values (?, nextval(case when %s is not null then ?::regclass end), ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, %s%s)""".formatted(columns, before, headers, values);
    }
}
