package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.Warnings;
import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.core.JdbcTemplate;

/** One handler books an event and mails it. The next version gives each part its own queue. */
class SplitHandlerTest {

    abstract static class Cases {

        @RegisterExtension
        final Bank bank;

        final Set<Integer> unmailable = ConcurrentHashMap.newKeySet();
        final Subscription whole;
        final Subscription books;
        final Subscription mails;

        Cases(Transport transport) {
            bank = new Bank(transport);
            bank.execute("create table {schema}.mail (id serial, number int)");
            whole = subscription("whole", true, true);
            books = subscription("books", true, false).formerly(bank.queue("whole"));
            mails = subscription("mails", false, true);
        }

        Subscription subscription(String suffix, boolean doesBook, boolean doesMail) {
            var subscription = bank.on(suffix).ordered().retry(Backoff.none());
            for (var type : List.of(Paid.class, Refunded.class))
                subscription = subscription.on(type, (message, tx) -> {
                    if (doesBook) bank.book(message, tx);
                    if (doesMail) mail(message, tx);
                });
            return subscription;
        }

        private void mail(Message<?> message, Transaction tx) throws SQLException {
            int number = message.data() instanceof Paid paid ? paid.number() : ((Refunded) message.data()).number();
            assertThat(unmailable).doesNotContain(number);
            try (var insert = tx.connection().createStatement()) {
                insert.execute("insert into " + bank.name + ".mail (number) values (" + number + ")");
            }
        }

        void awaitBothOnceInOrder() {
            bank.awaitEachOnceInOrder(5);
            await().untilAsserted(() -> assertThat(mailed()).containsExactlyInAnyOrderElementsOf(bank.bookings()));
            assertThat(mailed().stream()
                            .collect(Collectors.groupingBy(number -> number % 5))
                            .values())
                    .allSatisfy(line -> assertThat(line).isSorted());
        }

        List<Integer> mailed() {
            return new JdbcTemplate(bank.pool)
                    .query("select number from " + bank.name + ".mail order by id", (row, index) -> row.getInt(1));
        }

        /** Leaves handled events, events that both versions have seen, and a backlog. */
        final void rollOut(Subscription second) {
            var old = bank.start(whole);
            bank.publish(10);
            var split = bank.start(books, second);
            bank.publish(20);
            bank.awaitEachOnce();
            old.stopConsuming();
            bank.publish(30);
            old.close();
            bank.awaitMoved();
            bank.publishCopies();
            bank.publish(10);
            awaitBothOnceInOrder();

            split.close();
            bank.publish(20);
            bank.start(whole);
            bank.awaitMoved();
            bank.publishCopies();
            bank.publish(10);
            awaitBothOnceInOrder();
        }

        @Test
        @Tag("release-large")
        void a_second_queue_that_does_not_name_the_old_one_begins_with_the_move() {
            rollOut(mails.formerly());
        }

        @Test
        @Tag("release-large")
        void each_part_gets_a_dead_letter_and_the_events_behind_it() {
            unmailable.add(0);
            var old = bank.start(whole);
            bank.publish(20);
            await().until(() -> bank.count("unhandled") == 4 && bank.bookings().size() == 16);
            old.close();
            unmailable.clear();

            bank.start(books, mails.formerly(bank.queue("whole")));
            bank.awaitMoved();
            replayAll(2);

            awaitBothOnceInOrder();
        }

        void replayAll(int count) {
            var letters = bank.store.parts().deadLetters();
            await().until(() -> letters.list(UnhandledFilter.ALL, 0, 10), all -> all.size() == count)
                    .forEach(letter -> letters.replay(letter.id()));
        }
    }

    @Nested
    class OnPostgres extends Cases {

        OnPostgres() {
            super(Transport.POSTGRES);
        }

        @Test
        @Tag("faults")
        void the_advised_split_and_its_rollback_do_each_part_once() {
            bank.start(whole).close();
            assertThatThrownBy(() -> bank.start(whole, mails.formerly(bank.queue("whole"))))
                    .hasMessageContaining("give each part a queue with a new name");

            rollOut(mails.formerly(bank.queue("whole")));
        }

        @RegisterExtension
        final Warnings warnings = new Warnings();

        @Test
        @Tag("faults")
        void a_new_queue_beside_the_old_one_is_told_of_the_split_once() {
            bank.start(whole).close();

            bank.start(whole, mails).close();
            bank.start(whole, mails);

            assertThat(warnings.lines())
                    .filteredOn(line -> line.contains("Split a handler"))
                    .hasSize(1);
        }

        @Test
        @Tag("faults")
        void a_rollback_parks_an_event_that_only_one_part_has_handled_until_the_split_returns() {
            var named = mails.formerly(bank.queue("whole"));
            bank.start(whole).close();
            var split = bank.start(books, named);
            bank.awaitMoved();
            unmailable.add(3);
            bank.publish(5);
            await().until(() -> bank.bookings().size() == 5 && mailed().size() == 4 && bank.count("unhandled") == 1);
            split.close();
            unmailable.clear();

            var old = bank.start(whole);
            bank.awaitMoved();
            replayAll(1);
            await().until(() -> bank.count("unhandled where state = 'DEAD' and reason = 'partly-handled'") == 1);
            old.close();

            bank.start(books, named);
            bank.awaitMoved();
            replayAll(2);
            awaitBothOnceInOrder();
        }

        @Test
        @Tag("faults")
        void a_rollback_lets_no_event_overtake_one_that_waits_for_the_slower_part() {
            bank.start(whole).close();
            var named = mails.formerly(bank.queue("whole"));
            var first = bank.start(books, named);
            bank.awaitMoved();
            first.close();
            bank.store.parts().pauses().pause(bank.queue("mails"), "the mail server is down");
            var split = bank.start(books, named);
            bank.publish(5);
            bank.awaitEachOnce();
            split.close();
            bank.store.parts().pauses().resume(bank.queue("mails"));
            bank.publish(5);

            bank.start(whole);
            bank.awaitMoved();

            await().until(() -> bank.count("unhandled where reason = 'partly-handled'") == 5);
            assertThat(mailed()).isEmpty();
            assertThat(warnings.lines()).anyMatch(line -> line.contains("takes several backlogs in turn"));
        }

        @Test
        @Tag("release-large")
        void a_removed_part_is_left_over_and_its_sibling_does_not_take_its_events() {
            bank.start(whole).close();
            var split = bank.start(books, mails.formerly(bank.queue("whole")));
            bank.awaitMoved();
            split.close();
            bank.publish(10);

            var fewer = bank.start(books);

            bank.awaitEachOnce();
            assertThat(Bank.awaitTrouble(fewer, "queue-left")).contains("queues remove " + bank.queue("mails"));
        }
    }

    @Nested
    @Tag("rabbitmq")
    @Tag("release-large")
    class OnRabbit extends Cases {

        OnRabbit() {
            super(Transport.RABBITMQ);
        }

        @Test
        void a_split_and_its_rollback_do_each_part_once() {
            rollOut(mails.formerly(bank.queue("whole")));
        }
    }

    @Nested
    @Tag("release-large")
    class OnKafka extends Cases {

        OnKafka() {
            super(Transport.KAFKA);
        }

        @Test
        void a_split_and_its_rollback_do_each_part_once() {
            rollOut(mails.formerly(bank.queue("whole")));
        }
    }
}
