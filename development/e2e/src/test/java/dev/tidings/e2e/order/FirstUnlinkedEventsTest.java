package dev.tidings.e2e.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.PublishOptions;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.change.Transport;
import dev.tidings.e2e.order.Registry.Billed;
import dev.tidings.e2e.order.Registry.Moved;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first events of another program come to a queue that all instances read. */
@Tag("rabbitmq")
@Tag("faults")
class FirstUnlinkedEventsTest {

    @RegisterExtension
    final Registry registry = new Registry();

    private Tidings linking;

    private Tidings share(Transport transport, int instances) {
        registry.use(transport);
        linking = registry.publisher("customers");
        var subscriber = registry.subscriber(UnaryOperator.identity(), Moved.class);
        registry.subscribers(instances - 1, Moved.class);
        registry.awaitReaders(linking, instances);
        await().until(() -> registry.count("{schema}.queue_turn where unproven = '{}'") == 1);
        return subscriber;
    }

    /** Running handlers keep the instances on the queue, so that they get the events before they change to one reader. */
    private void burst(Duration apart) throws InterruptedException {
        var running = new CountDownLatch(2);
        var mayEnd = new CountDownLatch(1);
        registry.beforeEffect = (step, tx) -> {
            running.countDown();
            mayEnd.await();
        };
        Registry.publish(linking, new Moved("slow", 1), new Moved("slower", 1));
        running.await();
        var peer = registry.peer().publisher();
        var first = Instant.now();
        for (int customer = 0; customer < 40; customer++)
            for (int number = 1; number <= 3; number++)
                peer.publish(
                        new Moved("c" + customer, number),
                        PublishOptions.none().time(first.plus(apart.multipliedBy(number))));
        mayEnd.countDown();
    }

    private void awaitInOrder() {
        registry.awaitEffects(122);
        registry.sql.execute("delete from " + registry.name + ".effect where customer like 'slow%'");
        registry.awaitInOrder(40, 3);
    }

    @Test
    void their_times_restore_the_order_that_rabbitmq_has_lost() throws Exception {
        share(Transport.RABBITMQ, 2);

        burst(Duration.ofMillis(1));

        awaitInOrder();
    }

    @Test
    void an_event_with_the_time_of_another_is_parked_instead_of_guessed() throws Exception {
        var subscriber = share(Transport.RABBITMQ, 2);

        burst(Duration.ZERO);

        await().until(() -> registry.effects().size() == 42);
        assertThat(registry.effects().values())
                .allSatisfy(numbers -> assertThat(numbers).isSorted());
        assertThat(subscriber.deadLetters().list(UnhandledFilter.ALL, 0, 120))
                .isNotEmpty()
                .allMatch(each -> each.failure().reason().equals("order-unknown"));
    }

    @ParameterizedTest
    @CsvSource({"RABBITMQ, 1", "POSTGRES, 2"})
    void equal_times_do_no_harm_where_the_order_is_not_lost(Transport transport, int instances) throws Exception {
        share(transport, instances);

        burst(Duration.ZERO);

        awaitInOrder();
    }

    @Test
    void an_old_instance_keeps_their_order_for_the_version_that_adds_their_handler() throws Exception {
        var old = share(Transport.POSTGRES, 1);
        registry.subscriber(UnaryOperator.identity(), Moved.class, Billed.class).stopConsuming();
        var peer = registry.peer().publisher();
        await().until(() -> {
            peer.publish(new Billed("first", 1));
            return registry.count("{schema}.queue_turn where needed_until > now()") == 1;
        });

        peer.publishAll(List.of(new Billed("ada", 1), new Moved("ada", 2), new Billed("ada", 3)));

        await().until(() -> registry.count("{schema}.unhandled where subject = 'ada'") == 3);
        old.close();
        registry.subscribers(1, Moved.class, Billed.class);
        await().untilAsserted(() -> assertThat(registry.effects()).containsEntry("ada", List.of(1, 2, 3)));
    }

    /** A reader with a smaller prefetch than the one before would return a part of its messages behind the others. */
    @Test
    void no_reader_in_turn_has_a_smaller_prefetch_than_the_one_before() {
        registry.use(Transport.RABBITMQ);
        var first = registry.subscriber(queue -> queue.concurrency(100), Moved.class);

        registry.peer()
                .publisher()
                .publishAll(IntStream.rangeClosed(1, 150)
                        .mapToObj(number -> new Moved("ada", number))
                        .toList());

        registry.awaitInOrder(1, 150);
        awaitPrefetch(64);
        first.close();
        registry.subscriber(queue -> queue.concurrency(1), Moved.class);
        awaitPrefetch(64);
    }

    private void awaitPrefetch(int prefetch) {
        await().untilAsserted(() -> assertThat(RabbitNode.shared()
                        .ctl("list_consumers", "queue_name", "prefetch_count")
                        .lines())
                .contains(registry.queue + "\t" + prefetch));
    }
}
