package dev.tidings.testkit.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.StoreException;
import dev.tidings.Subscription;
import dev.tidings.UnconfirmedException;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.testkit.internal.simulation.Stage.BellPressed;
import dev.tidings.testkit.internal.simulation.Stage.DoorOpened;
import dev.tidings.testkit.internal.simulation.Stage.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Only the event that ends a process is parked for it (H47). The projections "a" and "b" each handle the doors whose
 * names begin with their own.
 */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5})
class ProjectionBlameTest {

    private static final Duration SLOW = Duration.ofSeconds(40);
    private static final Duration A_WHILE = Duration.ofMinutes(2);
    private static final int RESTARTS = 8;

    private final Stage stage;
    private final Instance instance;
    private final Map<String, Handling> handlings = new HashMap<>();
    private final List<String> begun = new ArrayList<>();
    private int deaths;
    private long deadlyVersion;

    private interface Handling {
        void on(Instance self) throws Exception;
    }

    ProjectionBlameTest(long seed) {
        stage = new Stage(seed);
        instance = start("one");
    }

    private Instance start(String name) {
        var self = new Instance[1];
        var started = stage.start(
                name,
                starting -> {
                    self[0] = starting;
                    return Subscription.of(Stage.QUEUE).on(BellPressed.class, (message, tx) -> {});
                },
                builder -> builder.project(projection("a", self[0])).project(projection("b", self[0])));
        started.supervised();
        stage.passes(Duration.ofSeconds(1));
        return started;
    }

    private Projection projection(String name, Instance self) {
        return Projection.named(name)
                .retry(Backoff.exponential(Duration.ofSeconds(1)).attempts(3))
                .on(BellPressed.class, (event, tx) -> {
                    var door = event.data().door();
                    if (!door.startsWith(name)) return;
                    begun.add(door);
                    if (event.version() == deadlyVersion) die(self);
                    handlings.getOrDefault(door, any -> {}).on(self);
                    tx.publish(new DoorOpened(door, 1));
                });
    }

    private void die(Instance self) {
        deaths++;
        self.dies();
    }

    private static void beSlow(Instance self) throws InterruptedException {
        self.waits(SLOW);
    }

    private void append(String... doors) {
        instance.transacts(tx -> {
            for (var door : doors)
                instance.events()
                        .append(
                                tx,
                                StreamId.of("door", door),
                                ExpectedVersion.any(),
                                List.of(new BellPressed(door, 1)));
        });
    }

    private List<ParkedStream> parked() {
        return stage.store().projections().list().stream()
                .flatMap(each -> each.parked().stream())
                .toList();
    }

    private Stream<String> parkedDoors() {
        return parked().stream().map(each -> each.stream().id()).distinct();
    }

    private List<String> opened() {
        return stage.opened().stream().map(DoorOpened::door).toList();
    }

    private void untilAllRests() {
        stage.passes(Duration.ofSeconds(1));
        stage.until(() -> stage.store().projections().list().stream().allMatch(each -> each.behind() == 0)
                && parked().stream().noneMatch(ParkedStream::isRetryRequested));
    }

    private void untilNextAttempt() {
        int before = begun.size();
        stage.until(() -> begun.size() > before || !parked().stream().allMatch(ParkedStream::isRetryRequested));
    }

    /** Appends a slow event, and kills the process so often while it is handled. */
    private void killAtSlowEvent(int times) {
        handlings.put("a-slow", ProjectionBlameTest::beSlow);
        append("a-slow");
        for (int i = 0; i < times; i++) {
            untilNextAttempt();
            instance.kill();
        }
    }

    private void parkByFailures(String... doors) {
        for (var door : doors)
            handlings.put(door, self -> {
                throw new IllegalStateException("jammed");
            });
        append(doors);
        untilAllRests();
    }

    private void retry(String door, Handling handling) {
        handlings.put(door, handling);
        stage.store().projections().retry(door.substring(0, 1), StreamId.of("door", door));
    }

    private void restart(Instance which) {
        which.close();
        stage.until(() -> !which.isAlive());
    }

    private void assertSlowEventIsHandled() {
        untilAllRests();
        assertThat(parked()).isEmpty();
        assertThat(opened()).containsExactly("a-slow");
    }

    @Test
    void a_slow_event_is_not_blamed_for_another_projection() {
        handlings.put("a-slow", ProjectionBlameTest::beSlow);
        handlings.put("b-killer", this::die);

        append("a-slow", "b-killer");
        untilAllRests();

        assertThat(parkedDoors()).containsExactly("b-killer");
        assertThat(opened()).containsExactly("a-slow");
        assertThat(deaths).isEqualTo(6);
    }

    @Test
    void a_slow_event_is_not_blamed_for_several_slow_killers() {
        handlings.put("a-slow", ProjectionBlameTest::beSlow);
        for (var door : List.of("b-1", "b-2", "b-3"))
            handlings.put(door, self -> {
                self.waits(SLOW.dividedBy(2));
                die(self);
            });

        append("a-slow", "b-1", "b-2", "b-3");
        untilAllRests();

        assertThat(parkedDoors()).containsExactly("b-1", "b-2", "b-3");
        assertThat(opened()).containsExactly("a-slow");
    }

    @Test
    void a_slow_event_is_not_blamed_for_retries_that_end_the_process() {
        parkByFailures("b-1", "b-2", "b-3");
        killAtSlowEvent(1);

        for (var door : List.of("b-1", "b-2", "b-3"))
            retry(door, self -> {
                self.waits(SLOW.dividedBy(2));
                die(self);
            });
        untilAllRests();

        assertThat(parkedDoors()).containsExactly("b-1", "b-2", "b-3");
        assertThat(opened()).containsExactly("a-slow");
    }

