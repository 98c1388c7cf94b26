package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Backoff;
import dev.tidings.ConfigurationException;
import dev.tidings.internal.handler.NothingToUndo;
import dev.tidings.internal.publish.NoTransaction;
import dev.tidings.internal.saga.SagaEvent.Sent;
import dev.tidings.internal.saga.Trip.BookGuide;
import dev.tidings.internal.saga.Trip.BookHotel;
import dev.tidings.internal.saga.Trip.BookTrain;
import dev.tidings.internal.saga.Trip.CancelHotel;
import dev.tidings.internal.saga.Trip.CancelTrain;
import dev.tidings.internal.saga.Trip.No;
import dev.tidings.internal.saga.Trip.State;
import dev.tidings.internal.saga.Trip.Yes;
import dev.tidings.saga.LocalChange;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Step;
import dev.tidings.saga.StepPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Tests the decisions of a saga without database and broker. */
class SagaMachineTest {

    private static final Instant NOW = Instant.parse("2026-11-29T12:00:00Z");

    @Test
    void an_unanswered_step_is_undone_even_if_refused_later() throws Exception {
        var trip = new Course(Trip.oneAfterTheOther(2));
        trip.timeOut("train");
        trip.sendDue("train");

        trip.reply("train", new No());

        assertThat(trip.sent()).containsExactly(new BookTrain("t"), new BookTrain("t"), new CancelTrain(""));
    }

    @Test
    void a_step_that_a_person_sent_again_is_undone_even_if_refused_later() throws Exception {
        var trip = new Course(Trip.oneAfterTheOther(2));
        trip.decide(new SagaEvent.SentAgain());

        trip.reply("train", new No());

        assertThat(trip.sent()).containsExactly(new BookTrain("t"), new BookTrain("t"), new CancelTrain(""));
    }

    @Test
    void steps_under_a_false_condition_are_skipped() throws Exception {
        var trip = new Course(Trip.train(Trip.begun().when(state -> false, then -> Trip.hotel(then, 1)), 1));

        assertThat(trip.phase("hotel")).isEqualTo(StepPhase.SKIPPED);
        assertThat(trip.sent()).containsExactly(new BookTrain("t"));
        trip.reply("train", new No());
        assertThat(trip.at.status()).isEqualTo(SagaStatus.COMPENSATED);
    }

    @Test
    void a_failed_step_undoes_its_parallel_steps() throws Exception {
        var trip = new Course(Trip.allAtOnce(1));
        assertThat(trip.sent()).containsExactly(new BookTrain("t"), new BookHotel("t"), new BookGuide("t"));

        trip.reply("guide", new No());

        assertThat(trip.phase("hotel")).isEqualTo(StepPhase.COMPENSATING);
        assertThat(trip.phase("train")).isEqualTo(StepPhase.UNKNOWN);
        assertThat(trip.sent()).last().isEqualTo(new CancelHotel(""));
    }

    @Test
    void a_branch_does_not_wait_for_the_others() throws Exception {
        var trip = new Course(Trip.begun()
                .parallel(all -> Trip.guide(all, 1).inOrder(then -> Trip.hotel(Trip.train(then, 1), 1))));

        trip.reply("train", new Yes());

        assertThat(trip.sent()).containsExactly(new BookGuide("t"), new BookTrain("t"), new BookHotel("t"));
        assertThat(trip.at.status()).isEqualTo(SagaStatus.RUNNING);
    }

    @Test
    void a_local_step_is_made_and_undone() throws Exception {
        var made = new ArrayList<String>();
        var trip = new Course(Trip.train(
                Trip.begun()
                        .local(
                                "note",
                                (state, tx) -> {
                                    made.add("noted");
                                    return state;
                                },
                                (state, tx) -> {
                                    made.add("crossed out");
                                    return state;
                                }),
                1));

        trip.reply("train", new No());

        assertThat(made).containsExactly("noted", "crossed out");
        assertThat(trip.phase("note")).isEqualTo(StepPhase.COMPENSATED);
    }

