package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.BatchHandler;
import dev.tidings.EventClass;
import dev.tidings.MessageHandler;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One class travels on two exchanges: the even orders on its default one, and the odd orders on the other. */
class SeveralExchangesTest {

    public record Order(String account, int number) {}

    abstract static class Cases {

        @RegisterExtension
        final Bank bank;

        final String orders;
        final String payments;
        final List<Integer> placed = new CopyOnWriteArrayList<>();
        final List<Integer> paid = new CopyOnWriteArrayList<>();
        volatile int failing = -1;

        Cases(Transport transport) {
            bank = new Bank(transport);
            orders = bank.name + ".orders";
            payments = bank.name + ".payments";
        }

        @Test
        void each_handler_gets_its_exchange_also_after_a_split_and_a_replay() {
            var first = bank.on("a").ordered().retry(Backoff.none()).on(Order.class, into(placed));
            try (var old = start(first.on(payments, Order.class, into(paid)))) {
                failing = 5;
                publish(old, 0, 10);
                await().until(() -> placed.size() + paid.size() + bank.count("unhandled") == 10);
                old.stopConsuming();
                publish(old, 10, 20);
            }
            failing = -1;

            var split = start(
                    first, bank.on("b").ordered().formerly(bank.queue("a")).on(payments, Order.class, into(paid)));
            bank.awaitMoved();
            for (var letter : split.deadLetters().list(UnhandledFilter.ALL, 0, 10))
                split.deadLetters().replay(letter.id());
            publish(split, 20, 30);

            awaitInOrder(30);
        }

        Tidings start(Subscription... subscriptions) {
            var order = EventClass.of(Order.class, "order.changed")
                    .exchange(orders)
                    .otherExchanges(List.of(payments))
                    .subject(Order::account);
            return bank.start(bank.builder().event(order), subscriptions);
        }

        MessageHandler<Order> into(List<Integer> numbers) {
            return (message, tx) -> {
                if (message.data().number() == failing) throw new IllegalStateException("not yet");
                numbers.add(message.data().number());
            };
        }

        void publish(Tidings tidings, int from, int until) {
            tidings.inTransaction(tx -> {
                for (int i = from; i < until; i += 2) {
                    tx.publish(new Order("ada", i));
                    tx.publish(new Order("ada", i + 1), PublishOptions.none().exchange(payments));
                }
            });
            await().until(() -> bank.count("outbox") == 0);
        }

        void awaitInOrder(int count) {
            await().untilAsserted(() ->
                    assertThat(List.of(placed, paid)).containsExactly(everyOther(0, count), everyOther(1, count)));
        }
    }

    private static List<Integer> everyOther(int from, int until) {
        return IntStream.iterate(from, i -> i < until, i -> i + 2).boxed().toList();
    }

    @Nested
    class OnPostgres extends Cases {

        OnPostgres() {
            super(Transport.POSTGRES);
        }

        @Test
        void a_list_has_the_messages_of_one_exchange() {
            var lists = bank.on("a")
                    .concurrency(1)
                    .onBatch(orders, Order.class, allInto(placed))
                    .onBatch(payments, Order.class, allInto(paid));

            publish(start(lists), 0, 40);

            awaitInOrder(40);
        }

        private BatchHandler<Order> allInto(List<Integer> numbers) {
            return (messages, tx) ->
                    messages.forEach(each -> numbers.add(each.data().number()));
        }

        @Test
        void an_old_version_leaves_a_new_exchange_to_the_version_that_handles_it() {
            var before = bank.on("a").on(orders, Order.class, into(placed));
            var after = start(before.on(payments, Order.class, into(paid)));
            after.stopConsuming();
            bank.start(
                    bank.builder()
                            .event(EventClass.of(Order.class, "order.changed").exchange(orders)),
                    before);

            publish(after, 0, 2);

            await().until(() ->
                    bank.count("unhandled where reason = 'unknown-type'") == 1 && placed.equals(List.of(0)));
        }

        @Test
        void a_misspelt_exchange_and_a_second_handler_are_refused() {
            assertThatThrownBy(() -> start(bank.on("a").on("paymnts", Order.class, into(paid))))
                    .hasMessageContainingAll("paymnts", "otherExchanges");
            assertThatThrownBy(() ->
                            start(bank.on("a").on(Order.class, into(placed)).on(orders, Order.class, into(paid))))
                    .hasMessageContaining("two handlers");
            assertThatThrownBy(() -> start().publisher()
                            .publish(new Order("ada", 1), PublishOptions.none().exchange("paymnts")))
                    .hasMessageContainingAll("paymnts", "otherExchanges");
        }
    }

    @Nested
    @Tag("rabbitmq")
    @Tag("release-large")
    class OnRabbit extends Cases {

        OnRabbit() {
            super(Transport.RABBITMQ);
        }
    }

    @Nested
    @Tag("release-large")
    class OnKafka extends Cases {

        OnKafka() {
            super(Transport.KAFKA);
        }
    }
}
