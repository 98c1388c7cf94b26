package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The frames that several threads write to a channel. */
class AcksTest {

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final CopyOnWriteArrayList<String> frames = new CopyOnWriteArrayList<>();
    private Runnable whileNacking = () -> {};
    private boolean gone;
    private Runnable whileAcking = () -> {};

    @AfterEach
    void stop() {
        clock.shutdownNow();
    }

    /** The broker would drop the requeued message, and then close the channel. */
    @Test
    void a_joint_ack_never_includes_a_requeued_message() throws Exception {
        var acks = new Acks(channel(), 400, clock, () -> {});
        var first = acks.delivered(1);
        var goesBack = acks.delivered(2);
        var third = acks.delivered(3);
        var acked = new CountDownLatch(1);
        whileNacking = () -> {
            Thread.startVirtualThread(() -> {
                acks.ack(first);
                acks.ack(third);
                acks.hurry();
                acked.countDown();
            });
            awaitUnless(acked);
        };

        acks.requeue(goesBack);

        await().until(() -> frames.contains("ack 3 many"));
        assertThat(frames).endsWith("ack 3 many").contains("nack 2");
    }

    @Test
    void a_joint_ack_never_includes_a_message_whose_requeue_waits_for_a_write() {
        var acks = new Acks(channel(), 8, clockThatNeverRings(), () -> {});
        var tags = delivered(acks, 5);
        var requeue = new FutureTask<>(() -> {
            acks.requeue(tags.get(2));
            return true;
        });
        whileAcking = () -> {
            whileAcking = () -> {};
            var handler = Thread.ofPlatform().start(requeue);
            await().until(() -> handler.getState() == Thread.State.WAITING);
            acks.ack(tags.get(3)); // this thread may write, so they leave before the requeue
            acks.ack(tags.get(4));
        };

        acks.ack(tags.get(0));
        acks.ack(tags.get(1));

        await().until(requeue::isDone);
        assertThat(frames).containsExactlyInAnyOrder("ack 2 many", "ack 4", "ack 5", "nack 3");
    }

    /** The client drops a delivery if it runs out of memory before it calls the consumer. */
    @Test
    void a_joint_ack_never_includes_a_delivery_that_did_not_arrive() {
        var acks = new Acks(channel(), 400, clockThatNeverRings(), () -> {});
        var first = acks.delivered(1);

        assertThat(acks.admits(3)).isFalse();
        assertThat(acks.admits(4)).isFalse();
        acks.ack(first);
        acks.hurry();

        await().until(() -> frames.contains("abort"));
        assertThat(frames).containsExactlyInAnyOrder("ack 1", "abort");
    }

    @Test
    void one_frame_acks_all_before_the_first_unsettled() {
        var acks = new Acks(channel(), 400, clockThatNeverRings(), () -> {});
        var tags = delivered(acks, 6);

        for (int each : new int[] {5, 0, 3, 1}) acks.ack(tags.get(each)); // all but the third and the fifth
        acks.hurry();

        assertThat(frames).containsExactly("ack 2 many", "ack 4", "ack 6");
    }

    @Test
    void a_single_message_gets_a_single_ack() {
        var acks = new Acks(channel(), 1, clock, () -> {});

        acks.ack(acks.delivered(1));
        acks.ack(acks.delivered(2));

        assertThat(frames).containsExactly("ack 1", "ack 2");
    }

    @Test
    void a_quarter_of_the_prefetch_is_acked_at_once() {
        var acks = new Acks(channel(), 8, clockThatNeverRings(), () -> {});
        var tags = delivered(acks, 3);

        acks.ack(tags.get(0));
        assertThat(frames).isEmpty();
        acks.ack(tags.get(1));

        assertThat(frames).containsExactly("ack 2 many");
    }

    @Test
    void a_waiting_ack_is_sent_after_a_while() {
        var acks = new Acks(channel(), 400, clock, () -> {});

        acks.ack(acks.delivered(1));
        await().until(() -> frames.contains("ack 1"));
        acks.ack(acks.delivered(2));

        await().until(() -> frames.contains("ack 2"));
    }

