package dev.tidings.simulation;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.saga.LocalChange;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.saga.Steps;
import dev.tidings.saga.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The saga of a {@link WaitSchedule}, and its participant. Each effect publishes a {@link Worked}. */
final class ReviewSaga {

    static final String NAME = "order";
    static final String STEP = "review";
    static final List<String> QUEUES =
            List.of("saga.order", "saga.order.events", "saga.order.1.replies", "goods.queue");

    /** Longer than any schedule. */
    static final Duration NEVER = Duration.ofDays(30);

    enum Work {
        BOOK,
        UNBOOK,
        RESERVE,
        RELEASE,
        SHIP
    }

    enum Verdict {
        APPROVED,
        REFUSED,
        TIMED_OUT
    }

    @EventType("simulation.ordered")
    record Ordered(@Subject String key, Instant limit, boolean lenient, boolean skips) {}

    @EventType("simulation.reviewed")
    record Reviewed(@Subject String key, boolean approved) {}

    @EventType("simulation.worked")
    record Worked(@Subject String key, Work work) {}

    @EventType("simulation.ended")
    record Ended(@Subject String key, List<Verdict> verdicts) {}

    @CommandType("simulation.reserve")
    record Reserve(@Subject String key) implements Command<Done> {}

    @CommandType("simulation.release")
    record Release(@Subject String key) implements Command<Done> {}

    @ReplyType("simulation.done")
    record Done() {}

    record State(Ordered order, List<Verdict> verdicts) {

        String key() {
            return order.key();
        }

        Outcome<State> after(Verdict verdict, boolean proceeds) {
            var next = new State(
                    order, Stream.concat(verdicts.stream(), Stream.of(verdict)).toList());
            return proceeds ? Outcome.proceed(next) : Outcome.fail(next, verdict.name());
        }
    }

    private ReviewSaga() {}

    static void configure(Tidings.Builder builder, WaitPlan plan) {
        builder.saga(definition(plan))
                .types(Worked.class)
                .subscribe(Subscription.of(QUEUES.getLast())
                        .answer(Reserve.class, (message, tx) -> {
                            tx.publish(new Worked(message.data().key(), Work.RESERVE));
                            return new Done();
                        })
                        .answer(Release.class, (message, tx) -> {
                            tx.publish(new Worked(message.data().key(), Work.RELEASE));
                            return new Done();
                        }));
    }

    private static Saga<State> definition(WaitPlan plan) {
        var saga = Saga.named(NAME, 1, State.class)
                .startedBy(Ordered.class, Ordered::key, order -> new State(order, List.of()))
                .completedBy(Ended.class, s -> new Ended(s.key(), s.verdicts()))
                .compensatedBy(Ended.class, (s, reason) -> new Ended(s.key(), s.verdicts()));
        if (!hasLocalSteps(plan)) return shaped(saga, plan);
        return shaped(saga.local("book", does(Work.BOOK), does(Work.UNBOOK)), plan)
                .local("ship", does(Work.SHIP));
    }

    /** Only a saga without local steps handles its messages in batches, so some shapes have none. */
    static boolean hasLocalSteps(WaitPlan plan) {
        return plan.shape() == WaitPlan.Shape.PARALLEL || plan.shape() == WaitPlan.Shape.SLEEP;
    }

    private static Saga<State> shaped(Saga<State> saga, WaitPlan plan) {
        return switch (plan.shape()) {
            case PLAIN -> review(reserve(saga));
            case PARALLEL -> saga.parallel(branches -> review(reserve(branches)).sleep("rest", Duration.ofMillis(100)));
            case WHEN -> reserve(saga).when(s -> !s.order().skips(), ReviewSaga::review);
            case SLEEP -> review(reserve(saga).sleep("rest", plan.pace().sleep()));
            case DEADLINE -> review(reserve(saga)).deadline(plan.pace().deadline());
        };
    }

    private static <T extends Steps<State, T>> T reserve(T steps) {
        return steps.step(
                "reserve",
                Reserve.class,
                s -> new Reserve(s.key()),
                step -> step.timeout(NEVER)
                        .compensation(Release.class, s -> new Release(s.key()), undo -> undo.timeout(NEVER)));
    }

    private static <T extends Steps<State, T>> T review(T steps) {
        return steps.waitFor(STEP, State::key, ReviewSaga::decision);
    }

    private static Wait<State> decision(Wait<State> wait) {
        return wait.on(
                        Reviewed.class,
                        Reviewed::key,
                        (s, event) -> s.after(event.approved() ? Verdict.APPROVED : Verdict.REFUSED, event.approved()))
                .timeoutAt(
                        s -> s.order().limit(),
                        s -> s.after(Verdict.TIMED_OUT, s.order().lenient()));
    }

    private static LocalChange<State> does(Work work) {
        return (state, tx) -> {
            tx.publish(new Worked(state.key(), work));
            return state;
        };
    }
}
