package dev.tidings.rabbitmq;

import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.tidings.spi.Delivery;
import dev.tidings.testkit.contract.broker.Names;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One consumer and its channels. Each test makes the passes of the supervisor itself. */
@Tag("rabbitmq")
class QueueReaderTest {

    @RegisterExtension
    final WatchedConnection rabbit = new WatchedConnection();

    private final long began = System.nanoTime();
    private final String queue = Names.fresh().queue();
    private final BlockingQueue<Delivery> deliveries = new LinkedBlockingQueue<>();
    private final Semaphore ended = new Semaphore(0);
    private final Conditions conditions = new Conditions();
    private final QueueReader reader =
            new QueueReader(queue, 100, deliveries::add, ended::release, AcksTest.clockThatNeverRings(), conditions);

    @Test
    void a_working_consumer_needs_no_further_pass() throws Exception {
        assertThat(reader.hasLostChannel()).isFalse();
        read(0);

        assertThat(reader.readOn(rabbit.connection(), false, false)).isTrue();

        assertThat(rabbit.channels()).hasSize(1);
        assertThat(reader.hasLostChannel()).isFalse();
        assertThat(reader.untilRetry(System.nanoTime())).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void an_ordered_queue_that_refuses_the_consumer_timeout_is_read_without_it() throws Exception {
        rabbit.operator().queueDeclare(queue, true, false, false, Map.of("x-single-active-consumer", true));
        for (byte i = 0; i < 10; i++) rabbit.operator().basicPublish("", queue, null, new byte[] {i});

        reader.readOn(refusingTheTimeout(Connection.class, rabbit.connection()), true, false);

        assertThat(conditions.lasting()).isEmpty();
        for (byte i = 0; i < 10; i++)
            assertThat(deliveries.take().message().body()).containsExactly(i);
    }

    /** Acts as RabbitMQ 4.3.2 does for a classic queue. The broker gets an invalid argument, and closes the channel. */
    private static <T> T refusingTheTimeout(Class<T> type, T target) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, given) -> {
            if (method.getName().equals("basicConsume") && ((Map<?, ?>) given[2]).containsKey("x-consumer-timeout"))
                given[2] = Map.of("x-priority", "no number");
            try {
                var result = method.invoke(target, given);
                return result instanceof Channel channel ? refusingTheTimeout(Channel.class, channel) : result;
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        }));
    }

    @Test
    void a_missing_queue_is_reported_and_tried_later() throws Exception {

        assertThat(reader.readOn(rabbit.connection(), false, false)).isFalse();

        assertThat(conditions.lasting()).singleElement().asString().contains(queue, "as soon as the queue exists");
        assertThat(reader.untilRetry(began)).isStrictlyBetween(0L, Long.MAX_VALUE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_condition_ends_with_its_consumer(boolean givesBack) throws Exception {
        reader.readOn(rabbit.connection(), false, false);

        if (givesBack) reader.giveBack();
        else reader.cancel();

        assertThat(conditions.lasting()).isEmpty();
    }

    @Test
    void a_deleted_queue_asks_for_another_channel() throws Exception {
        read(0);

        rabbit.operator().queueDelete(queue);

        ended.acquire();
        eventually().until(() -> reader.untilRetry(System.nanoTime()) == 0);
        assertThat(reader.hasLostChannel()).isTrue();
    }

    @Test
    void a_cancel_closes_the_channel_after_the_last_ack() throws Exception {
        read(1);
        var delivery = deliveries.take();

        reader.cancel();
        eventually().until(() -> rabbit.operator().consumerCount(queue) == 0);
        assertThat(delivery.open()).isTrue();
        delivery.ack();

        eventually().until(() -> !delivery.open());
    }

    @Test
    void only_unsettled_messages_are_given_back() throws Exception {
        read(2);
        deliveries.take().ack();
        deliveries.take();

        reader.giveBack();

        assertThat(firstReturned()).isEqualTo(1);
    }

    @Test
    void waiting_acks_leave_before_the_connection_closes() throws Exception {
        read(2);
        deliveries.take().ack();
        deliveries.take();

        reader.sendAcks();
        rabbit.channels().getFirst().close();

        assertThat(firstReturned()).isEqualTo(1);
    }

    @Test
    void a_question_for_depths_leaves_no_channel_open() throws Exception {
        rabbit.operator().queueDeclare(queue, true, false, false, Map.of());

        assertThat(QueueDepths.ask(rabbit.connection(), List.of("no such queue", queue)))
                .containsOnlyKeys(queue);

        assertThat(rabbit.channels()).noneMatch(Channel::isOpen);
    }

    @Test
    void only_a_short_lived_channel_delays_the_next_one() throws Exception {
        rabbit.operator().queueDeclare(queue, true, false, false, Map.of());
        eventually().until(() -> pauseAfterAChannelOf(Duration.ZERO) > 0); // a slow machine may need another try

        assertThat(pauseAfterAChannelOf(Duration.ofMillis(5_100))).isZero();
    }

    private long pauseAfterAChannelOf(Duration life) throws Exception {
        eventually()
                .until(() ->
                        reader.readOn(rabbit.connection(), false, false) && reader.untilRetry(0) == Long.MAX_VALUE);
        var channel = rabbit.channels().getLast();
        eventually().during(life).until(channel::isOpen);
        channel.close();
        ended.acquire();
        return reader.untilRetry(began);
    }

    /** Starts to read a queue whose messages are numbered from 0. */
    private void read(int messages) throws IOException {
        rabbit.operator().queueDeclare(queue, true, false, false, Map.of());
        for (byte i = 0; i < messages; i++) rabbit.operator().basicPublish("", queue, null, new byte[] {i});
        assertThat(reader.readOn(rabbit.connection(), false, false)).isTrue();
    }

    private int firstReturned() {
        return eventually()
                .until(() -> rabbit.operator().basicGet(queue, true), Objects::nonNull)
                .getBody()[0];
    }
}
