package dev.tidings.e2e.load;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.e2e.change.Transport;
import dev.tidings.e2e.load.Studio.Instance;
import dev.tidings.e2e.load.Studio.Signed;
import dev.tidings.e2e.load.Studio.Uploaded;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No queue waits for another, and no message waits beside an idle instance. Slow handlers end only with their test. */
class FairnessTest {

    abstract static class BetweenQueues {

        @RegisterExtension
        final Studio studio;

        final CountDownLatch end = new CountDownLatch(1);
        final AtomicInteger rendering = new AtomicInteger();
        private final AtomicInteger begun = new AtomicInteger();
        private final AtomicInteger mailed = new AtomicInteger();

        BetweenQueues(Transport transport) {
            studio = new Studio(transport);
        }

        @AfterEach
        void endHandlers() {
            end.countDown();
        }

        @Test
        void handlers_that_compute_on_all_processors_hold_up_neither_another_queue_nor_the_health_check() {
            int processors = Runtime.getRuntime().availableProcessors();
            var instance = studio.start(
                    Studio.USUAL_POOL,
                    videos((message, tx) -> {
                                rendering.incrementAndGet();
                                while (end.getCount() > 0) Thread.onSpinWait();
                            })
                            .concurrency(processors),
                    mails());
            upload(instance, processors);
            await().until(() -> rendering.get() == processors);

            signUp(instance);

            await().until(() -> mailed.get() == 1);
            assertThat(instance.tidings().troubles()).isEmpty();
        }

        @Test
        void handlers_that_hold_their_connections_leave_one_to_another_queue() {
            var opens = new CountDownLatch(1);
            var instance = studio.start(Studio.USUAL_POOL, downloadingAfter(opens), mails());
            upload(instance, 12);
            await().until(() -> begun.get() == 12);
            opens.countDown();
            await().until(() -> rendering.get() >= 6);

            signUp(instance);

            await().until(() -> mailed.get() == 1);
        }

        Subscription videos(MessageHandler<Uploaded> handler) {
            return Subscription.of(studio.videos).on(Uploaded.class, handler);
        }

        Subscription downloading() {
            return downloadingAfter(new CountDownLatch(0));
        }

        private Subscription downloadingAfter(CountDownLatch opens) {
            return videos((message, tx) -> {
                begun.incrementAndGet();
                opens.await();
                Studio.readRow(tx);
                rendering.incrementAndGet();
                end.await();
            });
        }

        Subscription mails() {
            return Subscription.of(studio.mails).on(Signed.class, (message, tx) -> {
                Studio.readRow(tx);
                mailed.incrementAndGet();
            });
        }

        static void upload(Instance instance, int videos) {
            for (int i = 0; i < videos; i++) instance.tidings().publisher().publish(new Uploaded(i));
        }

        static void signUp(Instance instance) {
            instance.tidings().inTransaction(tx -> tx.publish(new Signed(1)));
        }

        /** Returns the videos that no instance has fetched. */
        long waiting(Instance instance) {
            return requireNonNull(
                            instance.broker().depths(List.of(studio.videos)).get(studio.videos))
                    .waiting();
        }
    }

    /** On Kafka, the partitions decide which instance gets a message. */
    abstract static class AlsoBetweenInstances extends BetweenQueues {

        private static final int BACKLOG = 200;

        private final List<String> begun = new CopyOnWriteArrayList<>();

