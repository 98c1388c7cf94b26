package dev.tidings.console.browser;

import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.console.TestConsole;
import dev.tidings.console.browser.ShopMessages.Book;
import dev.tidings.console.browser.ShopMessages.Booking;
import dev.tidings.console.browser.ShopMessages.Charge;
import dev.tidings.console.browser.ShopMessages.Confirmed;
import dev.tidings.console.browser.ShopMessages.Done;
import dev.tidings.console.browser.ShopMessages.Line;
import dev.tidings.console.browser.ShopMessages.Placed;
import dev.tidings.console.browser.ShopMessages.Refund;
import dev.tidings.console.browser.ShopMessages.Release;
import dev.tidings.console.browser.ShopMessages.Reserve;
import dev.tidings.console.browser.ShopMessages.ReviewDue;
import dev.tidings.console.browser.ShopMessages.UserCreated;
import dev.tidings.console.browser.ShopMessages.Verdict;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import java.net.ConnectException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Five real services on a bad day. The mail server refuses mails, two refunds are stuck, shipping is paused, and a
 * projection has parked two streams.
 */
final class Shop implements AutoCloseable {

    static final String ORDERS = "order_service";
    static final String EMAILS = "email_service";
    static final String SHIPPING = "shipping_service";
    static final int WELCOMES = 27;

    private static final Backoff ONCE = Backoff.fixed(Duration.ofMillis(1)).attempts(1);

    private static final String CONTRACT = """
        {"type": "order.confirmed", "version": "1.0.0", "kind": "event", "exchange": "order.events",
         "routingKey": "order.confirmed", "subject": "order", "mustRoute": false, "acknowledged": [],
         "data": {"$ref": "#/definitions/Confirmed", "definitions": {"Confirmed": {"type": "object",
           "properties": {"order": {"type": "string"}, "customer": {"type": "string"}, "total": {"type": "integer"}},
           "required": ["order", "customer"]}}}}""";

    private final TestConsole console;
    private final EmbeddedBroker broker;
    private final KeptConnections connections;
    private final List<Tidings> services = new ArrayList<>();
    private volatile boolean hasTemplate;

    Shop(TestConsole console, Path directory) {
        this.console = console;
        this.connections = new KeptConnections(console.database());
        this.broker = EmbeddedBroker.at(directory).port(0).start();
        console.database().execute("drop schema " + TestConsole.ORDERS + " cascade");
        console.useBroker(broker.uri().toString());
    }

    void open() {
        run(
                "inventory_service",
                service -> service.subscribe(Subscription.of("inventory.commands.queue")
                        .answer(Reserve.class, (message, tx) -> new Done())
                        .answer(Release.class, (message, tx) -> new Done())));
        run(
                "payment_service",
                service -> service.subscribe(Subscription.of("payment.commands.queue")
                        .answer(
                                Charge.class,
                                (message, tx) ->
                                        new Verdict(!message.data().card().equals("expired")))
                        .answer(Refund.class, (message, tx) -> new Verdict(false))));
        run(EMAILS, this::mails);
        var shipping = run(
                SHIPPING,
                service -> service.subscribe(Subscription.of("shipping.commands.queue")
                        .answer(
                                Book.class,
                                (message, tx) ->
                                        new Booking(!message.data().card().equals("overseas")))));
        var orders = run(
                ORDERS,
                service -> service.types(UserCreated.class, Confirmed.class, ReviewDue.class)
                        .saga(ShopMessages.saga())
                        .project(revenue()));

        for (int user = 1; user <= WELCOMES; user++) {
            var created = new UserCreated("user-" + (800 + user), "user" + user + "@example.org", "pt");
            orders.inTransaction(tx -> tx.publish(created));
        }
        var cards = List.of("visa", "visa", "expired", "overseas", "visa", "voucher", "overseas", "voucher", "visa");
        for (int i = 0; i < cards.size(); i++) place(orders, 4711 + i, cards.get(i));
        awaitRows("order_service.saga where status not in ('RUNNING', 'COMPENSATING')", cards.size());
        awaitRows("order_service.event_parked", 2);
        awaitRows("email_service.unhandled where state = 'DEAD'", WELCOMES + 3);
        awaitRows("email_service.unhandled where state = 'RETRY' and attempts = ended", 3);

        shipping.pauses().pause("shipping.commands.queue", "the carrier's API is down for maintenance");
        shipping.stopConsuming();
        for (int order = 4720; order < 4724; order++) place(orders, order, "visa");
        awaitRows("order_service.saga_step where name = 'shipment' and phase = 'RUNNING'", 4);
        addWhatTakesHours();
        awaitRows("(select from email_service.service_trend having sum(parked) > 0) reported", 1);
    }

