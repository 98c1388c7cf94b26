package dev.tidings.console.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.console.TestDatabase;

/** Rows to search in the service {@code orders}. */
record FindRows(TestDatabase database) {

    static final String MESSAGE = "0194f1c2-7c1e-7a55-b1d0-3f6e5a0c9d11";
    static final String SAGA = "0195abcd-7c1e-7a55-b1d0-3f6e5a0c9d12";

    FindRows letters(int count, byte[] body) {
        database.execute("""
            insert into orders.unhandled (queue, state, source, message_id, type, subject, blocks, attempts, ended, first_failure,
                last_failure, reason, detail, exception, stack, exchange, routing_key, properties, body)
            select 'mails.queue', 'DEAD', '/users', 'm-' || n + i, 'user.created', 'user-' || n + i, false, 1, 1, now(),
                   now(), 'handler-failed', 'the mailbox is full', 'MailRefused', 'at Handler', 'e', 'k', '{"headers": {}}', ?
              from generate_series(1, ?) i, (select count(*) as n from orders.unhandled) c""", body, count);
        return this;
    }

    FindRows letters(int count, String body) {
        return letters(count, body.getBytes(UTF_8));
    }

    /** Adds as many rows to the outbox, the schedule and the sagas, with the word in each body and state. */
    FindRows others(int count, String word) {
        database.execute("""
            insert into orders.outbox (lane, id, must_route, exchange, routing_key, message_id, source, type, time, media_type,
                                       correlation_id, body)
            select i %% 4, i, false, 'e', 'k', 'out-' || i, '/orders', 'bill.due', now(), '', 'c', '%2$s' from generate_series(1, %1$d) i;
            insert into orders.scheduled (source, message_id, due_at, lane, must_route, exchange, routing_key, type, time,
                                          media_type, correlation_id, body)
            select '/orders', 'later-' || i, now(), 1, false, 'e', 'k', 'bill.late', now(), '', 'c', '%2$s' from generate_series(1, %1$d) i;
            insert into orders.saga (id, name, version, key, status, state, progress, correlation_id)
            select lpad(to_hex(i), 32, '0')::uuid, 'refund', 1, 'r-' || i, 'STUCK', '{"to": "%2$s"}', '{}', 'c'
              from generate_series(1, %1$d) i""".formatted(count, word));
        return this;
    }

    /** Adds a handled message, its saga, a stream, a queue and a type. */
    FindRows story() {
        database.execute("""
            insert into orders.message_history (day, at, message_id, correlation_id, type, subject, event, place, attempt)
            values (0, now(), '%s', 'request-1', 'order.placed', 'Order-4711', 'HANDLED', 'q', 1);
            insert into orders.saga (id, name, version, key, status, state, progress, correlation_id)
            values ('%s', 'purchase', 1, 'key-88', 'RUNNING', '{}', '{}', 'request-1');
            select orders.event_append_one('cart', 'basket-5', -1, 'e', 's', 't', 'x:1.0.0', now(), 'request-1', null, '{}');
            insert into orders.service_queue (source, queue, is_lasting) values ('/orders', 'stock.queue', true);
            insert into orders.service_binding values ('/orders', 'stock.queue', 'shelf.emptied', 'e', 'k')""".formatted(MESSAGE, SAGA));
        return this;
    }
}
