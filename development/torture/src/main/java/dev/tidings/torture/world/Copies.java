package dev.tidings.torture.world;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Copies messages of a queue. It competes with the consumers, because nothing waits in a queue while they keep up. */
final class Copies {

    private static final Duration LONGEST_LOOK = Duration.ofSeconds(2);
    private static final Duration CONFIRM_WITHIN = Duration.ofSeconds(30);

    private Copies() {}

    /** Returns the number of copies. The originals return to the queue when the channel closes. */
    static int publish(Channel channel, String queue, int most)
            throws IOException, InterruptedException, TimeoutException {
        var originals = take(channel, queue, most);
        channel.confirmSelect();
        for (var each : originals) channel.basicPublish("", queue, each.getProperties(), each.getBody());
        channel.waitForConfirmsOrDie(CONFIRM_WITHIN.toMillis());
        return originals.size();
    }

    private static List<Delivery> take(Channel channel, String queue, int most)
            throws IOException, InterruptedException {
        var taken = new CopyOnWriteArrayList<Delivery>();
        var missing = new CountDownLatch(most);
        channel.basicQos(most);
        var consumer = channel.basicConsume(
                queue,
                false,
                (tag, message) -> {
                    taken.add(message);
                    missing.countDown();
                },
                tag -> {});
        var unused = missing.await(LONGEST_LOOK.toMillis(), TimeUnit.MILLISECONDS);
        channel.basicCancel(consumer);
        return List.copyOf(taken);
    }
}
