package dev.tidings.e2e.repair;

import static dev.tidings.e2e.repair.Company.note;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.PublishOptions;
import dev.tidings.ReplyType;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.e2e.repair.Company.Billed;
import dev.tidings.e2e.repair.Company.Office;
import dev.tidings.e2e.repair.Company.Placed;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamConflictException;
import dev.tidings.eventstore.StreamId;
import dev.tidings.operations.audit.Fate;
import dev.tidings.saga.Saga;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A restored service does its work again, and the next service skips the repetition. */
@Tag("faults")
class RepeatedWorkTest {

    @RegisterExtension
    final Company company = new Company();

    private final Office shop = company.open("shop", builder -> builder);
    private final Office books = company.open(
            "books",
            Subscription.of("books")
                    .on(Billed.class, (message, tx) -> note(tx, message.data().number())));

    @CommandType("card.charge")
    record Charge(int number) implements Command<Charged> {}

    @ReplyType("card.charged")
    record Charged() {}

    @EventType("order.asked")
    record Asked() {}

    private static void bill(Message<Placed> message, Transaction tx) {
        tx.publish(new Billed(message.data().customer(), message.data().number()));
    }

    private static Subscription billing(String queue) {
        return Subscription.of(queue).on(Placed.class, RepeatedWorkTest::bill);
    }

    /** Charges 2n and 2n + 1 for the order n. No timeout helps it within a test. */
    private static Saga<Placed> saga() {
        return Saga.named("order", 1, Placed.class)
                .startedBy(Placed.class, Placed::number, placed -> placed)
                .deadline(Duration.ofDays(1))
                .step(
                        "first",
                        Charge.class,
                        order -> new Charge(2 * order.number()),
                        step -> step.timeout(Duration.ofHours(1)).compensation(Charge.class, order -> new Charge(-1)))
                .step(
                        "second",
                        Charge.class,
                        order -> new Charge(2 * order.number() + 1),
                        step -> step.timeout(Duration.ofHours(1)).compensation(Charge.class, order -> new Charge(-1)))
                .local("bill", (order, tx) -> {
                    tx.publish(new Billed(order.customer(), order.number()));
                    return order;
                });
    }

    private static Subscription charging() {
        return Subscription.of("cards").answer(Charge.class, (message, tx) -> {
            note(tx, message.data().number());
            return new Charged();
        });
    }

    private void publishAgain(List<Message<Placed>> lost) {
        shop.tidings()
                .inTransaction(tx -> lost.forEach(
                        each -> tx.publish(each.data(), PublishOptions.none().id(each.id()))));
    }

    private List<Message<Placed>> loseTwenty(Office restored) {
        restored.backUp();
        var lost = shop.place(0, 20);
        books.awaitEachOnce(20);
        restored.restore();
        return lost;
    }

    private void awaitRepeated(Office restored) {
        await().until(() -> restored.count("archive where type = 'order.billed'") == 20);
        books.awaitEachOnce(20);
    }

    @Test
    void lost_starts_with_their_ids_charge_once_and_end_each_saga_even_if_the_participant_has_no_archive() {
        var cards = company.found("cards");
        cards.deploy(builder -> builder.subscribe(charging()));
        var orders = company.open("orders", builder -> builder.saga(saga()));
        var lost = loseTwenty(orders);

        orders.start();
        publishAgain(lost);

        awaitRepeated(orders);
        cards.awaitEachOnce(40);
        assertThat(orders.count("saga where status = 'COMPLETED'")).isEqualTo(20);
    }

    @Test
    void lost_events_with_their_ids_have_one_effect_in_the_next_service_whose_inbox_remembers_the_later_copies()
            throws Exception {
        var billing = company.open("billing", billing("billing"));
        var lost = loseTwenty(billing);
        var restoredAt = Instant.now();

        billing.start();
        publishAgain(lost);

        awaitRepeated(billing);
        books.execute("delete from inbox where time < '" + restoredAt + "'");
        assertThat(company.audit("books").of(Fate.Column.HANDLED)).isEqualTo(20);
    }

    @Test
    void a_deadline_that_passed_during_the_restore_undoes_no_finished_saga() throws Exception {
        var cards = company.open("cards", charging());
        var orders = company.open("orders", builder -> builder.saga(saga()));
        cards.stop();
        shop.place(0, 20);
        await().until(() -> orders.count("saga") == 20);
        orders.backUp();
        cards.start();
        books.awaitEachOnce(20);
        orders.restore();
        orders.execute(
                "update saga set due_at = now(), progress = jsonb_set(progress, '{deadline}', '\"2020-01-01T00:00:00Z\"')");

        assertThat(company.repair("saga.order.1.replies")).isEqualTo(40);
        assertThat(orders.count("saga_next('{order}', '{1}', '-infinity', 100)"))
                .isZero();
        orders.start();

        awaitRepeated(orders);
        cards.awaitEachOnce(40);
        await().until(() -> orders.count("archive_queue where holds_saga_until = 'infinity'") == 0);
        assertThat(company.audit().isProven()).isTrue();
    }

    @Test
    void a_restored_participant_gets_the_commands_of_a_saga_in_order_and_a_new_queue_gets_none() throws Exception {
        var cards = company.open("cards", charging());
        company.open("orders", builder -> builder.saga(saga()));
        loseTwenty(cards);

        assertThat(company.repair("cards")).isEqualTo(40);
        assertThat(cards.count("unhandled where state = 'BEHIND' and message_id like '%.second.1'"))
                .isEqualTo(20);
        cards.start();

        cards.awaitEachOnce(40);
        company.open("rival", Subscription.of("rival").answer(Charge.class, (message, tx) -> new Charged()));
        assertThat(company.repair("rival", Instant.EPOCH)).isZero();
    }

