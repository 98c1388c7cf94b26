package dev.tidings.postgres.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Subscription;
import dev.tidings.TransactionFailedException;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.ForwardingBroker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Committed messages leave in the order of their subjects, whichever instance publishes them. */
@Tag("faults")
class OutboxTest {

    private static final String QUEUE = "moves.queue";

    @RegisterExtension
    final World world = new World();

    @Test
    void only_committed_transactions_publish_their_messages() {
        var seen = new ConcurrentLinkedQueue<String>();
        var tidings = world.start(application -> application.subscribe(Subscription.of(QUEUE)
                .on(Moved.class, (message, tx) -> seen.add(message.data().thing()))));

        assertThatThrownBy(() -> tidings.inTransaction(tx -> {
                    tx.publish(new Moved("rolled back", 1));
                    throw new IOException("disk");
                }))
                .isInstanceOf(TransactionFailedException.class);
        tidings.inTransaction(tx -> tx.publish(new Moved("committed", 1)));

        await().untilAsserted(() -> assertThat(seen).containsExactly("committed"));
        await().until(() -> world.outboxDepth() == 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void order_per_subject_holds_while_relays_join_and_leave(boolean onlyRelays) throws Exception {
        if (onlyRelays) world.refuseReservations();
        var seen = new ConcurrentHashMap<String, Queue<Long>>();
        var publishing = world.start(application -> application
                .types(Moved.class)
                .subscribe(Subscription.of(QUEUE)
                        .concurrency(1)
                        .on(
                                Moved.class,
                                (message, tx) -> seen.computeIfAbsent(
                                                message.data().thing(), none -> new ConcurrentLinkedQueue<>())
                                        .add(message.data().number()))));
        int subjects = 40;
        int each = 25;

        var writers = new ArrayList<Thread>();
        for (int writer = 0; writer < 4; writer++) {
            int part = writer;
            writers.add(Thread.ofVirtual().start(() -> {
                for (long number = 0; number < each; number++)
                    for (int subject = part; subject < subjects; subject += 4) {
                        var moved = new Moved("s" + subject, number);
                        publishing.inTransaction(tx -> tx.publish(moved));
                    }
            }));
        }
        world.execute("insert into {schema}.outbox_relay values ('behind', 'infinity', true)");
        var second = world.start(application -> application.types(Moved.class));
        await().until(() -> world.count("select count(distinct owner) from {schema}.outbox_lane") == 2);
        world.execute("delete from {schema}.outbox_relay where owner = 'behind'");
        second.close();
        for (var writer : writers) writer.join();

        await().until(() -> world.outboxDepth() == 0);
        await().until(() -> seen.values().stream().mapToInt(Queue::size).sum() >= subjects * each);
        assertThat(seen).hasSize(subjects);
        for (Map.Entry<String, Queue<Long>> subject : seen.entrySet())
            assertThat(List.copyOf(subject.getValue())).as(subject.getKey()).isEqualTo(upTo(each));
    }

    private static List<Long> upTo(int count) {
        var numbers = new ArrayList<Long>();
        for (long number = 0; number < count; number++) numbers.add(number);
        return numbers;
    }

    /** A broker client must not throw. If it does, other messages must still leave. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void h34_an_error_in_a_publish_blocks_no_other_message(boolean onlyRelays) throws Exception {
        if (onlyRelays) world.refuseReservations();
        var seen = new ConcurrentLinkedQueue<String>();
        var faults = new AtomicInteger(2);
        var client = new ForwardingBroker(world.broker().connect()) {
            @Override
            public CompletionStage<PublishOutcome> publish(
                    OutgoingMessage message, @Nullable String key, boolean mustRoute) {
                return switch (faults.getAndDecrement()) {
                    case 2 -> CompletableFuture.failedStage(new LinkageError("as this test wants it"));
                    case 1 -> throw new LinkageError("as this test wants it");
                    default -> super.publish(message, key, mustRoute);
                };
            }
        };
        var tidings = world.start(
                client,
                application -> application.subscribe(Subscription.of(QUEUE)
                        .on(
                                Moved.class,
                                (message, tx) -> seen.add(message.data().thing()))));

        tidings.inTransaction(tx -> tx.publish(new Moved("chair", 1)));
        await().until(() -> faults.get() < 2);
        tidings.inTransaction(tx -> tx.publish(new Moved("table", 1)));

        await().until(() -> seen.contains("chair") && seen.contains("table"));
        await().until(() -> world.outboxDepth() == 0);
    }
}
