package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.IsOpen;
import dev.tidings.simulation.engines.Stage.Open;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of the messages that share the transactions of a saga. */
class SagaBatchOrderTest {

    @EventType("visit.ended")
    record Ended(@Subject String door, String how) {}

    record Visit(String door) {}

    private static final Duration LIMIT = ofSeconds(10);
    private static final int THREADS = 4;

    private final Map<String, String> ends = new HashMap<>();
    private Stage.@Nullable Instance visits;
    private int failures;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_timeout_does_not_overtake_a_reply_that_waits_behind_a_failing_one(boolean isDeadline) {
        var stage = new Stage();
        visits = stage.start("one", this::doors, builder -> builder.saga(visit(isDeadline)));
        stage.passes(ofSeconds(1));

        for (int i = 0; i < THREADS; i++) stage.publish(new BellPressed("slow" + i, 0));
        stage.publish(new BellPressed("broken", 0), new BellPressed("punctual", 0));

        stage.until(() -> ends.containsKey("punctual"));
        assertThat(ends).containsEntry("punctual", "completed");
    }

    /** A batch leaves redelivered replies over without reading them. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void a_timeout_does_not_overtake_a_redelivered_reply(long seed) {
        var stage = new Stage(seed);
        visits = stage.start("one", this::doors, builder -> builder.saga(visit(false)));
        stage.passes(ofSeconds(1));
        for (int i = 0; i < THREADS; i++) stage.publish(new BellPressed("slow" + i, 0));
        stage.publish(new BellPressed("punctual", 0));
        stage.passes(ofMillis(6_500));

        visits.kill();
        visits.start();

        stage.until(() -> ends.containsKey("punctual"));
        assertThat(ends).containsEntry("punctual", "completed");
    }

    @Test
    void a_batch_begins_its_sagas_in_the_order_of_their_keys() {
        var stage = new Stage();
        var begun = new ArrayList<String>();
        var saga = Saga.named("visit", 1, Visit.class)
                .startedBy(BellPressed.class, BellPressed::door, bell -> {
                    begun.add(bell.door());
                    if (bell.door().startsWith("slow")) takes(LIMIT);
                    return new Visit(bell.door());
                })
                .step("open", Open.class, s -> new Open(s.door()), step -> step.readOnly());
        visits = stage.start(
                "one",
                instance -> Subscription.of(Stage.QUEUE).answer(Open.class, (message, tx) -> new IsOpen("any")),
                builder -> builder.saga(saga));
        for (int i = 0; i < THREADS; i++) {
            stage.passes(ofSeconds(1));
            stage.publish(new BellPressed("slow" + i, 0));
        }
        stage.until(() -> begun.size() == THREADS);

        for (var door : List.of("side", "back", "front")) stage.publish(new BellPressed(door, 0));

        stage.until(() -> begun.size() == THREADS + 3);
        assertThat(begun).endsWith("back", "front", "side");
    }

    /** The slow replies hold all threads, so the two last ones form a batch. */
    private Subscription doors(Stage.Instance instance) {
        return Subscription.of(Stage.QUEUE)
                .answer(Open.class, (message, tx) -> {
                    var door = message.data().door();
                    instance.waits(ofMillis(
                            switch (door) {
                                case "broken" -> 5_500;
                                case "punctual" -> 6_000;
                                default -> 2_000 + 500 * Integer.parseInt(door.substring("slow".length()));
                            }));
                    return new IsOpen(door);
                })
                .on(
                        Ended.class,
                        (message, tx) ->
                                ends.put(message.data().door(), message.data().how()));
    }

    private Saga<Visit> visit(boolean isDeadline) {
        var saga = Saga.named("visit", 1, Visit.class)
                .startedBy(BellPressed.class, BellPressed::door, bell -> new Visit(bell.door()))
                .step(
                        "open",
                        Open.class,
                        s -> new Open(s.door()),
                        step -> step.timeout(isDeadline ? LIMIT.multipliedBy(10) : LIMIT)
                                .readOnly()
                                .onReply((s, reply) -> replied(s)))
                .completedBy(Ended.class, s -> new Ended(s.door(), "completed"))
                .compensatedBy(Ended.class, (s, reason) -> new Ended(s.door(), reason));
        return isDeadline ? saga.deadline(LIMIT) : saga;
    }

    private Outcome<Visit> replied(Visit visit) {
        if (visit.door().startsWith("slow")) takes(ofSeconds(5));
        if (!visit.door().equals("broken")) return Outcome.proceed(visit);
        if (failures++ > 0) takes(LIMIT);
        throw new IllegalStateException("the door is broken");
    }

    /** Stands for a slow database. */
    private void takes(Duration time) {
        try {
            requireNonNull(visits).waits(time);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