        AlsoBetweenInstances(Transport transport) {
            super(transport);
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void two_instances_each_begin_two_of_four_slow_jobs(boolean startsLate) {
            var first = slow("first");
            if (!startsLate) slow("second");

            for (int i = 0; i < 4; i++) first.tidings().inTransaction(tx -> tx.publish(new Uploaded(1)));
            await().until(() -> begun.size() >= 2);
            if (startsLate) slow("second");

            await().untilAsserted(
                            () -> assertThat(begun).containsExactlyInAnyOrder("first", "first", "second", "second"));
        }

        private Instance slow(String name) {
            return studio.start(
                    Studio.USUAL_POOL,
                    videos((message, tx) -> {
                                begun.add(name);
                                end.await();
                            })
                            .concurrency(2));
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        void quick_handlers_get_their_prefetch_and_a_single_one_keeps_the_order(int concurrency) {
            var handled = new CopyOnWriteArrayList<Integer>();
            var mostHeld = new AtomicLong();
            var filled = new CompletableFuture<Instance>();
            var instance = studio.start(
                    Studio.USUAL_POOL,
                    videos((message, tx) -> {
                                long fetched = BACKLOG - waiting(filled.get());
                                mostHeld.accumulateAndGet(fetched - handled.size(), Math::max);
                                handled.add(message.data().number());
                            })
                            .atLeastOnce()
                            .concurrency(concurrency));
            upload(instance, BACKLOG);
            await().until(() -> waiting(instance) == BACKLOG - concurrency);

            filled.complete(instance);

            await().until(() -> handled.size() == BACKLOG);
            assertThat(mostHeld).hasValueGreaterThan(concurrency);
            assertThat(handled).doesNotHaveDuplicates();
            if (concurrency == 1) assertThat(handled).isSorted();
        }
    }

    @Nested
    class OnPostgres extends AlsoBetweenInstances {

        OnPostgres() {
            super(Transport.POSTGRES);
        }

        @Test
        @Tag("faults")
        void a_few_handlers_that_wait_for_each_other_get_the_share_of_an_idle_queue() {
            var instance = studio.start(Studio.USUAL_POOL, downloading().concurrency(8), mails());

            upload(instance, 14);

            await().until(() -> rendering.get() == 7);
        }

        @Test
        void a_trouble_names_the_queue_that_holds_a_pool_which_is_too_small_to_share() {
            var instance = studio.start(4, downloading(), mails());
            upload(instance, 1);
            await().until(() -> rendering.get() == 1);

            signUp(instance);

            await().untilAsserted(() -> assertThat(instance.tidings().troubles())
                    .singleElement()
                    .satisfies(trouble -> {
                        assertThat(trouble.code()).isEqualTo("pool-held");
                        assertThat(trouble.name()).isEqualTo(studio.videos);
                        assertThat(trouble.reason()).contains(studio.mails);
                    }));
        }

        @Test
        @Tag("faults")
        void a_trouble_names_the_queue_that_leaves_nothing_of_an_unknown_pool_to_tidings() {
            var opens = new CountDownLatch(1);
            var instance = studio.startOnUnknownPool(videos((message, tx) -> {
                opens.await();
                Studio.readRow(tx);
                end.await();
            }));
            upload(instance, 12);
            await().until(() -> waiting(instance) == 0);

            opens.countDown();

            await().untilAsserted(() -> assertThat(instance.tidings().troubles())
                    .anyMatch(each ->
                            each.code().equals("pool-held") && each.name().equals(studio.videos)));
        }

        @Test
        void a_subscription_chooses_the_kind_of_its_threads() {
            var threads = new CopyOnWriteArrayList<Thread>();
            var instance = studio.start(
                    Studio.USUAL_POOL,
                    videos((message, tx) -> threads.add(Thread.currentThread())).platformThreads(),
                    Subscription.of(studio.mails)
                            .on(Signed.class, (message, tx) -> threads.add(Thread.currentThread())));

            upload(instance, 2);
            await().until(() -> threads.size() == 2);
            signUp(instance);
            await().until(() -> threads.size() == 3);

            assertThat(threads).doesNotHaveDuplicates().map(Thread::isVirtual).containsExactly(false, false, true);
        }
    }

    @Nested
    @Tag("rabbitmq")
    @Tag("faults")
    class OnRabbit extends AlsoBetweenInstances {

        OnRabbit() {
            super(Transport.RABBITMQ);
        }
    }

    @Nested
    @Tag("release-large")
    class OnKafka extends BetweenQueues {

        OnKafka() {
            super(Transport.KAFKA);
        }

        /** Its depth includes the records that an instance holds. */
        @Override
        long waiting(Instance instance) {
            return 0;
        }
    }
}