    @Test
    void a_late_answer_frees_a_stuck_saga() throws Exception {
        var trip = new Course(irreversible(step -> step));

        trip.timeOut("train");
        assertThat(trip.at.status()).isEqualTo(SagaStatus.STUCK);
        trip.reply("train", new Yes());

        assertThat(trip.at.status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void a_refused_repetition_of_an_irreversible_step_waits_for_a_person() throws Exception {
        var trip = refusableTrain();
        trip.timeOut("train");
        trip.decide(new SagaEvent.Resumed());

        trip.reply("train", new No());
        assertThat(trip.at.status()).isEqualTo(SagaStatus.STUCK);
        trip.reply("train", new No()); // a duplicate
        assertThat(trip.at.status()).isEqualTo(SagaStatus.STUCK);

        trip.decide(new SagaEvent.Resumed());
        trip.reply("train", new No());
        assertThat(trip.at.status()).isEqualTo(SagaStatus.COMPENSATED);
    }

    @Test
    void a_person_can_confirm_an_irreversible_step_whose_repetition_was_refused() throws Exception {
        var trip = refusableTrain();
        trip.decide(new SagaEvent.SentAgain());
        trip.timeOut("train");
        trip.reply("train", new No());

        trip.decide(new SagaEvent.Skipped());

        assertThat(trip.at.status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void a_late_refusal_of_the_only_irreversible_command_undoes_the_saga() throws Exception {
        var trip = refusableTrain();
        trip.timeOut("train");

        trip.reply("train", new No());

        assertThat(trip.at.status()).isEqualTo(SagaStatus.COMPENSATED);
    }

    private static Course refusableTrain() throws Exception {
        return new Course(irreversible(step -> step.onReply((state, reply) -> Outcome.fail(state, "refused"))));
    }

    @Test
    void an_irreversible_step_prevents_a_cancellation() throws Exception {
        var trip = new Course(irreversible(step -> step));

        trip.decide(new SagaEvent.Cancelled("late"));
        trip.decide(new SagaEvent.DeadlinePassed());

        assertThat(trip.at.status()).isEqualTo(SagaStatus.RUNNING);
    }

    @Test
    void a_saga_may_continue_without_a_failed_step() throws Exception {
        var trip = new Course(irreversible(step -> step.otherwise(state -> new State("without"))));

        trip.timeOut("train");

        assertThat(trip.at.status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(trip.at.state()).isEqualTo(new State("without"));
    }

    @Test
    void h29_a_timeout_begins_when_its_command_has_left() throws Exception {
        var trip = new Course(Trip.oneAfterTheOther(1));
        var sent = trip.command("train");

        trip.wakeAt(NOW.plusSeconds(1), Set.of(sent));
        trip.wakeAt(NOW.plusSeconds(2), Set.of(sent)); // the looks become less frequent
        assertThat(trip.orders).noneMatch(Effect.Remind.class::isInstance);
        trip.wakeAt(NOW.plusSeconds(4), Set.of());
        trip.wakeAt(NOW.plusSeconds(13), Set.of());
        assertThat(trip.orders).noneMatch(Effect.Remind.class::isInstance);

        trip.wakeAt(NOW.plusSeconds(14), Set.of());

        assertThat(trip.orders).contains(new Effect.Remind(sent));
    }

    @Test
    void h29_a_timeout_that_itself_came_late_is_extended() throws Exception {
        var trip = new Course(Trip.oneAfterTheOther(1));
        trip.remind("train");

        trip.decide(new SagaEvent.TimedOut(trip.command("train"), NOW.minusSeconds(30)));

        assertThat(trip.at.status()).isEqualTo(SagaStatus.RUNNING);
        assertThat(trip.at.due()).isEqualTo(NOW.plusSeconds(10));
    }

    @Test
    void a_late_timeout_is_extended_only_once() throws Exception {
        var trip = new Course(Trip.oneAfterTheOther(1));
        trip.remind("train");
        trip.decide(new SagaEvent.TimedOut(trip.command("train"), NOW.minusSeconds(30)));
        assertThat(trip.at.status()).isEqualTo(SagaStatus.RUNNING);
        trip.remind("train");

        trip.decide(new SagaEvent.TimedOut(trip.command("train"), NOW.minusSeconds(30)));

        assertThat(trip.at.status()).isEqualTo(SagaStatus.COMPENSATING);
    }

    @Test
    void a_lost_deadline_message_is_sent_again() throws Exception {
        var machine = new SagaMachine<>(
                SagaDefinition.of(Trip.allAtOnce(1).deadline(Duration.ofMinutes(1))), RandomGenerator.getDefault());
        var begun = machine.begin(new UUID(0, 1), new Trip.State("t"), NOW, (change, state) -> state);

        var first = machine.decide(
                begun.after(), new SagaEvent.Woken(Set.of()), NOW.plusSeconds(60), (change, state) -> state);
        assertThat(first.effects()).contains(new Effect.RemindOfDeadline());
        var again = requireNonNull(first.after().deadline());
        var second = machine.decide(first.after(), new SagaEvent.Woken(Set.of()), again, (change, state) -> state);

        assertThat(second.effects()).contains(new Effect.RemindOfDeadline());
    }

    @Test
    void only_a_refused_compensation_begins_a_new_round() throws Exception {
        var refused = stuckOnTrain();
        refused.decide(new SagaEvent.Resumed());
        assertThat(refused.rounds()).endsWith(0);

        var again = new Course(Trip.begun()
                .step(
                        "train",
                        BookTrain.class,
                        s -> new BookTrain(s.trip()),
                        step -> step.onReply((s, reply) -> Outcome.proceed(s))
                                .compensation(
                                        CancelTrain.class,
                                        s -> new CancelTrain(s.trip()),
                                        undo -> undo.onReply((s, reply) -> Outcome.fail(s, "not today"))))
                .step(
                        "hotel",
                        BookHotel.class,
                        s -> new BookHotel(s.trip()),
                        step -> step.onReply((s, reply) -> Outcome.fail(s, "full"))
                                .readOnly()));
        again.reply("train", new Yes());
        again.reply("hotel", new No());
        again.reply("train", new No());
        again.reply("train", new No()); // the same once more
        assertThat(again.at.status()).isEqualTo(SagaStatus.STUCK);
        again.decide(new SagaEvent.Resumed());
        assertThat(again.rounds()).endsWith(1);
    }

    @Test
    void a_step_unknown_to_its_participant_is_stuck() throws Exception {
        var trip = new Course(Trip.hotel(Trip.train(Trip.begun(), 1), 1));
        trip.reply("train", new Yes());
        trip.reply("hotel", new No());

        trip.reply("train", new NothingToUndo());

        assertThat(trip.at.status()).isEqualTo(SagaStatus.STUCK);
        assertThat(trip.at.stuckReason()).contains("its participant has no record of it");
    }

    private static Course stuckOnTrain() throws Exception {
        var trip = new Course(Trip.hotel(Trip.train(Trip.begun(), 1), 1));
        trip.reply("train", new Yes());
        trip.reply("hotel", new No());
        trip.timeOut("train");
        assertThat(trip.at.status()).isEqualTo(SagaStatus.STUCK);
        return trip;
    }

    @Test
    void a_person_can_skip_a_stuck_step() throws Exception {
        var trip = stuckOnTrain();

        trip.decide(new SagaEvent.Skipped());

        assertThat(trip.at.status()).isEqualTo(SagaStatus.COMPENSATED);
        assertThat(trip.orders).contains(new Effect.Publish(new Trip.Dropped("t", "full")));
    }

    @Test
    void an_instance_is_restored_from_its_stored_progress() throws Exception {
        var trip = new Course(Trip.allAtOnce(1).deadline(Duration.ofMinutes(1)));
        trip.reply("guide", new No());

        var read = SagaInstance.of(trip.at.id(), trip.at.status(), trip.at.progress(), trip.at.state());

        assertThat(read).isEqualTo(trip.at);
    }

    @Test
    void an_invalid_definition_is_refused() {
        refused(Trip.begun(), "has no step");
        refused(
                Trip.begun().step("a", BookTrain.class, s -> new BookTrain(s.trip()), step -> step),
                "does not say how to undo step a if a later one fails. Add .compensation(…)");
        refused(Trip.train(Trip.train(Trip.begun(), 1), 1), "has two steps named train");
        refused(Trip.hotel(irreversible(step -> step), 1), "cannot undo step train if the later step hotel fails");
        refused(
                Trip.begun()
                        .parallel(all -> Trip.hotel(all, 1)
                                .step("train", BookTrain.class, s -> new BookTrain(s.trip()), Step::irreversible)),
                "has the irreversible step train in parallel with others");
        refused(Trip.train(Saga.named("trip", 1, State.class), 1), "has no event that begins it");
    }

    private static void refused(Saga<State> saga, String why) {
        assertThatThrownBy(() -> SagaRules.require(SagaDefinition.of(saga)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("Saga trip")
                .hasMessageContaining(why);
    }

    private static Saga<State> irreversible(UnaryOperator<Step<State, Trip.Answer>> more) {
        return Trip.begun()
                .step(
                        "train",
                        BookTrain.class,
                        s -> new BookTrain(s.trip()),
                        step -> more.apply(step.onReply((s, reply) -> Outcome.proceed(s))
                                .irreversible()
                                .retry(Backoff.none())));
    }

    /** One instance and its effects so far. */
    private static final class Course {

        private final SagaMachine<State> machine;
        private final List<Effect> orders = new ArrayList<>();
        private SagaInstance<State> at;

        Course(Saga<State> saga) throws Exception {
            SagaRules.require(SagaDefinition.of(saga));
            machine = new SagaMachine<>(SagaDefinition.of(saga), RandomGenerator.getDefault());
            var decision = machine.begin(new UUID(0, 1), new State("t"), NOW, Course::make);
            orders.addAll(decision.effects());
            at = decision.after();
        }

        private static State make(LocalChange<State> change, State state) throws Exception {
            return change.make(state, new NoTransaction());
        }

        void decide(SagaEvent cause) throws Exception {
            decide(cause, NOW);
        }

        private void decide(SagaEvent cause, Instant now) throws Exception {
            var decision = machine.decide(at, cause, now, Course::make);
            orders.addAll(decision.effects());
            at = decision.after();
        }

        void reply(String step, Record reply) throws Exception {
            decide(new SagaEvent.Replied(command(step), reply, false));
        }

        void wakeAt(Instant now, Set<Sent> waiting) throws Exception {
            decide(new SagaEvent.Woken(waiting), now);
        }

        /** Advances the time until the timeout of the step is on its way. */
        void remind(String step) throws Exception {
            while (!(active(step).waiting() instanceof Waiting.Reminder))
                wakeAt(requireNonNull(active(step).waiting().until()), Set.of());
        }

        void timeOut(String step) throws Exception {
            remind(step);
            decide(new SagaEvent.TimedOut(command(step), NOW));
        }

        void sendDue(String step) throws Exception {
            wakeAt(requireNonNull(active(step).waiting().until()), Set.of());
        }

        Sent command(String step) {
            return active(step).command();
        }

        StepPhase phase(String step) {
            return requireNonNull(at.steps().get(step), step).phase();
        }

        private StepState.Active active(String step) {
            return (StepState.Active) requireNonNull(at.steps().get(step), step);
        }

        List<Integer> rounds() {
            return orders.stream()
                    .filter(Effect.Send.class::isInstance)
                    .map(order -> ((Effect.Send) order).round())
                    .toList();
        }

        List<Object> sent() {
            return orders.stream()
                    .filter(Effect.Send.class::isInstance)
                    .map(order -> (Object) ((Effect.Send) order).command())
                    .toList();
        }
    }
}
