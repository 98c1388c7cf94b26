package dev.tidings.simulation.engines;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Subscription;
import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.DoorOpened;
import dev.tidings.simulation.engines.Stage.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** Instances that run one projection: some die (H47), and some have an older version of the application (H46). */
class ProjectionInstancesTest {

    private static final Duration A_WHILE = Duration.ofMinutes(5);

    private final Stage stage = new Stage();
    private final List<DoorOpened> seenByNewVersion = new ArrayList<>();
    private int deaths;

    private Instance start(String name, BiFunction<Instance, Projection, Projection> handlers) {
        var instance = new Instance[1];
        return stage.start(
                name,
                started -> {
                    instance[0] = started;
                    return Subscription.of(Stage.QUEUE).on(BellPressed.class, (message, tx) -> {});
                },
                builder -> builder.project(handlers.apply(instance[0], Projection.named("doors"))));
    }

    /** Its effect is a message, because a message is published only if the transaction commits. */
    private static Projection opensDoors(Projection projection) {
        return projection.on(
                BellPressed.class,
                (event, tx) -> tx.publish(
                        new DoorOpened(event.data().door(), event.data().time())));
    }

    private Instance startWithKiller() {
        var instance = start(
                "one",
                (self, projection) -> projection.on(BellPressed.class, (event, tx) -> {
                    if (event.data().door().equals("killer")) {
                        deaths++;
                        self.dies();
                    }
                    tx.publish(new DoorOpened(event.data().door(), event.data().time()));
                }));
        instance.supervised();
        instance.appends("before", new BellPressed("before", 1));
        instance.appends("killer", new BellPressed("killer", 2));
        instance.appends("after", new BellPressed("after", 3));
        stage.until(() -> stage.opened().size() == 2 && !parked().isEmpty());
        return instance;
    }

    private List<ParkedStream> parked() {
        return stage.store().projections().list().getFirst().parked();
    }

    @Test
    void an_event_that_ends_its_process_is_parked() {
        startWithKiller();

        assertThat(deaths).isEqualTo(6);
        assertThat(stage.opened()).extracting(DoorOpened::door).containsExactlyInAnyOrder("before", "after");
        assertThat(parked()).singleElement().satisfies(each -> {
            assertThat(each.stream()).isEqualTo(StreamId.of("door", "killer"));
            assertThat(each.why()).contains("5 instances ended while they handled this event");
        });
    }

    @Test
    void a_retry_that_ends_its_process_is_given_up() {
        startWithKiller();
        stage.store().projections().retry("doors", StreamId.of("door", "killer"));

        stage.passes(A_WHILE);

        assertThat(deaths).isEqualTo(6 + 3);
        assertThat(parked()).singleElement().satisfies(each -> {
            assertThat(each.isRetryRequested()).isFalse();
            assertThat(each.why()).contains("3 retries ended without a result");
        });
    }

    /** The first instance dies at a harmless event, so the next one counts its attempts at it. */
    private void startAndDieOnce() {
        var instance = start(
                "one",
                (self, projection) -> projection.on(BellPressed.class, (event, tx) -> {
                    if (++deaths == 1) self.dies();
                    tx.publish(new DoorOpened(event.data().door(), event.data().time()));
                }));
        instance.supervised();
        instance.appends("harmless", new BellPressed("harmless", 1));
        stage.until(() -> deaths == 1);
    }

    private void assertHandledAfterOutage() {
        stage.passes(A_WHILE);
        stage.heal();
        stage.until(() -> !stage.opened().isEmpty() || !parked().isEmpty());

        assertThat(parked()).isEmpty();
        assertThat(stage.opened()).extracting(DoorOpened::door).containsExactly("harmless");
    }

    @Test
    void an_attempt_whose_count_got_no_answer_is_no_death() {
        startAndDieOnce();

        stage.loseAnswers("ProjectionLog.beginAttempt");

        assertHandledAfterOutage();
    }

    @Test
    void an_attempt_that_ends_in_an_outage_is_no_death() {
        startAndDieOnce();

        stage.silence("ProjectionLog.hold");
        stage.silence("ProjectionLog.endAttempt");

        assertHandledAfterOutage();
    }

    @Test
    void an_event_that_ends_its_process_is_parked_after_an_outage_too() {
        var instance = start(
                "one",
                (self, projection) -> projection.on(BellPressed.class, (event, tx) -> {
                    deaths++;
                    self.dies();
                }));
        instance.supervised();
        instance.appends("killer", new BellPressed("killer", 1));
        stage.until(() -> deaths == 4);
        stage.loseAnswers("ProjectionLog.beginAttempt");
        stage.loseAnswers("ProjectionLog.endAttempt");
        stage.passes(A_WHILE);

        stage.heal();
        stage.until(() -> !parked().isEmpty());

        assertThat(deaths).as("the outage may reset the count").isBetween(6, 4 + 5);
    }

    private Instance startNewVersion() {
        return start(
                "new",
                (self, projection) ->
                        opensDoors(projection).on(DoorOpened.class, (event, tx) -> seenByNewVersion.add(event.data())));
    }

    @Test
    void an_old_instance_leaves_new_events_to_a_new_one() {
        var old = start("old", (self, projection) -> opensDoors(projection));
        old.appends("first", new BellPressed("first", 1));
        stage.until(() -> stage.opened().size() == 1);
        var newer = startNewVersion();

        newer.appends("second", new DoorOpened("second", 2));
        stage.until(() -> seenByNewVersion.size() == 1);

        assertThat(parked()).isEmpty();
    }

    @Test
    void new_events_wait_for_the_next_new_instance() {
        var old = start("old", (self, projection) -> opensDoors(projection));
        old.appends("first", new BellPressed("first", 1));
        stage.until(() -> stage.opened().size() == 1);
        var newer = startNewVersion();
        newer.appends("second", new DoorOpened("second", 2));
        stage.until(() -> stage.store().projections().list().getFirst().newest() == 2);
        newer.kill();
        old.appends("third", new BellPressed("third", 3));
        stage.until(() -> stage.opened().size() == 2);
        assertThat(seenByNewVersion).isEmpty();

        startNewVersion();
        old.close();
        stage.until(() -> seenByNewVersion.size() == 1);

        stage.passes(A_WHILE);
        assertThat(parked()).isEmpty();
        assertThat(seenByNewVersion).hasSize(1);
    }

    /** For a release that was taken back for good. */
    @Test
    void a_person_can_give_up_events_without_a_handler() {
        var old = start("old", (self, projection) -> opensDoors(projection));
        old.appends("first", new BellPressed("first", 1));
        stage.until(() -> stage.opened().size() == 1);
        startNewVersion().kill();
        old.appends("second", new DoorOpened("second", 2));
        stage.until(() -> !parked().isEmpty());

        stage.store().projections().retry("doors", StreamId.of("door", "second"));
        stage.until(() -> parked().isEmpty());
        old.appends("second", new BellPressed("second", 3));

        stage.until(() -> stage.opened().size() == 2);
    }
}