    @Test
    void a_slow_retry_is_not_blamed_for_another_projection() {
        parkByFailures("a-slow");
        handlings.put("b-killer", self -> {
            self.waits(SLOW.dividedBy(2));
            die(self);
        });

        retry("a-slow", ProjectionBlameTest::beSlow);
        append("b-killer");
        untilAllRests();

        assertThat(parkedDoors()).containsExactly("b-killer");
        assertThat(opened()).containsExactly("a-slow");
    }

    @Test
    void other_projections_pass_a_slow_event_after_two_crashes() {
        killAtSlowEvent(2);
        untilNextAttempt();

        append("b-quick");
        untilAllRests();

        assertThat(opened()).containsExactly("b-quick", "a-slow");
    }

    @Test
    void other_projections_wait_for_a_slow_event_after_three_crashes() {
        killAtSlowEvent(3);
        untilNextAttempt();

        append("b-quick");
        untilAllRests();

        assertThat(opened()).containsExactly("a-slow", "b-quick");
    }

    @Test
    void other_projections_continue_at_the_timeout_of_an_event_that_runs_alone() {
        killAtSlowEvent(3);
        handlings.put("a-slow", self -> new Semaphore(0).acquireUninterruptibly());
        untilNextAttempt();
        begun.clear();

        handlings.put("b-slow", ProjectionBlameTest::beSlow);
        append("b-slow", "b-slow", "b-slow");
        stage.until(() -> opened().size() == 3);

        assertThat(begun).containsOnlyOnce("a-slow");
    }

    private void atReadOfHugeEvents(Runnable mishap) {
        stage.atRead(event -> {
            if (event.stream().id().equals("a-huge")) mishap.run();
        });
        append("a-before", "a-huge", "a-huge", "a-after");
    }

    private void assertOnlyHugeEventsAreParked(String why) {
        untilAllRests();
        assertThat(parkedDoors()).containsExactly("a-huge");
        assertThat(parked()).allSatisfy(each -> {
            assertThat(each.version()).isEqualTo(1);
            assertThat(each.why()).contains(why);
        });
        assertThat(opened()).containsExactly("a-before", "a-after");
    }

    @Test
    void an_event_that_ends_the_process_while_it_is_read_is_parked() {
        atReadOfHugeEvents(() -> die(instance));

        assertOnlyHugeEventsAreParked("5 instances ended");
    }

    @Test
    void an_event_that_does_not_fit_into_the_heap_is_parked() {
        atReadOfHugeEvents(() -> {
            throw new OutOfMemoryError("Java heap space");
        });

        assertOnlyHugeEventsAreParked("Java heap space");
    }

    @Test
    void an_event_that_the_database_cannot_read_is_parked() {
        atReadOfHugeEvents(() -> {
            throw new StoreException("the database refused a query", new SQLException("missing chunk", "XX001"));
        });

        assertOnlyHugeEventsAreParked("missing chunk");
    }

    @Test
    void an_outage_at_the_read_of_an_event_parks_nothing() {
        killAtSlowEvent(1);
        stage.atRead(event -> {
            throw new UnconfirmedException("no answer", new SQLException("no answer", "08006"));
        });
        stage.passes(A_WHILE);

        stage.atRead(event -> {});

        assertSlowEventIsHandled();
    }

    @Test
    void a_statement_timeout_at_the_read_of_an_event_parks_nothing() {
        killAtSlowEvent(1);
        stage.refuse("EventLog.next", "57014");
        stage.passes(A_WHILE);

        stage.heal();

        assertSlowEventIsHandled();
    }

    @Test
    void a_retry_parks_its_stream_at_the_event_that_ends_the_process() {
        parkByFailures("a-long", "a-long", "a-long", "a-long");
        deadlyVersion = 3;

        retry("a-long", self -> {});
        untilAllRests();

        assertThat(parked()).extracting(ParkedStream::version).containsExactly(3L);
        assertThat(opened()).hasSize(2);
        assertThat(deaths).isEqualTo(1 + 3);
    }

    @Test
    void stops_that_interrupt_a_retry_do_not_use_it_up() {
        parkByFailures("a-slow");
        retry("a-slow", ProjectionBlameTest::beSlow);

        for (int i = 0; i < RESTARTS; i++) {
            untilNextAttempt();
            restart(instance);
        }

        assertSlowEventIsHandled();
    }

    private void restartDuringOutage(Instance... instances) {
        stage.silence("ProjectionLog.hold");
        stage.silence("ProjectionLog.endAttempt");
        for (int i = 0; i < RESTARTS; i++) {
            stage.passes(A_WHILE);
            restart(instances[i % instances.length]);
        }
        stage.heal();
    }

    @Test
    void stops_during_an_outage_are_no_deaths() {
        killAtSlowEvent(1);

        restartDuringOutage(instance);

        assertSlowEventIsHandled();
    }

    @Test
    void a_rolling_restart_during_an_outage_is_no_death() {
        killAtSlowEvent(1);

        restartDuringOutage(instance, start("other"));

        assertSlowEventIsHandled();
    }

    @Test
    void stops_that_interrupt_a_slow_event_are_no_deaths() {
        killAtSlowEvent(1);

        for (int i = 0; i < RESTARTS; i++) {
            untilNextAttempt();
            restart(instance);
        }

        assertSlowEventIsHandled();
    }

    /** As {@code System.exit} does: shutdown hooks close Tidings, and the call never returns. */
    @Test
    void an_event_whose_handler_exits_is_parked() {
        handlings.put("a-exit", self -> {
            self.close();
            new Semaphore(0).acquireUninterruptibly();
        });

        append("a-exit", "a-after");
        untilAllRests();

        assertThat(parkedDoors()).containsExactly("a-exit");
        assertThat(opened()).containsExactly("a-after");
    }
}
