package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.UnavailableException;
import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import dev.tidings.fixtures.BrokerAdmins;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.spi.BrokerAdmin;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rabbitmq")
class MoveOnRabbitTest extends MoveCases {
    MoveOnRabbitTest() {
        super(Transport.RABBITMQ);
    }

    @Test
    @Tag("faults")
    void events_that_come_between_two_unbindings_overtake_nothing() {
        bank.start(bank.on("a", Paid.class, Refunded.class).ordered()).close();
        bank.publish(20);
        var rabbit = Transport.RABBITMQ.connect(bank.pool, bank.name);
        var admin = rabbit.admin().queues();
        var hasFailed = new AtomicBoolean();
        InvocationHandler failingOnce = (proxy, method, arguments) -> {
            if (!method.getName().equals("rebind") || arguments[0].equals(Set.of()) || hasFailed.getAndSet(true))
                return method.invoke(admin, arguments);
            method.invoke(admin, Set.of(new Topology.Binding(bank.name, "bank.paid", bank.queue("a"))), arguments[1]);
            bank.publish(20);
            throw new UnavailableException("the connection is lost");
        };
        var broker = new ForwardingBroker(rabbit) {
            @Override
            public BrokerAdmin admin() {
                var queues = (QueueAdmin) Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {QueueAdmin.class}, failingOnce);
                return BrokerAdmins.with(super.admin(), queues, super.admin().routing());
            }
        };

        bank.start(
                bank.builder().broker(broker),
                bank.on("b", Paid.class, Refunded.class).ordered().formerly(bank.queue("a")));
        bank.awaitMoved();

        bank.awaitEachOnceInOrder(5);
        assertThat(bank.bookings()).hasSize(40);
    }

    @Test
    @Tag("faults")
    void a_former_queue_that_is_too_busy_to_count_is_not_taken_for_empty() {
        bank.start(bank.on("a", Paid.class, Refunded.class).ordered()).close();
        bank.publish(20);
        var process = "('%2F_" + bank.queue("a") + "').";
        RabbitNode.shared().ctl("eval", "sys:suspend" + process);
        try {
            var next = bank.start(
                    bank.on("b", Paid.class, Refunded.class).ordered().formerly(bank.queue("a")));
            await().until(() -> bank.count("service_declaration where held <> '{}'") == 0
                    || next.troubles().stream().anyMatch(each -> each.reason().contains("Cannot read")));
            assertThat(bank.count("service_declaration where held <> '{}'")).isOne();
        } finally {
            RabbitNode.shared().ctl("eval", "sys:resume" + process);
        }
        bank.publish(20); // not earlier: the suspended queue was still bound, and confirmed nothing

        bank.awaitEachOnceInOrder(5);
    }
}
