package dev.tidings.internal.consumer.intake;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Limits;
import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.internal.consumer.concurrency.BreakerGate;
import dev.tidings.internal.consumer.concurrency.Gates;
import dev.tidings.internal.consumer.concurrency.IsolationGate;
import dev.tidings.internal.consumer.concurrency.PauseGate;
import dev.tidings.internal.consumer.concurrency.RateGate;
import dev.tidings.internal.consumer.concurrency.Stopping;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.DeadLetterRecords;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.spi.Environment;
import dev.tidings.spi.ForwardingEnvironment;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.store.Failure;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Due messages come back after any failure. */
class ReturnReaderTest {

    private static final String QUEUE = "moves.queue";

    private final Environment environment = Environment.system();
    private final Stopping stopping = new Stopping(environment);
    private final IsolationGate isolation = new IsolationGate(environment);
    private final Queue<Returns.Due> due = new ConcurrentLinkedQueue<>();
    private final Queue<Long> taken = new ConcurrentLinkedQueue<>();
    private final Queue<Long> renewed = new ConcurrentLinkedQueue<>(); // tokens
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicInteger looks = new AtomicInteger();
    private Runnable whileItLooks = () -> {};
    private @Nullable ReturnReader reader;

    @AfterEach
    void stop() {
        stopping.begin();
        requireNonNull(reader).wake();
    }

    @Test
    void an_error_does_not_end_it() {
        due.add(new Returns.Due(List.of(claim(1, 0)), null));

        read(arrival -> taken.add(id(arrival)), 1);

        await().until(() -> taken.contains(1L));
    }

    @Test
    void a_suspect_lost_to_an_error_frees_its_turn() {
        due.add(new Returns.Due(List.of(claim(1, 0), claim(2, 1)), null));
        due.add(new Returns.Due(List.of(claim(3, 0)), null));

        read(
                arrival -> {
                    if (failures.getAndIncrement() == 0) throw new LinkageError("as this test wants it");
                    taken.add(id(arrival));
                },
                0);

        await().until(() -> taken.contains(3L));
        await().until(isolation::takeTurn);
        assertThat(taken).containsExactly(3L);
    }

    @Test
    void a_suspect_that_nobody_takes_frees_its_turn() {
        due.add(new Returns.Due(List.of(claim(1, 1)), null));

        read(
                arrival -> {
                    failures.incrementAndGet();
                    throw new LinkageError("as this test wants it");
                },
                0);

        await().until(() -> failures.get() == 1);
        await().until(isolation::takeTurn);
    }

    /** Another instance had the message meanwhile and reported its end. */
    @Test
    void a_suspect_that_is_cleared_frees_its_turn() {
        due.add(new Returns.Due(List.of(claim(1, 1)), null));
        due.add(new Returns.Due(List.of(claim(1, 0)), null));

        read(arrival -> taken.add(id(arrival)), 0);

        await().until(() -> taken.size() == 2);
        await().until(isolation::takeTurn);
    }

    /** The claim was lost during an outage of the database, and the same instance claimed the message again. */
    @Test
    void an_old_claim_does_not_end_the_new_one() {
        due.add(new Returns.Due(List.of(claim(1, 0)), null));
        due.add(new Returns.Due(List.of(new Claimed(1, 2, claim(1, 0).message(), 2, 1, false, null)), null));
        var arrivals = new ConcurrentLinkedQueue<InboundMessage>();
        var later = new Later();
        read(arrivals::add, 0, later);
        await().until(() -> arrivals.size() == 2);

        requireNonNull(arrivals.poll()).done();
        later.nanos.addAndGet(Duration.ofSeconds(11).toNanos());

        await().until(() -> renewed.contains(2L));
    }

    /** A submitted message may get a place only after some time. */
    @Test
    void the_receiver_looks_again_from_time_to_time() {
        read(arrival -> {}, 0);

        await().until(() -> looks.get() >= 3);
    }

    /** In this test a sleep lasts until something wakes the reader. */
    @Test
    void a_message_stored_during_a_look_is_not_missed() {
        var soon = new Failure(1, "failed", "as this test wants it", null, null, Duration.ofMillis(100));
        whileItLooks = () -> requireNonNull(reader).expect(soon);

        read(arrival -> taken.add(id(arrival)), 0, new Unhurried());

        await().until(() -> looks.get() >= 3);
    }

    private void read(Consumer<InboundMessage> receiver, int errors) {
        read(receiver, errors, environment);
    }

    /** @param errors how many reads fail before the first success */
    private void read(Consumer<InboundMessage> receiver, int errors, Environment environment) {
        var left = new AtomicInteger(errors);
        var returns = (Returns) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Returns.class}, (self, method, arguments) -> {
                    if (method.getName().equals("renew"))
                        for (var claim : (Collection<?>) requireNonNull(arguments)[0])
                            renewed.add(((Claimed) claim).token());
                    if (method.getName().equals("recall")) return new DeadLetterRecords.Moved(0, null);
                    if (!method.getName().equals("claim")) return null;
                    whileItLooks.run();
                    if (left.getAndDecrement() > 0) throw new LinkageError("as this test wants it");
                    var next = due.poll();
                    return next == null ? new Returns.Due(List.of(), null) : next;
                });
        var gate = new BreakerGate(QUEUE, null, failure -> false, stopping, environment);
        var started = new ReturnReader(
                Subscription.of(QUEUE).concurrency(8),
                returns,
                new MessageReader(noFormat(), Limits.DEFAULT),
                new Gates(
                        stopping,
                        new PauseGate(stopping, false),
                        new RateGate(0, stopping, environment),
                        gate,
                        isolation),
                environment);
        reader = started;
        started.start(new ReturnReader.Receiver() {
            @Override
            public void submit(InboundMessage message) {
                receiver.accept(message);
            }

            @Override
            public void lookAgain() {
                looks.incrementAndGet();
            }

            @Override
            public List<InboundMessage> takeWaiting() {
                return List.of();
            }
        });
    }

    /** The messages of this test are never decoded. */
    private static MessageFormat noFormat() {
        return (MessageFormat) Proxy.newProxyInstance(
                ReturnReaderTest.class.getClassLoader(), new Class<?>[] {MessageFormat.class}, (self, method, with) -> {
                    throw new UnsupportedOperationException(method.getName());
                });
    }

    private static long id(InboundMessage arrival) {
        return requireNonNull(arrival.claim()).id();
    }

    private static Claimed claim(long id, int deaths) {
        var incoming = new IncomingMessage(QUEUE, "", QUEUE, MessageProperties.none(), new byte[0]);
        return new Claimed(id, 1, UnhandledMessage.unreadable(incoming), deaths + 1, deaths, false, null);
    }

    /** No sleep ends by itself. */
    private static final class Unhurried extends ForwardingEnvironment {

        @Override
        public boolean tryAcquire(Semaphore permits, int count, Duration atMost) throws InterruptedException {
            permits.acquire(count);
            return true;
        }
    }

    /** A clock that the test can advance. */
    private static final class Later extends ForwardingEnvironment {

        private final AtomicLong nanos = new AtomicLong();

        @Override
        public long nanoTime() {
            return super.nanoTime() + nanos.get();
        }
    }
}