    @Test
    void without_a_clock_an_ack_leaves_at_once() {
        clock.shutdown();
        var acks = new Acks(channel(), 400, clock, () -> {});

        acks.ack(acks.delivered(1));

        assertThat(frames).containsExactly("ack 1");
    }

    @Test
    void the_end_is_reported_after_the_last_delivery() throws Exception {
        var finished = new AtomicInteger();
        var acks = new Acks(channel(), 400, clock, finished::incrementAndGet);
        var tags = delivered(acks, 2);

        acks.hurry();
        acks.ack(tags.get(0));
        acks.finish();
        assertThat(finished).hasValue(0);
        acks.requeue(tags.get(1));

        assertThat(finished).hasValue(1);
        assertThat(frames).containsExactly("ack 1", "nack 2");
    }

    @Test
    void without_deliveries_the_end_is_reported_at_once() {
        var finished = new AtomicInteger();
        var acks = new Acks(channel(), 400, clock, finished::incrementAndGet);
        acks.ack(acks.delivered(1));

        acks.finish();

        assertThat(finished).hasValue(1);
        assertThat(frames).containsExactly("ack 1");
    }

    @Test
    void an_ack_on_a_closed_channel_does_nothing() {
        gone = true;
        var acks = new Acks(channel(), 1, clock, () -> {});

        acks.ack(acks.delivered(1));

        assertThat(frames).isEmpty();
    }

    private static List<Acks.Tag> delivered(Acks acks, int count) {
        return LongStream.rangeClosed(1, count).mapToObj(acks::delivered).toList();
    }

    static ScheduledExecutorService clockThatNeverRings() {
        return (ScheduledExecutorService) Proxy.newProxyInstance(
                AcksTest.class.getClassLoader(),
                new Class<?>[] {ScheduledExecutorService.class},
                (self, method, arguments) -> null);
    }

    /** The broker delivers messages without an ack again on the next channel. */
    @Test
    void h34_an_error_while_acks_are_written_closes_the_channel() {
        var acks = new Acks(channel(), 400, clock, () -> {});
        whileAcking = () -> {
            throw new LinkageError("as this test wants it");
        };

        acks.ack(acks.delivered(1));

        await().until(() -> frames.contains("abort"));
    }

    @Test
    void acks_that_wait_for_a_slow_write_all_leave() {
        var acks = new Acks(channel(), 1, clock, () -> {});
        var tags = delivered(acks, 4);
        whileAcking = () -> {
            whileAcking = () -> {};
            for (var tag : tags.subList(1, 4)) {
                var handler = Thread.ofPlatform().start(() -> acks.ack(tag));
                await().until(() -> handler.getState() == Thread.State.WAITING || !handler.isAlive());
            }
        };

        acks.ack(tags.getFirst());

        await().until(() -> frames.equals(List.of("ack 1", "ack 4 many")));
    }

    @Test
    void a_message_behind_an_unsettled_one_is_acked_alone() {
        var acks = new Acks(channel(), 1, clock, () -> {});

        acks.ack(delivered(acks, 2).getLast());

        assertThat(frames).containsExactly("ack 2");
    }

    /** Long enough for a thread that nothing blocks. */
    private static void awaitUnless(CountDownLatch kept) {
        try {
            var unused = kept.await(200, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Channel channel() {
        return (Channel) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Channel.class},
                (self, method, arguments) -> written(method.getName(), arguments));
    }

    private @Nullable Object written(String method, Object[] arguments) {
        if (gone && method.startsWith("basic"))
            throw new AlreadyClosedException(new ShutdownSignalException(false, false, null, null));
        if (method.equals("basicNack")) {
            whileNacking.run();
            frames.add("nack " + arguments[0]);
        }
        if (method.equals("abort")) frames.add("abort");
        if (method.equals("basicAck")) whileAcking.run();
        if (method.equals("basicAck")) frames.add("ack " + arguments[0] + (arguments[1].equals(true) ? " many" : ""));
        return null;
    }
}
