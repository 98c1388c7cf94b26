package dev.tidings.rabbitmq;

import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.tidings.BrokerRefusalException;
import dev.tidings.TopologyConflictException;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.Names;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Which parts a pass declares, and what the caller learns. Each declaration opens one channel, and so does the look for a queue. */
@Tag("rabbitmq")
class DeclaredTopologyTest {

    @RegisterExtension
    final WatchedConnection rabbit = new WatchedConnection();

    private final Names names = Names.fresh();
    private final Conditions conditions = new Conditions();
    private DeclaredTopology topology = new DeclaredTopology(TopologyMode.DECLARE, conditions);

    @Test
    void equal_requests_wait_for_one_declaration() throws Exception {
        var first = topology.add(names.topology());
        var second = topology.add(names.topology());
        topology.tell();
        assertThat(first).isNotDone();

        assertThat(pass()).isEqualTo(4);

        assertThat(first).isCompleted();
        assertThat(second).isCompleted();
        assertThat(pass()).isZero();
        assertThat(topology.untilRetry(System.nanoTime())).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    @Tag("faults")
    void a_declaration_ends_only_when_the_queue_that_the_other_side_creates_takes_messages() throws Exception {
        var turn = new Semaphore(1);
        var own = new DeclaredTopology(TopologyMode.DECLARE, ExistingParts.NONE, conditions, turn);
        var other = new DeclaredTopology(TopologyMode.DECLARE, ExistingParts.NONE, conditions, turn);
        var publisher = rabbit.operator();
        publisher.confirmSelect();

        for (int i = 0; i < 50; i++) {
            var queue = names.queue() + i;
            for (var side : List.of(own, other))
                assertThat(side.add(Topology.empty().queue(queue))).isNotDone();
            var creation = new FutureTask<>(() -> {
                other.declareOn(publisher.getConnection());
                return queue;
            });
            Thread.ofPlatform().start(creation);
            if (i % 2 == 0) publisher.basicQos(1); // one round trip later

            own.declareOn(publisher.getConnection());
            publisher.basicPublish("", queue, true, null, new byte[0]);

            assertThat(publisher.waitForConfirms()).as(creation.get()).isTrue();
        }
    }

    @Test
    void a_side_declares_although_the_other_is_blocked_in_its_turn() throws Exception {
        topology = new DeclaredTopology(TopologyMode.DECLARE, ExistingParts.NONE, conditions, new Semaphore(0));

        declare(names.topology());

        assertThat(rabbit.channels()).hasSize(4);
    }

    @Test
    void a_lost_connection_declares_everything_again() throws Exception {
        declare(names.topology());

        topology.forget();

        assertThat(pass()).isEqualTo(4);
    }

    @Test
    void a_lost_queue_declares_only_its_own_parts_again() throws Exception {
        declare(names.topology().exchange(Names.fresh().exchange()));

        topology.forget(names.queue());

        assertThat(pass()).isEqualTo(4);
    }

    @Test
    void off_completes_a_request_without_the_broker() throws Exception {
        topology = new DeclaredTopology(TopologyMode.OFF, conditions);

        declare(names.topology());

        assertThat(rabbit.channels()).isEmpty();
    }

    @Test
    void verify_names_all_missing_parts_in_one_error() {
        topology = new DeclaredTopology(TopologyMode.VERIFY, conditions);

        assertThatThrownBy(() -> declare(names.topology()))
                .cause()
                .isInstanceOf(BrokerRefusalException.class)
                .hasMessageContainingAll(names.exchange(), names.queue());
    }

    @Test
    void verify_warns_and_goes_on_if_the_user_may_not_check_a_part() throws Exception {
        topology = new DeclaredTopology(TopologyMode.VERIFY, conditions);
        var request = topology.add(Topology.empty().queue(names.queue()));

        try (var log = new CapturedLog()) {
            topology.declareOn(refusingChecks());
            topology.tell();

            assertThat(request).isCompleted();
            assertThat(log.text()).contains("queue " + names.queue() + " is not verified: 403");
        }
        assertThat(conditions.lasting()).isEmpty();
    }

    /** Answers as RabbitMQ 4.2.6 does without a permission. Each version refuses a check of the default exchange. */
    private Connection refusingChecks() {
        var connection = rabbit.connection();
        return proxy(Connection.class, (self, method, arguments) -> {
            if (!method.getName().equals("createChannel")) return method.invoke(connection, arguments);
            var channel = connection.createChannel();
            return proxy(Channel.class, (same, called, given) -> {
                if (called.getName().equals("queueDeclarePassive")) return channel.exchangeDeclarePassive("");
                if (!called.getName().equals("close")) return called.invoke(channel, given);
                channel.abort();
                return null;
            });
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    @Test
    void a_conflict_takes_precedence_over_another_refusal() throws Exception {
        rabbit.operator().exchangeDeclare(names.exchange(), "fanout");

        assertThatThrownBy(
                        () -> declare(Topology.empty().exchange("amq.forbidden").exchange(names.exchange())))
                .cause()
                .isInstanceOf(TopologyConflictException.class)
                .hasMessageContainingAll("amq.forbidden", names.exchange());
    }

    @Test
    void a_refused_part_is_tried_again_after_a_pause() throws Exception {
        rabbit.operator().exchangeDeclare(names.exchange(), "fanout");
        long before = System.nanoTime();
        assertThatThrownBy(() -> declare(Topology.empty().exchange(names.exchange())))
                .hasCauseInstanceOf(TopologyConflictException.class);
        assertThat(conditions.lasting()).hasSize(1);
        assertThat(topology.untilRetry(before)).isStrictlyBetween(0L, Long.MAX_VALUE);

        rabbit.operator().exchangeDelete(names.exchange());
        eventually().until(() -> pass() == 1);

        assertThat(conditions.lasting()).isEmpty();
        topology.forget();
        assertThat(topology.untilRetry(before)).as("the pause is forgotten").isZero();
    }

    private void declare(Topology wanted) throws Exception {
        var request = topology.add(wanted);
        pass();
        assertThat(request).isDone();
        request.get();
    }

    /** @return the number of declarations */
    private int pass() throws Exception {
        int before = rabbit.channels().size();
        topology.declareOn(rabbit.connection());
        topology.tell();
        return rabbit.channels().size() - before;
    }
}