    /** Lets the handler of confirmed orders succeed. */
    void addTemplate() {
        hasTemplate = true;
    }

    /** Returns the address of the page of an order's saga. */
    String saga(int order) {
        return "sagas/order_service/" + first("select id from order_service.saga where key = '" + order + "'");
    }

    /** Returns the address of the page of the oldest dead letter of a type. */
    String letter(String type) {
        return "failed/email_service/"
                + first("select min(id) from email_service.unhandled where state = 'DEAD' and type = '" + type + "'");
    }

    void awaitRows(String from, long count) {
        await(count + " rows in " + from)
                .pollInterval(Duration.ofMillis(300))
                .until(() -> console.database().count("select count(*) from " + from), found -> found == count);
    }

    private Tidings.Builder mails(Tidings.Builder service) {
        var welcomes = Subscription.of("email.welcome.queue").retry(ONCE).on(UserCreated.class, (message, tx) -> {
            throw new ConnectException("smtp.example.org:587 refused the connection");
        });
        var receipts = Subscription.of("email.receipt.queue")
                .retry(ONCE)
                .retryOn(ConnectException.class, Backoff.fixed(Duration.ofHours(1)))
                .on(Confirmed.class, (message, tx) -> {
                    if (hasTemplate) return;
                    if (message.data().order().compareTo("4715") > 0)
                        throw new ConnectException("smtp.example.org:587 refused the connection");
                    throw new IllegalStateException("no template receipt.html for the language pt");
                });
        return service.subscribe(welcomes).subscribe(receipts);
    }

    private static Projection revenue() {
        return Projection.named("revenue").shards(2).retry(ONCE).on(Placed.class, (event, tx) -> {
            if (event.data().card().equals("voucher"))
                throw new IllegalArgumentException("no account for the card voucher");
        });
    }

    private static void place(Tidings orders, int number, String card) {
        var order = String.valueOf(number);
        var placed =
                new Placed(order, "user-" + number % 900, List.of(new Line("teapot", 1), new Line("cup", 4)), card);
        orders.inTransaction(tx -> {
            orders.events().append(tx, new StreamId("order", order), ExpectedVersion.any(), List.of(placed));
            tx.publish(placed);
            tx.schedule(Duration.ofDays(7), new ReviewDue(order));
        });
    }

    private void addWhatTakesHours() {
        console.database().execute("""
            update email_service.unhandled
               set first_failure = now() - (70 - id) * interval '1 min', last_failure = now() - (50 - id) * interval '1 min'
             where state = 'DEAD';
            insert into payment_service.outbox (lane, id, subject, must_route, exchange, routing_key, message_id, source,
                   type, time, media_type, correlation_id, body, held_until, reason, given_up_at)
            select 1, 1000000 + i, '470' || i, true, 'ledger.commands', 'ledger.post', gen_random_uuid(), 'urn:shop:payment-service',
                   'ledger.post', now(), '', '', '{}', 'infinity', 'no queue is bound', now() from generate_series(1, 2) i""");
        console.database()
                .execute(
                        "insert into email_service.announcement values ('urn:shop:email-service', ?, ?, '1.0.0', ?, now())",
                        "email.receipt.queue",
                        "order.confirmed",
                        CONTRACT);
    }

    /** Two hours of counts. The welcome mails have failed for the last 27 minutes. */
    private void addPastCounts(String schema) {
        console.database().execute("""
                insert into {schema}.service_trend
                select 1, date_trunc('minute', now()) - n * interval '1 min', coalesce(queue, ''),
                       sum((30 + 9 * sin(n / 9.0) + n * 7 % 11)::int * (1 - fails)), sum(fails * (28 - n)), 0, 40 + n * 13 % 90, false
                  from {schema}.service_queue, generate_series(1, 119) n, cast(queue like '%welcome%' and n <= 27 as int) fails
                 group by n, rollup (queue)
                    on conflict do nothing""".replace("{schema}", schema));
    }

    private Tidings run(String schema, UnaryOperator<Tidings.Builder> parts) {
        console.addService(schema);
        var service = console.run(
                schema,
                builder -> parts.apply(builder.source("urn:shop:" + schema.replace('_', '-'))
                        .broker(RabbitBroker.builder(broker.uri()).build())
                        .store(PostgresStore.of(connections, schema))
                        .recordHistory(true)));
        services.add(service);
        addPastCounts(schema);
        return service;
    }

    private String first(String query) {
        return console.database().strings(query).getFirst();
    }

    @Override
    public void close() throws SQLException {
        try (broker;
                connections) {
            console.stop();
            services.forEach(Tidings::close);
        }
    }
}
