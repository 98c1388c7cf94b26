package dev.tidings.console.audit;

import static dev.tidings.console.TestConsole.ORDERS;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.console.TestConsole;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Two services. The queue for receipts has gone back by ten minutes, and has forgotten the last three of 40 orders. */
public final class RestoredShop {

    public static final String EMAILS = "emails";
    public static final String RECEIPTS = "email.receipt.queue";
    public static final String IN_BODY = "ada@example.org";

    private RestoredShop() {}

    @EventType("order.confirmed")
    public record Confirmed(@Subject String order, String email) {}

    /** Returns the orders whose receipt is sent from now on. */
    public static List<String> open(TestConsole console) {
        var sent = new CopyOnWriteArrayList<String>();
        console.addService(EMAILS);
        console.database().execute("delete from orders.outbox_relay"); // only the first instance answers
        console.run(
                EMAILS,
                service -> service.subscribe(Subscription.of(RECEIPTS)
                                .on(
                                        Confirmed.class,
                                        (message, tx) -> sent.add(message.data().order())))
                        .subscribe(Subscription.of("email.review.queue").on(Confirmed.class, (message, tx) -> {})));
        console.run(ORDERS, service -> service.types(Confirmed.class))
                .inTransaction(tx -> tx.publishAll(IntStream.range(4701, 4741)
                        .mapToObj(order -> new Confirmed(String.valueOf(order), IN_BODY))
                        .toList()));
        var database = console.database();
        await().until(() ->
                database.count("select (select count(*) from emails.inbox) + count(*) from orders.archive") == 120);
        sent.clear();
        database.execute("""
                update orders.archive set sent_at = sent_at - interval '10 minutes', created_at = created_at - interval '10 minutes';
                insert into orders.archive_type select exchange, '', type, min(sent_at) from orders.archive group by exchange, type
                    on conflict (exchange, queue, type) do update set first = excluded.first;
                insert into orders.archive_reader
                select queue, exchange, routing_key, now() - interval '1 minute' from emails.service_binding where queue = 'email.receipt.queue'
                    on conflict (queue, exchange, pattern) do update set reached = excluded.reached;
                delete from emails.inbox
                 where consumer = 'email.receipt.queue' and id in (select message_id from orders.archive where subject > '4737');
                update emails.queue_cursor set state = jsonb_set(state, '{cursors}', '[]'), revision = revision + 1""");
        await().until(() -> database.count("select sum(missing) from emails.queue_cursor") == 3);
        return sent;
    }
}
