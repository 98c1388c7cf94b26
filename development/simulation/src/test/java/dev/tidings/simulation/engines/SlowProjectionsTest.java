package dev.tidings.simulation.engines;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.ProjectionStatus;
import dev.tidings.eventstore.StreamId;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.DoorOpened;
import dev.tidings.simulation.engines.Stage.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A projection with a slow or hanging handler advances, parks or raises an alarm. */
class SlowProjectionsTest {

    private static final Duration A_MAIL = Duration.ofMillis(300);
    private static final Duration BEYOND_THE_LEASE = Duration.ofSeconds(11);
    private static final StreamId FRONT = StreamId.of("door", "front");

    private final Stage stage = new Stage();
    private final List<BellPressed> calls = new ArrayList<>();
    private boolean isBroken;

    private interface Handler {
        void on(Instance self, BellPressed bell) throws Exception;
    }

    private Instance start(String name, UnaryOperator<Projection> settings, Handler handler) {
        var self = new Instance[1];
        var projection = Projection.named("doors").on(BellPressed.class, (event, tx) -> {
            calls.add(event.data());
            handler.on(self[0], event.data());
            tx.publish(new DoorOpened(event.data().door(), event.data().time()));
        });
        self[0] = stage.start(
                name,
                started -> Subscription.of(Stage.QUEUE).on(BellPressed.class, (message, tx) -> {}),
                builder -> builder.project(settings.apply(projection)));
        return self[0];
    }

    private Instance start(String name, Handler handler) {
        return start(name, defaults -> defaults, handler);
    }

    /** Appends in one transaction, so that the projection finds all events in one page. */
    private static void append(Instance instance, List<BellPressed> bells) {
        instance.transacts(tx -> {
            for (var bell : bells)
                instance.events().append(tx, StreamId.of("door", bell.door()), ExpectedVersion.any(), List.of(bell));
        });
    }

    private static List<BellPressed> atTheFront(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(time -> new BellPressed("front", time))
                .toList();
    }

    private static List<BellPressed> aroundTheFront() {
        return List.of(new BellPressed("before", 1), new BellPressed("front", 2), new BellPressed("after", 3));
    }

    private ProjectionStatus status() {
        return stage.store().projections().list().getFirst();
    }

    private void assertThatOnlyTheFrontIsParked(String reason) {
        assertThat(stage.opened()).extracting(DoorOpened::door).containsExactly("before", "after");
        assertThat(status().parked()).singleElement().satisfies(parked -> {
            assertThat(parked.stream()).isEqualTo(FRONT);
            assertThat(parked.why()).contains(reason);
        });
    }

    @Test
    void a_slow_handler_commits_as_it_goes() {
        var bells = atTheFront(256);
        append(start("one", (self, bell) -> self.waits(A_MAIL)), bells);

        stage.until(() -> calls.size() == 10);
        assertThat(status().position()).isPositive();

        stage.until(() -> stage.opened().size() == bells.size());
        assertThat(calls).isEqualTo(bells);
    }

    @Test
    void a_version_that_is_being_built_commits_as_it_goes() {
        append(start("one", first -> first.version(2), (self, bell) -> self.waits(A_MAIL)), atTheFront(256));

        stage.until(() -> calls.size() == 10);

        assertThat(status().position()).isPositive();
    }

    @Test
    void an_event_that_takes_longer_than_the_lease_keeps_it() {
        append(start("one", (self, bell) -> self.waits(BEYOND_THE_LEASE)), atTheFront(1));
        stage.until(() -> calls.size() == 1);
        stage.silence("ProjectionLog.claim");

        stage.until(() -> stage.opened().size() == 1);

        assertThat(status().shards().getFirst().owner()).isNotNull();
    }

    @Test
    void an_event_that_fails_after_the_end_of_the_lease_is_parked() {
        Handler handler = (self, bell) -> {
            if (!bell.door().equals("front")) return;
            self.waits(BEYOND_THE_LEASE);
            throw new IllegalStateException("no mail server");
        };
        start("other", handler);
        append(start("one", handler), aroundTheFront());

        stage.until(() -> stage.opened().size() == 2 || calls.size() > 30);

        assertThatOnlyTheFrontIsParked("no mail server");
    }

    @Test
    void a_handler_that_hangs_is_reported_and_its_stream_is_parked() {
        Handler handler = (self, bell) -> {
            if (bell.door().equals("front")) new Semaphore(0).acquireUninterruptibly();
        };
        var one = start("one", first -> first.retry(Backoff.none()), handler);
        stage.until(() -> !stage.store().projections().list().isEmpty());
        start("other", first -> first.retry(Backoff.none()), handler);
        append(one, aroundTheFront());

        stage.passes(Duration.ofSeconds(70));
        assertThat(one.stuckHandlers()).isEqualTo(Map.of("projection:doors", 1));

        stage.until(() -> stage.opened().size() == 2);
        assertThatOnlyTheFrontIsParked("did not return within 300000 ms");
    }

    @Test
    void a_stop_commits_the_events_that_were_handled() {
        var one = start("one", (self, bell) -> self.waits(A_MAIL));
        append(one, atTheFront(256));
        stage.until(() -> calls.size() == 2);

        one.stopConsuming();
        stage.until(one::hasStopped);

        assertThat(calls).hasSize(2);
        assertThat(stage.opened()).hasSize(2);
        assertThat(status().shards().getFirst().owner()).isNull();
    }

    @Test
    void a_slow_retry_commits_as_it_goes_and_lets_other_streams_pass() {
        isBroken = true;
        var one = start("one", first -> first.retry(Backoff.none()), (self, bell) -> {
            if (isBroken) throw new IllegalStateException("no mail server");
            self.waits(A_MAIL);
        });
        append(one, atTheFront(100));
        stage.until(() -> !calls.isEmpty() && status().behind() == 0);
        isBroken = false;
        calls.clear();

        stage.store().projections().retry("doors", FRONT);
        stage.until(() -> calls.size() == 10);
        assertThat(stage.opened()).isNotEmpty();
        one.appends("back", new BellPressed("back", 0));
        stage.until(() -> status().parked().isEmpty());

        assertThat(stage.opened().getLast().door()).isEqualTo("front");
        assertThat(calls).hasSize(101).containsSubsequence(atTheFront(100));
    }
}
