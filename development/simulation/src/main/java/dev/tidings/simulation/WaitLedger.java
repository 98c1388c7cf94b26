package dev.tidings.simulation;

import static java.util.Objects.requireNonNull;

import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas;
import dev.tidings.simulation.ReviewSaga.Ended;
import dev.tidings.simulation.ReviewSaga.Verdict;
import dev.tidings.simulation.ReviewSaga.Work;
import dev.tidings.simulation.WaitPlan.Move;
import dev.tidings.simulation.WaitPlan.Pace;
import dev.tidings.simulation.WaitPlan.Shape;
import dev.tidings.simulation.WaitPlan.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The committed effects of one {@link ReviewSaga}, and the rules that they must keep. */
final class WaitLedger {

    /** The cause of a saga's end. If two are due when the saga reaches its wait, the first in this list wins. */
    private enum Cause {
        CONDITION,
        FIRST_EVENT,
        SECOND_EVENT,
        TIMEOUT,
        CANCELLATION,
        DEADLINE
    }

    private final WaitPlan plan;
    private final Story story;
    private final List<Work> work = new ArrayList<>();
    private final List<Ended> ends = new ArrayList<>();
    private boolean isCancelled;
    private boolean hadEventInTime;

    WaitLedger(WaitPlan plan, Story story) {
        this.plan = plan;
        this.story = story;
    }

    void worked(Work done) {
        work.add(done);
    }

    void ended(Ended end) {
        ends.add(end);
    }

    /** Notes that the store has accepted a cancellation. */
    void cancelled() {
        isCancelled = true;
    }

    /** Notes that the store has kept an event. */
    void kept(Duration at) {
        var timeout = story.time(Move.TIMEOUT);
        hadEventInTime |= timeout == null || at.compareTo(timeout) < 0;
    }

    boolean hasEnded() {
        return !ends.isEmpty();
    }

    /** Returns the first broken rule, or null. */
    @Nullable
    String violation(Sagas sagas) {
        var saga = sagas.find(ReviewSaga.NAME, story.key());
        if (saga == null) return story + " never started";
        var log = sagas.log(saga.id()).stream().map(Sagas.SagaTransition::steps).toList();
        var broken = brokenRule(saga.status(), Collections.frequency(log, ReviewSaga.STEP + ": no longer waiting"));
        return broken == null
                ? null
                : "the saga %s: %s, %s, %s, log %s".formatted(broken, plan.shape(), plan.pace(), story, log);
    }

    private @Nullable String brokenRule(SagaStatus status, int late) {
        if (ends.size() != 1 || !status.hasEnded()) return "ended " + ends.size() + " times, and is " + status;
        var verdicts = ends.getFirst().verdicts();
        if (verdicts.size() > 1) return "has the outcomes " + verdicts;
        var verdict = verdicts.isEmpty() ? null : verdicts.getFirst();
        if (status == SagaStatus.COMPLETED && !proceeds(verdict)) return "completed after the outcome " + verdict;
        var cause = cause(status, verdict);
        if (!allowed().contains(cause)) return "ended by " + cause + " instead of " + allowed();
        if (!work.stream().sorted().toList().equals(owed(status))) return "is " + status + " after " + work;
        int counted = verdict == null || verdict == Verdict.TIMED_OUT ? 0 : 1;
        if (!story.skips() && counted + late != (story.repeats() ? 1 : 2)) return "shows " + late + " late events";
        return null;
    }

    private boolean proceeds(@Nullable Verdict verdict) {
        if (verdict == null) return story.skips();
        return verdict == Verdict.APPROVED || (verdict == Verdict.TIMED_OUT && story.lenient());
    }

    private Cause cause(SagaStatus status, @Nullable Verdict verdict) {
        if (status == SagaStatus.CANCELLED) return Cause.CANCELLATION;
        if (status == SagaStatus.COMPENSATED && (verdict == null || proceeds(verdict))) return Cause.DEADLINE;
        if (verdict == null) return Cause.CONDITION;
        if (verdict == Verdict.TIMED_OUT) return Cause.TIMEOUT;
        return (verdict == Verdict.APPROVED) == story.approves() ? Cause.FIRST_EVENT : Cause.SECOND_EVENT;
    }

    /** Returns the earliest cause if the moves are spaced, and otherwise each cause that can win the race. */
    private Set<Cause> allowed() {
        var due = dueTimes();
        if (plan.pace() == Pace.SPACED)
            return Set.of(Collections.min(due.entrySet(), Map.Entry.comparingByValue())
                    .getKey());
        if (hadEventInTime) due.remove(Cause.TIMEOUT);
        // The second event may overtake a first one that is being retried.
        if (story.repeats() || !plan.hasMishaps()) due.remove(Cause.SECOND_EVENT);
        return due.keySet();
    }

    private Map<Cause, Duration> dueTimes() {
        var due = new EnumMap<Cause, Duration>(Cause.class);
        var start = time(Move.START);
        var reached = plan.shape() == Shape.SLEEP ? start.plus(plan.pace().sleep()) : start;
        if (story.skips()) {
            due.put(Cause.CONDITION, reached);
        } else {
            var events = List.of(time(Move.EVENT), time(Move.DUPLICATE));
            due.put(Cause.FIRST_EVENT, Collections.min(events));
            due.put(Cause.SECOND_EVENT, Collections.max(events));
            if (story.time(Move.TIMEOUT) != null) due.put(Cause.TIMEOUT, time(Move.TIMEOUT));
            due.replaceAll((cause, at) -> at.compareTo(reached) < 0 ? reached : at);
        }
        var cancellation = story.time(Move.CANCELLATION);
        if (cancellation != null && (plan.pace() == Pace.SPACED ? cancellation.compareTo(start) > 0 : isCancelled))
            due.put(Cause.CANCELLATION, cancellation);
        if (plan.shape() == Shape.DEADLINE)
            due.put(Cause.DEADLINE, start.plus(plan.pace().deadline()));
        return due;
    }

    private Duration time(Move move) {
        return requireNonNull(story.time(move));
    }

    /** A compensation that overtakes its command prevents the command, and has nothing to undo. */
    private List<Work> owed(SagaStatus status) {
        boolean completed = status == SagaStatus.COMPLETED;
        var owed = new ArrayList<Work>();
        if (ReviewSaga.hasLocalSteps(plan)) Collections.addAll(owed, Work.BOOK, completed ? Work.SHIP : Work.UNBOOK);
        if (completed) owed.add(Work.RESERVE);
        else if (work.contains(Work.RESERVE)) Collections.addAll(owed, Work.RESERVE, Work.RELEASE);
        Collections.sort(owed);
        return owed;
    }
}
