package dev.tidings.spring.internal.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.Publisher;
import dev.tidings.Tidings;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/** {@link Subscribe} methods that take a list.  */
class ListMethodTest {
    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private final CountDownLatch arrived = new CountDownLatch(1);

    @EventType("points.earned")
    record PointsEarned(String customer, long points) {}

    @Test
    void two_messages_for_one_row_both_count() {
        database.run("create table score (customer text primary key, points bigint not null)");
        var events = IntStream.rangeClosed(1, 60)
                .mapToObj(i -> new PointsEarned("c" + i % 2, i))
                .toList();

        database.under(harbour.application(), 4).withBean(Scores.class).run(context -> {
            context.getBean(Tidings.class).publisher().publishAll(events);

            await().untilAsserted(() -> assertThat(database.texts("select points from score order by customer"))
                    .containsExactly("930", "900"));
        });
    }

    @Test
    void no_rollback_for_never_commits_a_list_that_was_cut_short() {
        database.under(harbour.application(), 4)
                .withBean(CountDownLatch.class, () -> arrived)
                .withBean(Berths.class)
                .run(context -> {
                    for (var name : List.of("Argo", "Beagle", "Flying Dutchman", "Vasa", "Zarya"))
                        harbour.publish(ShipSighted.called(name));
                    await().until(() -> harbour.broker().waiting("berths.queue") == 0);
                    arrived.countDown();

                    await().until(() -> harbour.entries().size() == 4);
                    assertThat(database.berths()).containsExactly("Argo", "Beagle", "Vasa", "Zarya");
                    assertThat(context.getBean(Berths.class).longest()).isGreaterThan(1);
                });
    }

    @Test
    void a_method_may_sort_its_list() {
        database.under(harbour.application(), 4).withBean(Sorting.class).run(context -> {
            harbour.publish(ShipSighted.called("Argo"));

            await().until(() -> harbour.entries().size() == 1);
        });
    }

    record Sorting(Publisher publisher) {
        @Subscribe(queue = "sorting.queue")
        void on(List<ShipSighted> ships) {
            ships.sort(Comparator.comparing(ShipSighted::name));
            for (var ship : ships) publisher.publish(new LogWritten(ship.name()));
        }
    }

    record Scores(JdbcClient jdbc) {
        // snippet: list-handler
        @Subscribe(queue = "scores.queue")
        void on(List<PointsEarned> events) {
            jdbc.sql("""
                    insert into score (customer, points)
                    select customer, sum(points) from unnest(?, ?) e(customer, points)
                     group by customer order by customer
                        on conflict (customer) do update set points = score.points + excluded.points""")
                    .param(events.stream().map(PointsEarned::customer).toArray(String[]::new))
                    .param(events.stream().map(PointsEarned::points).toArray(Long[]::new))
                    .update();
        }
        // end
    }

    static class Berths {
        private final AtomicInteger longest = new AtomicInteger();
        private final JdbcClient jdbc;
        private final Publisher publisher;
        private final CountDownLatch arrived;

        Berths(JdbcClient jdbc, Publisher publisher, CountDownLatch arrived) {
            this.jdbc = jdbc;
            this.publisher = publisher;
            this.arrived = arrived;
        }

        int longest() {
            return longest.get();
        }

        @Subscribe(queue = "berths.queue", concurrency = 1)
        @Transactional(noRollbackFor = IllegalArgumentException.class)
        void on(List<? extends Message<ShipSighted>> ships) throws InterruptedException {
            arrived.await();
            longest.accumulateAndGet(ships.size(), Math::max);
            for (var ship : ships) {
                var name = ship.data().name();
                if (name.equals("Flying Dutchman")) throw new IllegalArgumentException("it never berths");
                jdbc.sql("insert into berth (ship) values (?)").param(name).update();
                publisher.publish(new LogWritten("berthed " + name));
            }
        }
    }
}
