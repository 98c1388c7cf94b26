package dev.tidings.rabbitmq;

import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Connection;
import dev.tidings.BrokerStatus;
import dev.tidings.MessageProperties;
import dev.tidings.fixtures.store.StoreSteps;
import dev.tidings.rabbitmq.PublishingSide.Limits;
import dev.tidings.spi.Environment;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.PublishOutcome.NotSent;
import dev.tidings.spi.PublishOutcome.Refused;
import dev.tidings.spi.PublishOutcome.Unknown;
import dev.tidings.spi.PublishOutcome.Unroutable;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.Names;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The channels of the publishing connection. Each test makes the passes of the supervisor itself. */
@Tag("rabbitmq")
class PublishingSideTest {

    private static final Duration LONG = Duration.ofMinutes(5);

    @RegisterExtension
    final WatchedConnection rabbit = new WatchedConnection();

    private final Names names = Names.fresh();
    private final BlockingQueue<Boolean> endedByAMessage = new LinkedBlockingQueue<>();
    private volatile BrokerStatus status = new BrokerStatus.Connected("a broker");
    private final AtomicLong now = new AtomicLong(Duration.ofDays(1).toNanos());
    private final List<Duration> expiredWaits = new ArrayList<>();
    private final PublishingSide side =
            side(new DeclaredTopology(TopologyMode.DECLARE, new Conditions()), new Limits(LONG, 8));

    @BeforeEach
    void openChannel() throws Exception {
        var declared = side.topology().add(Topology.empty().exchange(names.exchange()));
        pass();
        declared.get();
    }

