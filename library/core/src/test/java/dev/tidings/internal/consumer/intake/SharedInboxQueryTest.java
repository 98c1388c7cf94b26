package dev.tidings.internal.consumer.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Threads that arrive during a query share the next one. */
class SharedInboxQueryTest {

    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch go = new CountDownLatch(1);
    private final Queue<Integer> looks = new ConcurrentLinkedQueue<>();
    private final Map<Integer, Object> answers = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable Throwable> trouble = new AtomicReference<>();
    private final SharedInboxQuery shared = new SharedInboxQuery(new SlowAtFirst());

    @Test
    void each_thread_gets_its_answer_from_a_bounded_query() throws Exception {
        lookTogether(SharedInboxQuery.MOST + 44);

        assertThat(looks).containsExactly(1, SharedInboxQuery.MOST, 44);
        answers.forEach((number, answer) -> assertThat(answer).isEqualTo(sighting(number)));
    }

    @Test
    void a_database_failure_reaches_all_threads_of_a_query() throws Exception {
        var outage = new SQLException("no answer", "08006");
        trouble.set(outage);

        lookTogether(10);

        assertThat(looks).containsExactly(1, 10);
        assertThat(answers.get(0)).isEqualTo(DeduplicationResult.SEEN);
        assertThat(IntStream.rangeClosed(1, 10).mapToObj(answers::get)).containsOnly(outage);
    }

    @Test
    void a_runtime_exception_reaches_all_threads_of_a_query() throws Exception {
        var fault = new IllegalStateException("no such connection");
        trouble.set(fault);

        lookTogether(10);

        assertThat(IntStream.rangeClosed(1, 10).mapToObj(answers::get)).containsOnly(fault);
    }

    /** The error may be temporary, such as a lack of memory. */
    @Test
    void the_other_threads_look_again_after_an_error() throws Exception {
        var error = new LinkageError("as this test wants it");
        trouble.set(error);

        lookTogether(10);

        var told = IntStream.rangeClosed(1, 10).mapToObj(answers::get).toList();
        assertThat(told.stream().filter(error::equals)).hasSize(1);
        assertThat(told.stream().filter(DeduplicationResult.class::isInstance)).hasSize(9);
    }

    /** Starts one query, lets {@code count} others arrive, and then lets the first one end. */
    private void lookTogether(int count) throws InterruptedException {
        var threads = new ArrayList<Thread>();
        threads.add(Thread.startVirtualThread(() -> look(0)));
        begun.await();
        for (int number = 1; number <= count; number++) {
            int each = number;
            threads.add(Thread.startVirtualThread(() -> look(each)));
        }
        await().until(() -> threads.stream().skip(1).allMatch(thread -> thread.getState() == Thread.State.WAITING));
        go.countDown();
        for (var thread : threads) thread.join();
    }

    private void look(int number) {
        try {
            answers.put(number, shared.look(Inbox.Sought.of(key(number))));
        } catch (Exception | Error e) {
            answers.put(number, e);
        }
    }

    private static InboxKey key(int number) {
        return new InboxKey("bell.queue", URI.create("urn:test"), Integer.toString(number), Instant.EPOCH);
    }

    private static DeduplicationResult sighting(int number) {
        return number % 2 == 0 ? DeduplicationResult.SEEN : DeduplicationResult.UNSEEN;
    }

    /** Has seen the messages with an even number. The second query may fail once. */
    private final class SlowAtFirst implements Inbox {

        @Override
        public List<DeduplicationResult> look(List<Sought> messages) throws SQLException {
            looks.add(messages.size());
            begun.countDown();
            awaitQuietly(go);
            var wrong = looks.size() == 1 ? null : trouble.getAndSet(null);
            if (wrong instanceof SQLException e) throw e;
            if (wrong instanceof RuntimeException e) throw e;
            if (wrong instanceof Error e) throw e;
            return messages.stream()
                    .map(each -> sighting(Integer.parseInt(each.key().id())))
                    .toList();
        }

        @Override
        public boolean add(Connection transaction, List<InboxKey> keys, Map<String, Note> notes) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Marked> markedWith(String consumer, Collection<String> origins) {
            return List.of();
        }

        @Override
        public boolean hasNamedRuns(String consumer) {
            return false;
        }

        @Override
        public List<Long> contentsOf(InboxKey key) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void keep(Map<String, Instant> progress, Duration retention) {
            throw new UnsupportedOperationException();
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
