package dev.tidings.simulation.engines;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.DoorOpened;
import dev.tidings.simulation.engines.Stage.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A simulated instance. Its projections "a" and "b" each handle the doors whose names begin with their own. */
abstract class TwoProjections {

    static final Duration SLOW = Duration.ofSeconds(40);
    static final Duration A_WHILE = Duration.ofMinutes(2);

    final Stage stage;
    final Instance instance;
    final Map<String, Handling> handlings = new HashMap<>();
    final List<String> begun = new ArrayList<>();
    int deaths;
    long deadlyVersion;

    interface Handling {
        void on(Instance self) throws Exception;
    }

    TwoProjections(long seed) {
        stage = new Stage(seed);
        instance = start("one");
    }

    final Instance start(String name) {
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

    void die(Instance self) {
        deaths++;
        self.dies();
    }

    static void beSlow(Instance self) throws InterruptedException {
        self.waits(SLOW);
    }

    void append(String... doors) {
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

    List<ParkedStream> parked() {
        return stage.store().projections().list().stream()
                .flatMap(each -> each.parked().stream())
                .toList();
    }

    Stream<String> parkedDoors() {
        return parked().stream().map(each -> each.stream().id()).distinct();
    }

    List<String> opened() {
        return stage.opened().stream().map(DoorOpened::door).toList();
    }

    void untilAllRests() {
        stage.passes(Duration.ofSeconds(1));
        stage.until(() -> stage.store().projections().list().stream().allMatch(each -> each.behind() == 0)
                && parked().stream().noneMatch(ParkedStream::isRetryRequested));
    }

    void untilNextAttempt() {
        int before = begun.size();
        stage.until(() -> begun.size() > before || !parked().stream().allMatch(ParkedStream::isRetryRequested));
    }

    /** Appends a slow event, and kills the process so often while it is handled. */
    void killAtSlowEvent(int times) {
        handlings.put("a-slow", TwoProjections::beSlow);
        append("a-slow");
        for (int i = 0; i < times; i++) {
            untilNextAttempt();
            instance.kill();
        }
    }

    void parkByFailures(String... doors) {
        for (var door : doors)
            handlings.put(door, self -> {
                throw new IllegalStateException("jammed");
            });
        append(doors);
        untilAllRests();
    }

    void retry(String door, Handling handling) {
        handlings.put(door, handling);
        stage.store().projections().retry(door.substring(0, 1), StreamId.of("door", door));
    }

    void assertSlowEventIsHandled() {
        untilAllRests();
        assertThat(parked()).isEmpty();
        assertThat(opened()).containsExactly("a-slow");
    }
}
