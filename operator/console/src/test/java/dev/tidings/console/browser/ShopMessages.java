package dev.tidings.console.browser;

import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.saga.Saga;
import java.time.Duration;
import java.util.List;

/** The messages of the {@link Shop}, and the saga of an order. */
public final class ShopMessages {

    private static final Duration PATIENCE = Duration.ofHours(2);

    private ShopMessages() {}

    public record Line(String product, int quantity) {}

    @EventType("order.placed")
    public record Placed(@Subject String order, String customer, List<Line> lines, String card) {}

    @EventType("order.confirmed")
    public record Confirmed(@Subject String order, String customer, long total) {}

    @EventType("order.review.due")
    public record ReviewDue(@Subject String order) {}

    @EventType("user.created")
    public record UserCreated(@Subject String user, String email, String language) {}

    @CommandType("inventory.reserve")
    public record Reserve(@Subject String order) implements Command<Done> {}

    @CommandType("inventory.release")
    public record Release(@Subject String order) implements Command<Done> {}

    @ReplyType("inventory.done")
    public record Done() {}

    @CommandType("payment.charge")
    public record Charge(@Subject String order, String card) implements Command<Verdict> {}

    @CommandType("payment.refund")
    public record Refund(@Subject String order) implements Command<Verdict> {}

    @ReplyType("payment.verdict")
    public record Verdict(boolean accepted) {}

    @CommandType("shipment.book")
    public record Book(@Subject String order, String card) implements Command<Booking> {}

    @ReplyType("shipment.booking")
    public record Booking(boolean accepted) {}

    public record Order(String order, String customer, String card, long total) {}

    static Saga<Order> saga() {
        return Saga.named("order", 1, Order.class)
                .startedBy(Placed.class, Placed::order, it -> new Order(it.order(), it.customer(), it.card(), 4990))
                .step(
                        "inventory",
                        Reserve.class,
                        it -> new Reserve(it.order()),
                        step -> step.timeout(PATIENCE).compensation(Release.class, it -> new Release(it.order())))
                .step(
                        "payment",
                        Charge.class,
                        it -> new Charge(it.order(), it.card()),
                        step -> step.timeout(PATIENCE)
                                .onReply((it, verdict) ->
                                        verdict.accepted() ? proceed(it) : fail(it, "the card was declined"))
                                .compensation(
                                        Refund.class,
                                        it -> new Refund(it.order()),
                                        undo -> undo.onReply((it, verdict) -> verdict.accepted()
                                                ? proceed(it)
                                                : fail(it, "the bank refused the refund"))))
                .step(
                        "shipment",
                        Book.class,
                        it -> new Book(it.order(), it.card()),
                        step -> step.timeout(PATIENCE)
                                .readOnly()
                                .onReply((it, booking) ->
                                        booking.accepted() ? proceed(it) : fail(it, "no carrier serves the address")))
                .parallel(both -> both.local("invoice", (it, tx) -> it).local("confirm", (it, tx) -> {
                    tx.publish(new Confirmed(it.order(), it.customer(), it.total()));
                    return it;
                }));
    }
}
