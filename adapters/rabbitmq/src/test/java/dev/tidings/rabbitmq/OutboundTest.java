package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.MessageProperties;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The verdict on a publish after a failed write. The channel is a stand-in, because no broker fails a write on request.
 */
class OutboundTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final PendingConfirms confirms = new PendingConfirms(TIMEOUT, () -> {});
    private final AtomicLong next = new AtomicLong(1);
    private final AtomicInteger written = new AtomicInteger();
    private volatile boolean open = true;
    private volatile boolean counting = true;
    private volatile @Nullable Exception failure;
    private volatile Consumer<String> beforeCall = method -> {};

    @AfterEach
    void endWriters() {
        open = false;
    }

    /** The broker may have received the whole message. */
    @Test
    void a_failed_write_leaves_its_publish_unknown() throws Exception {
        failure = new IOException("Broken pipe");

        assertThat(outcomeOfAPublish()).isInstanceOf(PublishOutcome.Unknown.class);
    }

    /** The client writes to a buffer, so the error appears only when the buffer is sent. */
    @Test
    void gathered_writes_that_fail_leave_their_publish_unknown() throws Exception {
        var outbound = started(new Socket() {
            @Override
            public void release() throws IOException {
                throw new IOException("Broken pipe");
            }
        });

        assertThat(publish(outbound).settled().get()).isInstanceOf(PublishOutcome.Unknown.class);
        await().until(() -> !open);
    }

    @Test
    void a_writer_that_hangs_loses_its_socket() throws Exception {
        var socket = new BlockedSocket();
        var outbound = new Outbound(channel(), socket, confirms, Duration.ofMillis(100));
        outbound.start();
        var written = publish(outbound);
        socket.hangs.await();
        var waiting = publish(outbound);
        open = false;

        outbound.giveUp();

        assertThat(waiting.settled().get()).isInstanceOf(PublishOutcome.NotSent.class);
        assertThat(written.settled().get()).isInstanceOf(PublishOutcome.Unknown.class);
    }

    /** Earlier waits, for other writes or for a trial, do not count. */
    @Test
    void the_wait_for_an_answer_begins_with_the_write() {
        var publish = new Publish(new OutgoingMessage("e", "k", MessageProperties.none(), new byte[0]), () -> {});
        long created = System.nanoTime() + 1;

        started().add(publish);
        await().until(() -> written.get() == 1);
        confirms.expire(created + TIMEOUT.toNanos());
        assertThat(publish.settled()).isNotDone();
        confirms.expire(System.nanoTime() + TIMEOUT.toNanos() + 1);

        assertThat(publish.settled()).isCompletedWithValueMatching(PublishOutcome.Unknown.class::isInstance);
    }

    @Test
    void a_message_that_the_client_cannot_write_is_refused() throws Exception {
        failure = new IllegalArgumentException("a header that AMQP does not know");

        assertThat(outcomeOfAPublish())
                .isInstanceOfSatisfying(
                        PublishOutcome.Refused.class,
                        refused -> assertThat(refused.reason()).contains("a header that AMQP does not know"));
    }

    @Test
    void a_publish_after_the_close_uses_the_next_channel() {
        open = false;
        var closed = started();
        var early = publish(closed);
        var next = new Outbound(channel(), Gathering.NONE, confirms, TIMEOUT);

        closed.handOverTo(next);
        var late = publish(closed);

        assertThat(early.settled()).isNotDone();
        assertThat(next.unsent()).containsExactly(early, late);
    }

    @Test
    void a_publish_that_nothing_will_write_is_not_sent() throws Exception {
        open = false;
        var closed = started();
        var waiting = publish(closed);

        closed.giveUp();
        var late = publish(closed);

        assertThat(waiting.settled().getNow(null)).isInstanceOf(PublishOutcome.NotSent.class);
        assertThat(late.settled().getNow(null)).isInstanceOf(PublishOutcome.NotSent.class);
    }

    @Test
    void h34_an_error_in_a_write_closes_the_channel() throws Exception {
        counting = false;

        assertThat(outcomeOfAPublish()).isInstanceOf(PublishOutcome.Refused.class);

        await().until(() -> !open);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_writer_matches_its_caller_and_ends_at_close(boolean virtual) throws Exception {
        var writing = new CompletableFuture<Thread>();
        var outbound = started(new Socket() {
            @Override
            public void release() {
                writing.complete(Thread.currentThread());
            }
        });
        (virtual ? Thread.ofVirtual() : Thread.ofPlatform()).start(() -> publish(outbound));
        var writer = writing.get();
        assertThat(writer.isVirtual()).isEqualTo(virtual);
        await().until(() -> writer.getState() == Thread.State.WAITING);

        open = false;
        outbound.channelClosed();

        await().until(() -> !writer.isAlive());
    }

    @Test
    void a_write_that_meets_the_close_waits_unsent() {
        failure = new AlreadyClosedException(new ShutdownSignalException(false, false, null, null));
        var outbound = started();
        var publish = publish(outbound);
        await().until(() -> next.get() == 2);
        outbound.awaitWriter();

        assertThat(await().until(outbound::unsent, Objects::nonNull))
                .as("another thread asks, to show that the lock is free")
                .containsExactly(publish);
        assertThat(publish.claim()).as("the next channel may write it").isTrue();
        assertThat(confirms.isEmpty()).isTrue();
    }

    @Test
    void a_blocked_socket_is_cut_only_after_the_timeout() throws Exception {
        var socket = new BlockedSocket();
        var outbound = started(socket);
        publish(outbound);
        socket.hangs.await();
        var waiting = publish(outbound);

        outbound.look(System.nanoTime());
        assertThat(waiting.settled()).isNotDone();
        assertThat(socket.cut.getCount()).isOne();

        outbound.look(System.nanoTime() + 2 * TIMEOUT.toNanos());
        assertThat(waiting.settled()).isCompletedWithValue(new PublishOutcome.NotSent("the broker accepts no data"));
        assertThat(socket.cut.getCount()).isZero();
    }

    @Test
    void an_interrupt_ends_the_wait_for_a_blocked_writer() throws Exception {
        var socket = new BlockedSocket();
        var outbound = started(socket);
        publish(outbound);
        socket.hangs.await();

        Thread.currentThread().interrupt();
        outbound.awaitWriter();

        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void h34_an_error_of_the_socket_closes_the_channel() {
        publish(started(new BlockedSocket() {
            @Override
            public void gather() {
                throw new LinkageError("as this test wants it");
            }
        }));

        await().until(() -> !open);
    }

    @Test
    void the_platform_writer_replaces_a_starved_virtual_one() throws Exception {
        var carrierIsFree = new CountDownLatch(1);
        beforeCall = method -> {
            if (Thread.currentThread().getName().equals("tidings-writer-virtual")) awaitUninterruptibly(carrierIsFree);
        };
        var outbound = started();
        Thread.startVirtualThread(() -> publish(outbound)).join();

        outbound.look(System.nanoTime());

        await().until(() -> written.get() == 1);
        carrierIsFree.countDown();
    }

    @Test
    void the_timeout_also_counts_within_one_large_write() throws Exception {
        var socket = new BlockedSocket();
        var outbound = new Outbound(channel(), socket, confirms, Duration.ofSeconds(1));
        long before = System.nanoTime();
        var cutsLeft = new CopyOnWriteArrayList<Long>();
        beforeCall = method -> {
            if (!method.equals("basicPublish")) return;
            for (long now : new long[] {before, before + TIMEOUT.toNanos()}) {
                outbound.look(now);
                cutsLeft.add(socket.cut.getCount());
            }
        };
        outbound.start();

        publish(outbound);
        socket.hangs.await();

        assertThat(cutsLeft).containsExactly(1L, 0L);
    }

    private PublishOutcome outcomeOfAPublish() throws Exception {
        return publish(started()).settled().get();
    }

    private Outbound started() {
        return started(Gathering.NONE);
    }

    private Outbound started(Gathering socket) {
        var outbound = new Outbound(channel(), socket, confirms, TIMEOUT);
        outbound.start();
        return outbound;
    }

    private static Publish publish(Outbound outbound) {
        var publish = new Publish(new OutgoingMessage("e", "k", MessageProperties.none(), new byte[0]), () -> {});
        outbound.add(publish);
        return publish;
    }

    private Channel channel() {
        return (Channel) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Channel.class},
                (self, method, arguments) -> answer(method.getName()));
    }

    private @Nullable Object answer(String method) throws Exception {
        beforeCall.accept(method);
        return switch (method) {
            case "isOpen" -> open;
            case "getNextPublishSeqNo" -> {
                if (!counting) throw new LinkageError("as this test wants it");
                yield next.getAndIncrement();
            }
            case "abort" -> {
                open = false;
                yield null;
            }
            case "basicPublish" -> {
                if (failure != null) throw failure;
                written.incrementAndGet();
                yield null;
            }
            default -> null;
        };
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A socket whose write hangs until the socket is cut. */
    private static class BlockedSocket extends Socket {

        private final CountDownLatch hangs = new CountDownLatch(1);
        private final CountDownLatch cut = new CountDownLatch(1);

        @Override
        public void release() throws IOException {
            hangs.countDown();
            awaitUninterruptibly(cut);
            throw new IOException("Socket closed");
        }

        @Override
        public void cut() {
            cut.countDown();
        }
    }

    private abstract static class Socket implements Gathering {

        @Override
        public void gather() {}

        @Override
        public void cut() {}
    }
}