    @Test
    void a_working_channel_needs_no_further_pass() throws Exception {
        var channel = rabbit.channels().getLast();

        pass();

        assertThat(rabbit.channels()).endsWith(channel);
        assertThat(side.untilRetry(now.get())).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void a_blocked_broker_gets_no_publish() {
        status = new BrokerStatus.Blocked("low on disk");

        assertThat(publish()).isCompletedWithValue(new NotSent("low on disk"));
    }

    @Test
    void an_interrupted_caller_sends_nothing_and_stays_interrupted() {
        Thread.currentThread().interrupt();
        var verdict = publish();
        side.stop(LONG);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(verdict).isCompletedWithValue(new NotSent("interrupted before it was sent"));
    }

    @Test
    void a_deleted_exchange_returns_with_the_next_channel() throws Exception {
        var verdicts = closeByAMessage();

        pass();

        for (var verdict : verdicts) assertThat(verdict.get()).isInstanceOf(Unroutable.class);
    }

    @Test
    void h34_a_failed_channel_leaves_no_publish_without_verdict() throws Exception {
        var verdicts = closeByAMessage();
        var failing = (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (self, method, arguments) -> {
                    throw new LinkageError("as this test wants it");
                });

        assertThatThrownBy(() -> side.mend(failing)).isInstanceOf(LinkageError.class);

        assertGivenUp(verdicts);
    }

    @Test
    void a_lost_connection_settles_suspects_and_forgets_the_topology() throws Exception {
        var verdicts = closeByAMessage();

        side.lost();
        assertGivenUp(verdicts);

        pass();
        rabbit.operator().exchangeDeclarePassive(names.exchange());
    }

    @Test
    void the_end_leaves_no_publish_without_verdict() throws Exception {
        var verdicts = closeByAMessage();

        side.end();

        assertGivenUp(verdicts);
    }

    @Test
    void a_cut_network_settles_publishes_without_a_pass() throws Exception {
        rabbit.network().freeze();
        var verdict = publish();

        rabbit.network().cut();

        assertThat(verdict.get()).isInstanceOfAny(Unknown.class, NotSent.class);
        assertThat(endedByAMessage.take()).isFalse();
    }

    @Test
    void a_channel_closed_for_another_reason_settles_its_publishes() throws Exception {
        var channel = rabbit.channels().getLast();
        rabbit.network().freeze();
        channel.basicAck(4711, false); // the broker knows no such delivery
        var verdict = publish();
        eventually().until(() -> channel.getNextPublishSeqNo() == 2);

        rabbit.network().thaw();

        assertThat(verdict.get()).isInstanceOf(Unknown.class);
    }

    @Test
    void a_nack_replaces_the_channel_but_not_too_often() throws Exception {
        var first = rabbit.channels().getLast();
        provokeNack();
        assertThat(side.untilRetry(now.get())).isZero();

        pass();

        eventually().until(() -> !first.isOpen());
        provokeNack();
        var second = rabbit.channels().getLast();
        now.addAndGet(Duration.ofSeconds(5).toNanos() - 1);
        assertThat(side.untilRetry(now.get())).isOne();
        pass();
        assertThat(rabbit.channels()).endsWith(second);

        now.incrementAndGet();
        pass();
        eventually().until(() -> !second.isOpen());
    }

    @Test
    void a_retired_channel_awaits_its_confirms_and_forwards_latecomers() throws Exception {
        var successor = ConfirmingChannel.open(rabbit.connection(), LONG, signal -> {});
        var retired = ConfirmingChannel.open(rabbit.connection(), LONG, signal -> {});
        var early = new Publish(names.message("early"), () -> {});
        var late = new Publish(names.message("late"), () -> {});
        rabbit.network().freeze();
        retired.add(early);
        eventually().until(() -> rabbit.channels().getLast().getNextPublishSeqNo() == 2);

        retired.retire(successor);
        StoreSteps.forAWhile().until(retired::isOpen);
        rabbit.network().thaw();
        eventually().until(() -> !retired.isOpen());
        retired.add(late);

        assertThat(early.settled().get()).isInstanceOf(Unroutable.class);
        assertThat(late.settled().get()).isInstanceOf(Unroutable.class);
    }

    @Test
    void a_closed_channel_returns_its_unwritten_publishes() throws Exception {
        var channel = ConfirmingChannel.open(rabbit.connection(), LONG, signal -> {});
        rabbit.channels().getLast().close();
        var publish = new Publish(names.message("late"), () -> {});

        channel.add(publish);

        assertThat(channel.unsent()).containsExactly(publish);
    }

    @Test
    void a_full_window_ends_a_publish_after_the_timeout() throws Exception {
        var narrow = side(side.topology(), new Limits(Duration.ofMillis(100), 1));
        narrow.mend(rabbit.connection());
        narrow.mended();
        rabbit.channels().getLast().close(); // so the first publish waits for a pass

        narrow.publish(names.message("first"));

        assertThat(narrow.publish(names.message("second")))
                .isCompletedWithValue(new NotSent("1 publishes already wait for their confirms"));
    }

    @Test
    void a_write_that_hangs_ends_its_connection() throws Exception {
        var channel = ConfirmingChannel.open(rabbit.connection(), Duration.ofMillis(200), signal -> {});
        rabbit.network().freeze();

        var large = new OutgoingMessage("", "nobody", MessageProperties.none(), new byte[4 << 20]);

        eventually().until(() -> {
            channel.add(new Publish(large, () -> {}));
            return !rabbit.connection().isOpen();
        });
    }

    @Test
    void a_new_channel_first_waits_for_open_confirms() throws Exception {
        provokeNack();
        rabbit.network().freeze();
        var open = publish();

        side.mend(rabbit.operator().getConnection()); // the frozen connection could not open the next channel

        assertThat(open).isNotDone();
        assertThat(expiredWaits).containsExactly(Duration.ofMillis(250));
    }

    @Test
    void a_message_that_closes_a_retired_channel_is_unknown() throws Exception {
        var successor = ConfirmingChannel.open(rabbit.connection(), LONG, signal -> {});
        var retired = ConfirmingChannel.open(rabbit.connection(), LONG, signal -> {});
        var toMissingExchange = new Publish(Names.fresh().message("lost"), () -> {});
        retired.add(toMissingExchange);
        eventually().until(() -> !retired.isOpen());

        retired.retire(successor);

        assertThat(toMissingExchange.settled().get()).isInstanceOf(Unknown.class);
    }

    private PublishingSide side(DeclaredTopology topology, Limits limits) {
        var time = new ManualTime(now, (permits, count, atMost) -> {
            boolean acquired = Environment.system().tryAcquire(permits, count, atMost);
            if (!acquired) expiredWaits.add(atMost);
            return acquired;
        });
        return new PublishingSide(topology, limits, () -> status, endedByAMessage::add, time);
    }

    private void provokeNack() throws Exception {
        rabbit.operator()
                .queueDeclare(
                        names.queue(), true, false, false, Map.of("x-max-length", 0, "x-overflow", "reject-publish"));
        rabbit.operator().queueBind(names.queue(), names.exchange(), "#");
        assertThat(publish().get()).isInstanceOf(Refused.class);
        assertThat(endedByAMessage.take()).isTrue();
    }

    /** Returns the verdicts of a publish that has closed the channel, and of one that waits for the next channel. */
    private List<CompletableFuture<PublishOutcome>> closeByAMessage() throws Exception {
        rabbit.operator().exchangeDelete(names.exchange());
        var closing = publish();
        assertThat(endedByAMessage.take()).isTrue();
        return List.of(closing, publish());
    }

    private static void assertGivenUp(List<CompletableFuture<PublishOutcome>> verdicts) {
        assertThat(verdicts.getFirst()).isCompletedWithValueMatching(Unknown.class::isInstance);
        assertThat(verdicts.getLast()).isCompletedWithValueMatching(NotSent.class::isInstance);
    }

    private void pass() throws Exception {
        side.mend(rabbit.connection());
        side.mended();
    }

    private CompletableFuture<PublishOutcome> publish() {
        return side.publish(names.message(UUID.randomUUID().toString())).toCompletableFuture();
    }
}
