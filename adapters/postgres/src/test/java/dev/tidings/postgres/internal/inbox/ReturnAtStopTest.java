package dev.tidings.postgres.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Subscription;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.ForwardingDelivery;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A delivery that returns before the cancel comes back at once, and each return counts towards a delivery limit. */
class ReturnAtStopTest {

    @RegisterExtension
    final World world = new World();

    private final List<Thread> workers = new CopyOnWriteArrayList<>();
    private final List<String> calls = new CopyOnWriteArrayList<>();

    @Test
    void a_stop_returns_a_waiting_delivery_once_and_after_the_cancel() {
        var waiting = Subscription.of("moves.queue").on(Moved.class, (message, tx) -> {
            workers.add(Thread.currentThread());
            throw new SQLException("a conflict, so the message waits here", "40001");
        });
        var tidings = world.start(withASlowCancel(), application -> application.subscribe(waiting));
        tidings.inTransaction(tx -> tx.publish(new Moved("piano", 1)));
        await().until(() -> !workers.isEmpty());

        tidings.stopConsuming();

        assertThat(calls).containsExactly("cancel", "requeue");
    }

    private Broker withASlowCancel() {
        return new ForwardingBroker(world.broker().connect()) {
            @Override
            public Consumption consume(String queue, int prefetch, Consumer<Delivery> receiver) {
                var consumption = super.consume(queue, prefetch, delivery -> receiver.accept(new Noted(delivery)));
                return new Consumption() {
                    @Override
                    public void close() {
                        await().until(() -> workers.stream().noneMatch(Thread::isAlive));
                        consumption.close();
                        calls.add("cancel");
                    }

                    @Override
                    public void giveBack() {
                        consumption.giveBack();
                    }
                };
            }
        };
    }

    private final class Noted extends ForwardingDelivery {

        Noted(Delivery delivery) {
            super(delivery);
        }

        @Override
        public void requeue() {
            calls.add("requeue");
            super.requeue();
        }
    }
}
