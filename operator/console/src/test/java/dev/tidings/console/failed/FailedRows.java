package dev.tidings.console.failed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.console.TestConsole;
import dev.tidings.console.TestDatabase;
import java.util.HexFormat;
import java.util.List;

/** Test data in the tables of one service. */
record FailedRows(TestDatabase database, String schema) {

    private static final String UNHANDLED = """
        insert into %s.unhandled (queue, state, source, message_id, type, subject, blocks, due_at, attempts, ended,
               first_failure, last_failure, reason, detail, exception, stack, exchange, routing_key, properties, body)
        select ?, ?, '/users', gen_random_uuid(), 'user.created', 'user-' || i, false,
               case when ? then now() + interval '1 hour' end, 5, 5, now() - interval '1 hour', clock_timestamp(),
               'handler-failed', 'no room ' || i, ?, 'at mails.Handler', 'user.events', 'user.created',
               '{"contentType": "application/json", "headers": {"tenant": "north"}}', '{"a":1}'
          from generate_series(1, ?) i""";

    FailedRows(TestConsole console) {
        this(console.database(), TestConsole.ORDERS);
    }

    FailedRows dead(int count, String queue, String exception) {
        database.execute(UNHANDLED.formatted(schema), queue, "DEAD", false, exception, count);
        return this;
    }

    FailedRows retries(int count, String queue) {
        database.execute(UNHANDLED.formatted(schema), queue, "RETRY", true, "java.io.IOException", count);
        return this;
    }

    /** Adds a dead letter with this body. */
    FailedRows dead(byte[] body) {
        dead(1, "mails", "java.io.IOException");
        return set("body = ? where id = (select max(id) from " + schema + ".unhandled)", (Object) body);
    }

    FailedRows dead(String body) {
        return dead(body.getBytes(UTF_8));
    }

    FailedRows set(String assignments, Object... arguments) {
        database.execute("update " + schema + ".unhandled set " + assignments, arguments);
        return this;
    }

    /** Adds a row to lane 1 of the outbox. */
    FailedRows held(int id, boolean isGivenUp) {
        database.execute("""
            insert into %s.outbox (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                   media_type, correlation_id, body, held_until, reason, given_up_at)
            values (1, ?, 'order-7', true, 'payment.commands', 'payment.charge', ?, '/orders', 'payment.charge', now(), '', '',
                    '{}', case when ? then 'infinity' else now() + interval '1 minute' end, 'no queue is bound',
                    case when ? then now() end)""".formatted(schema), id, "m" + id, isGivenUp, isGivenUp);
        return this;
    }

    FailedRows scheduled(int count) {
        database.execute("""
            insert into %s.scheduled (source, message_id, due_at, lane, subject, must_route, exchange, routing_key, type, time,
                   media_type, correlation_id, body)
            select '/orders', 'm' || i, now() + interval '1 day', 1, 'order-' || i, false, 'order.events', 'order.expired',
                   'order.expired', now(), '', 'c', '{}' from generate_series(1, ?) i""".formatted(schema), count);
        return this;
    }

    List<String> states() {
        return database.strings("select state from " + schema + ".unhandled order by id");
    }

    /** Returns the edited bodies, in the order of their letters. */
    List<String> edited() {
        return database
                .strings("select encode(edited_body, 'hex') from " + schema
                        + ".unhandled where edited_body is not null order by id")
                .stream()
                .map(hex -> new String(HexFormat.of().parseHex(hex), UTF_8))
                .toList();
    }

    List<String> audit() {
        return database.strings(
                "select concat_ws(' | ', who, what, about, why, count) from " + schema + ".operator_audit order by id");
    }
}
