package dev.tidings.console.audit;

import static dev.tidings.console.TestConsole.ORDERS;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.console.TestConsole;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Two services with the archive. Of 40 orders, the queue for receipts has lost the last three. */
public final class PurgedShop {

    public static final String EMAILS = "emails";
    public static final String RECEIPTS = "email.receipt.queue";
    public static final String IN_BODY = "ada@example.org";

    private static final Duration WEEK = Duration.ofDays(7);

    private PurgedShop() {}

    @EventType("order.confirmed")
    public record Confirmed(@Subject String order, String email) {}

    /** Returns the orders whose receipt is sent from now on. */
    public static List<String> open(TestConsole console) {
        var sent = new CopyOnWriteArrayList<String>();
        console.addService(EMAILS);
        console.run(
                EMAILS,
                service -> service.archive(WEEK)
                        .subscribe(Subscription.of(RECEIPTS)
                                .on(
                                        Confirmed.class,
                                        (message, tx) -> sent.add(message.data().order())))
                        .subscribe(Subscription.of("email.review.queue").on(Confirmed.class, (message, tx) -> {})));
        console.run(ORDERS, service -> service.archive(WEEK).types(Confirmed.class))
                .inTransaction(tx -> tx.publishAll(IntStream.range(4701, 4741)
                        .mapToObj(order -> new Confirmed(String.valueOf(order), IN_BODY))
                        .toList()));
        var database = console.database();
        await().until(() ->
                database.count("select (select count(*) from emails.inbox) + count(*) from orders.archive") == 120);
        database.execute("""
                delete from emails.inbox
                 where consumer = 'email.receipt.queue' and id in (select message_id from orders.archive where subject > '4737');
                update emails.archive_queue set passed = now() + interval '1 minute'""");
        sent.clear();
        return sent;
    }
}
