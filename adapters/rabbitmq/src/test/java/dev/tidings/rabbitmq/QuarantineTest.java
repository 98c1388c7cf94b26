package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.fixtures.store.StoreSteps;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Publishes that wait for the trial of a similar one. */
class QuarantineTest {

    private static final PublishOutcome CONFIRMED = new PublishOutcome.Confirmed();
    private static final Isolation.Refusal FORBIDDEN = new Isolation.Refusal(403, "ACCESS_REFUSED");
    private static final Isolation.Refusal TOO_LARGE = new Isolation.Refusal(406, "message size 100 is too large");

    private final List<Publish> forwarded = new CopyOnWriteArrayList<>();

    @Test
    void a_publish_that_cannot_be_tried_is_not_sent() throws Exception {
        var quarantine = suspicious(publish -> {
            throw new IOException("not connected to the broker");
        });
        var publish = publish();

        assertThat(quarantine.takes(publish)).isTrue();

        assertThat(publish.settled().get())
                .isEqualTo(new PublishOutcome.NotSent("IOException: not connected to the broker"));
    }

    @Test
    void h34_an_error_in_a_trial_ends_no_later_trial() throws Exception {
        var trials = new AtomicInteger();
        var quarantine = suspicious(publish -> {
            if (trials.incrementAndGet() == 1) throw new LinkageError("as this test wants it");
            return confirm(publish);
        });
        var first = publish();
        var second = publish();

        quarantine.takes(first);
        assertThat(first.settled().get()).isInstanceOf(PublishOutcome.NotSent.class);
        quarantine.takes(second);

        assertThat(second.settled().get()).isEqualTo(CONFIRMED);
    }

    @Test
    void publishes_leave_in_their_order_once_one_is_taken() throws Exception {
        var allWait = new CountDownLatch(1);
        var quarantine = suspicious(publish -> {
            awaitUninterruptibly(allWait);
            return confirm(publish);
        });
        var publishes = IntStream.range(0, 6).mapToObj(i -> publish()).toList();
        for (var publish : publishes.subList(0, 5))
            assertThat(quarantine.takes(publish)).isTrue();
        late = () -> {
            if (!quarantine.takes(publishes.get(5))) forwarded.add(publishes.get(5));
        };

        allWait.countDown();

        await().until(() -> forwarded.size() == 5);
        assertThat(forwarded).isEqualTo(publishes.subList(1, 6));
    }

    @Test
    void a_refused_route_spares_waiting_publishes_of_other_routes() throws Exception {
        var publishes = List.of(publish(), publish("other", 0), publish());

        tryAll(publishes, first -> FORBIDDEN);

        assertThat(outcomes(publishes)).containsExactly(FORBIDDEN.outcome(), CONFIRMED, FORBIDDEN.outcome());
    }

    @Test
    void a_refused_size_spares_smaller_publishes_of_its_route() throws Exception {
        var publishes = List.of(publish("shut", 100), publish("shut", 99));

        var quarantine = tryAll(publishes, first -> TOO_LARGE);

        assertThat(outcomes(publishes)).containsExactly(TOO_LARGE.outcome(), CONFIRMED);
        assertThat(quarantine.takes(publish("open", 99))).isFalse();
        assertThat(quarantine.takes(publish("open", 100))).isTrue();
    }

    @Test
    void a_lost_connection_ends_all_waiting_publishes() throws Exception {
        var publishes = List.of(publish(), publish("other", 0));

        tryAll(publishes, first -> {
            throw new IOException("lost");
        });

        assertThat(outcomes(publishes)).hasOnlyElementsOfType(PublishOutcome.NotSent.class);
    }

    @Test
    void an_unanswered_trial_releases_no_other_publish() throws Exception {
        var publishes = List.of(publish(), publish(), publish("other", 0));

        tryAll(publishes, first -> {
            first.settle(Publish.AGAIN);
            return null;
        });

        assertThat(outcomes(publishes)).containsExactly(Publish.AGAIN, CONFIRMED, CONFIRMED);
        assertThat(forwarded).isEmpty();
    }

    @Test
    void a_raised_size_limit_ends_the_quarantine() {
        var quarantine = new Quarantine(QuarantineTest::confirm, this::forward);
        quarantine.refused(publish("open", 100), TOO_LARGE);

        assertThat(quarantine.takes(publish("open", 100))).isTrue();

        await().until(() -> !quarantine.takes(publish("open", 100)));
    }

    @Test
    void only_the_latest_thousand_routes_are_remembered() {
        var quarantine = suspicious(publish -> FORBIDDEN);

        for (int i = 0; i < 1_000; i++) quarantine.refused(publish("shut" + i, 0), FORBIDDEN);

        assertThat(quarantine.takes(publish())).isFalse();
        assertThat(quarantine.takes(publish("shut0", 0))).isTrue();
    }

    @Test
    void trials_begin_again_after_an_idle_time() throws Exception {
        var worker = new CompletableFuture<Thread>();
        var quarantine = suspicious(publish -> {
            worker.complete(Thread.currentThread());
            return FORBIDDEN;
        });
        quarantine.takes(publish());
        worker.get().join();

        var later = publish();
        quarantine.takes(later);

        assertThat(later.settled().get()).isEqualTo(FORBIDDEN.outcome());
    }

    /** Tries the first publish while all others wait. Their own trials succeed. */
    private Quarantine tryAll(List<Publish> publishes, Quarantine.Trial first) {
        var begun = new CountDownLatch(1);
        var allWait = new CountDownLatch(1);
        var quarantine = new Quarantine(
                publish -> {
                    if (!publish.equals(publishes.getFirst())) return confirm(publish);
                    begun.countDown();
                    awaitUninterruptibly(allWait);
                    return first.of(publish);
                },
                this::forward);
        for (var publish : publishes) {
            quarantine.refused(publish, FORBIDDEN);
            assertThat(quarantine.takes(publish)).isTrue();
            awaitUninterruptibly(begun);
        }
        StoreSteps.forAWhile()
                .until(() -> publishes.stream().noneMatch(each -> each.settled().isDone()));
        allWait.countDown();
        return quarantine;
    }

    private static List<PublishOutcome> outcomes(List<Publish> publishes) {
        await().until(() -> publishes.stream().allMatch(each -> each.settled().isDone()));
        return publishes.stream().map(each -> each.settled().join()).toList();
    }

    private @Nullable Runnable late;

    /** Publishes another message while the first one leaves. It must not overtake the waiting ones. */
    private void forward(Publish publish) {
        forwarded.add(publish);
        if (late == null) return;
        var publisher = Thread.ofPlatform().start(late);
        late = null;
        await().until(() -> publisher.getState() == Thread.State.BLOCKED || !publisher.isAlive());
    }

    private Quarantine suspicious(Quarantine.Trial trial) {
        var quarantine = new Quarantine(trial, this::forward);
        quarantine.refused(publish(), FORBIDDEN);
        return quarantine;
    }

    private static Isolation.@Nullable Refusal confirm(Publish publish) {
        publish.settle(CONFIRMED);
        return null;
    }

    private static Publish publish() {
        return publish("shut", 0);
    }

    private static Publish publish(String exchange, int bytes) {
        return new Publish(new OutgoingMessage(exchange, "any", MessageProperties.none(), new byte[bytes]), () -> {});
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
