package dev.tidings.e2e.repair;

import static dev.tidings.e2e.repair.Company.note;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.e2e.repair.Company.Office;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A shop, its billing and its books, on a broker of their own, with a ledger of what billing must get. Each effect is the
 * number of an order, which is negative if billing has rejected it.
 */
final class Tenant {

    final Office shop;
    final Office billing;
    final Office books;
    final @Nullable Office cards;
    final List<Integer> routed = new ArrayList<>();
    final List<Integer> charged = new ArrayList<>();

    /** Billing accepts only fresh orders, if its result depends on the time. */
    volatile boolean isLate;

    volatile boolean isFailing;

    private final Shape shape;
    private int next;

    /** What billing publishes for an order. */
    enum Result {
        NOTHING,
        SAME_SUBJECT,
        INVENTED_SUBJECT,
        DATA_BY_TIME,
        TYPE_BY_TIME,
        MORE_LATER
    }

    /** @param isHandBound whether billing's queue gets only European orders, although it declares all */
    record Shape(Result result, boolean isHandBound, boolean hasCommands, boolean choosesIds) {}

    @EventType(value = "sale.made", exchange = "sales", routingKey = "sale.*")
    record Sold(@Subject String order, int number) {}

    @EventType("invoice.issued")
    record Issued(@Subject String about, int number) {}

    @EventType("invoice.refused")
    record Refused(@Subject String order, int number) {}

    @CommandType("card.debit")
    record Debit(int number) implements Command<Void> {}

    Tenant(Company company, int first, Shape shape) {
        this.shape = shape;
        this.next = first;
        var broker = company.newBroker();
        books = company.found("books", broker, UnaryOperator.identity());
        books.deploy(builder -> builder.archive(Company.WEEK)
                .subscribe(Subscription.of("books")
                        .on(
                                Issued.class,
                                (message, tx) -> note(tx, message.data().number()))
                        .on(
                                Refused.class,
                                (message, tx) -> note(tx, -message.data().number()))));
        billing = company.found("billing", broker, own -> shape.isHandBound() ? new HandBound(own, "sale.eu") : own);
        billing.deploy(builder -> builder.archive(Company.WEEK)
                .types(Issued.class, Refused.class)
                .subscribe(Subscription.of("billing")
                        .deadLetterOn(IllegalArgumentException.class)
                        .on(Sold.class, this::bill)));
        cards = shape.hasCommands() ? company.found("cards", broker, UnaryOperator.identity()) : null;
        if (cards != null)
            cards.deploy(builder -> builder.archive(Company.WEEK)
                    .subscribe(Subscription.of("cards")
                            .on(
                                    Debit.class,
                                    (message, tx) -> note(tx, message.data().number()))));
        shop = company.found("shop", broker, UnaryOperator.identity());
        shop.deploy(builder -> builder.archive(Company.WEEK).types(Sold.class, Debit.class));
    }

    private void bill(Message<Sold> message, Transaction tx) throws SQLException {
        if (isFailing) throw new IllegalArgumentException("no tax rate");
        var sold = message.data();
        boolean rejects = isLate && shape.result().name().endsWith("BY_TIME");
        note(tx, rejects ? -sold.number() : sold.number());
        switch (shape.result()) {
            case NOTHING -> {}
            case MORE_LATER -> {
                for (int i = isLate ? 2 : 1; i > 0; i--) tx.publish(new Issued(sold.order(), sold.number()));
            }
            case SAME_SUBJECT -> tx.publish(new Issued(sold.order(), sold.number()));
            case INVENTED_SUBJECT -> tx.publish(new Issued(UUID.randomUUID().toString(), sold.number()));
            case DATA_BY_TIME -> tx.publish(new Issued(sold.order(), rejects ? -sold.number() : sold.number()));
            case TYPE_BY_TIME ->
                tx.publish(
                        rejects ? new Refused(sold.order(), sold.number()) : new Issued(sold.order(), sold.number()));
        }
    }

    /** Each third order is American. Returns when the orders are archived. */
    void sell(int count) {
        for (int end = next + count; next < end; next++) {
            int number = next;
            boolean isEuropean = number % 3 != 0;
            var options = PublishOptions.none().routingKey(isEuropean ? "sale.eu" : "sale.us");
            shop.tidings().inTransaction(tx -> {
                tx.publish(
                        new Sold("o" + number, number),
                        shape.choosesIds() ? options.id("sale-" + number % 1000) : options);
                if (cards != null) tx.publish(new Debit(number));
            });
            if (isEuropean || !shape.isHandBound()) routed.add(number);
            if (cards != null) charged.add(number);
        }
        await().until(() -> shop.count("outbox") == 0);
    }

    List<Office> offices() {
        return cards == null ? List.of(shop, billing, books) : List.of(shop, billing, books, cards);
    }
}