    @Test
    void ids_are_the_same_in_a_batch_and_after_a_rollback_to_a_savepoint() throws Exception {
        var stumbles = new AtomicBoolean(true);
        var billing = company.open(
                "billing", Subscription.of("billing").batched(16).concurrency(1).on(Placed.class, (message, tx) -> {
                    var before = tx.connection().setSavepoint();
                    if (stumbles.get()) bill(message, tx);
                    tx.connection().rollback(before);
                    bill(message, tx);
                }));
        loseTwenty(billing);
        stumbles.set(false);

        company.repair("billing");
        billing.start();

        awaitRepeated(billing);
    }

    @Test
    void ids_are_the_same_after_a_rename_of_the_queue() throws Exception {
        var billing = company.open("billing", billing("billing"));
        loseTwenty(billing);

        company.repair("billing");
        billing.deploy(builder ->
                builder.archive(Company.WEEK).subscribe(billing("accounting").formerly("billing")));

        awaitRepeated(billing);
    }

    @Test
    void ids_are_the_same_through_an_append_with_a_conflict_a_projection_and_a_schedule() throws Exception {
        var billing = company.found("billing");
        var conflicts = new AtomicBoolean(true);
        billing.deploy(builder -> builder.archive(Company.WEEK)
                .subscribe(Subscription.of("billing").on(Placed.class, (message, tx) -> {
                    var stream = StreamId.of("order", message.data().number());
                    var events = billing.tidings().events();
                    if (conflicts.get())
                        assertThatThrownBy(() ->
                                        events.append(tx, stream, ExpectedVersion.exactly(7), List.of(message.data())))
                                .isInstanceOf(StreamConflictException.class);
                    events.append(tx, stream, ExpectedVersion.any(), List.of(message.data()));
                }))
                .project(Projection.named("bills")
                        .on(
                                Placed.class,
                                (event, tx) -> tx.schedule(
                                        Duration.ofMillis(1),
                                        new Billed("c", event.data().number())))));
        loseTwenty(billing);
        conflicts.set(false);

        company.repair("billing");
        billing.start();

        awaitRepeated(billing);
    }

    @Test
    void different_messages_of_one_cause_never_share_an_id() {
        var numbers = new AtomicInteger();
        MessageHandler<Placed> twice = (message, tx) -> tx.publishAll(
                List.of(new Billed("c", numbers.getAndIncrement()), new Billed("c", numbers.getAndIncrement())));
        company.open(
                "billing",
                builder -> builder.subscribe(Subscription.of("one").on(Placed.class, twice))
                        .subscribe(Subscription.of("other").on(Placed.class, twice))
                        .subscribe(Subscription.of("each-copy").atLeastOnce().on(Placed.class, twice)));

        var sent = shop.place(0, 1);
        books.awaitEachOnce(6);
        publishAgain(sent);

        books.awaitEachOnce(8);
    }

    @Test
    void the_follow_up_of_an_old_id_is_not_too_old_for_the_next_inbox() {
        company.open("billing", billing("billing"));
        books.execute("update inbox_horizon set forgotten_before = now() - interval '1 day'");

        shop.tidings()
                .inTransaction(tx -> tx.publish(
                        new Placed("c", 0), PublishOptions.none().id("01800000-0000-7000-8000-000000000000")));

        books.awaitEachOnce(1);
    }

    @Test
    void a_projection_of_an_old_event_starts_a_saga_that_has_a_retention() {
        company.open("cards", charging());
        company.open("orders", builder -> builder.retention(Company.WEEK).saga(saga()));
        var history = company.open("history", builder -> builder);
        history.tidings()
                .inTransaction(tx -> history.tidings()
                        .events()
                        .append(tx, StreamId.of("order", 0), ExpectedVersion.any(), List.of(new Placed("c", 0))));
        history.execute("update event set id = '01800000-0000-7000-8000-000000000000'");

        history.deploy(builder -> builder.archive(Company.WEEK)
                .project(Projection.named("again").on(Placed.class, (event, tx) -> tx.publish(event.data()))));

        books.awaitEachOnce(1);
    }

    @Test
    void the_follow_up_of_an_old_message_starts_a_saga_that_has_a_shorter_retention() {
        var retention = Duration.ofDays(3);
        var cards = company.open("cards", charging());
        var orders =
                company.open("orders", builder -> builder.retention(retention).saga(saga()));
        company.open(
                "intake", Subscription.of("intake").on(Asked.class, (message, tx) -> tx.publish(new Placed("c", 0))));
        await().until(() -> orders.count("saga_participation where step = 'forgotten-before'") == 1);
        var then = Instant.now().minus(Duration.ofDays(5));
        var id = new UUID(then.toEpochMilli() << 16 | 0x7000, Long.MIN_VALUE).toString();

        shop.deploy(builder -> builder.archive(Company.WEEK).types(Asked.class));
        shop.tidings()
                .inTransaction(tx ->
                        tx.publish(new Asked(), PublishOptions.none().id(id).time(then)));

        books.awaitEachOnce(1);
        cards.awaitEachOnce(2);
    }

    @Test
    void a_second_start_with_the_same_key_does_not_overtake_the_repaired_one() throws Exception {
        var cards = company.open("cards", charging());
        var orders = company.open("orders", builder -> builder.saga(saga()));
        loseTwenty(orders);
        company.repair("saga.order");
        shop.place(0, 20);

        orders.start();

        awaitRepeated(orders);
        cards.awaitEachOnce(40);
    }
}
