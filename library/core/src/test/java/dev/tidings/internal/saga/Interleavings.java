package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.tidings.internal.saga.SagaEvent.Sent;
import dev.tidings.internal.saga.Situation.Budget;
import dev.tidings.internal.saga.Situation.Mail;
import dev.tidings.internal.saga.StepState.Active;
import dev.tidings.saga.Saga;
import dev.tidings.saga.SagaStatus;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Explores every order in which messages and timeouts can reach a saga and its participants. A budget limits
 * duplicates, losses and requests. The saga and its participants run their real code; only the messages between them
 * are simulated.
 */
final class Interleavings {

    private static final SagaMachine.Locals<Trip.State> NO_LOCALS = (change, state) -> state;

    private final SagaMachine<Trip.State> machine;
    private final SagaMachine<Trip.State> backwards;
    private final List<String> order;
    private final @Nullable String full;
    private final SagaBug bug;
    private final Map<Key, Paths> seen = new HashMap<>();
    private final Map<Object, Integer> parts = new HashMap<>();
    private final List<Action> way = new ArrayList<>();
    private long transitions;

    /**
     * @param full the participant that refuses its command; null for none
     * @param backwards the same saga with its steps in the reverse order
     */
    Interleavings(Saga<Trip.State> saga, Saga<Trip.State> backwards, @Nullable String full, SagaBug bug) {
        this.machine = new SagaMachine<>(SagaDefinition.of(saga), RandomGenerator.of("L64X128MixRandom"));
        this.backwards = new SagaMachine<>(SagaDefinition.of(backwards), RandomGenerator.of("L64X128MixRandom"));
        this.order =
                SagaDefinition.of(saga).steps().leaves().map(Node.Leaf::name).toList();
        this.full = full;
        this.bug = bug;
    }

    /**
     * @param schedules how many different runs there are
     * @param longest the steps of the longest run
     */
    record Explored(long situations, long transitions, BigInteger schedules, int longest) {}

    private record Paths(BigInteger count, int longest) {}

    /** A situation as the numbers of its parts. There are millions of situations, but few different parts. */
    private record Key(int saga, int onTheWay, int participants, int rest) {

        @Override
        public int hashCode() { // with a record's small factor, small numbers would collide often
            return ((saga * 92_821 + onTheWay) * 92_821 + participants) * 92_821 + rest;
        }
    }

    private Key key(Situation at) {
        var stepOrder = List.copyOf(at.saga().steps().keySet()); // equal maps may differ in their order
        return new Key(
                number(at.saga()),
                number(at.onTheWay()),
                number(at.participants()),
                number(Arrays.asList(stepOrder, at.left(), at.told(), at.stale())));
    }

    private int number(Object part) {
        return parts.computeIfAbsent(part, unknown -> parts.size());
    }

    /** The saga or a participant has broken a rule. */
    static final class ViolationException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private ViolationException(String what, List<Action> way) {
            super(what + " after " + way.size() + " steps: "
                    + way.stream().map(Action::toString).collect(joining("; ")));
        }
    }

    Explored explore(Budget budget) {
        var paths = from(begun(budget));
        return new Explored(seen.size(), transitions, paths.count(), paths.longest());
    }

    /** Follows one random run. Returns the number of its steps. */
    int wander(Budget budget, RandomGenerator random) {
        var at = begun(budget);
        way.clear();
        for (int steps = 0; ; steps++) {
            var actions = actions(at);
            if (actions.isEmpty()) {
                requireAnEnd(at);
                return steps;
            }
            var action = actions.get(random.nextInt(actions.size()));
            way.add(action);
            at = action.next().get();
        }
    }

    private Situation begun(Budget budget) {
        try {
            var decision = machine.begin(new UUID(0, 1), new Trip.State("t"), Instances.NOW, NO_LOCALS);
            var nothing =
                    new Situation(Instances.still(decision.after()), List.of(), Map.of(), budget, List.of(), null);
            return carryOut(nothing, decision);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private Paths from(Situation at) {
        var key = key(at);
        var known = seen.get(key);
        if (known != null) return known;
        var actions = actions(at);
        if (actions.isEmpty()) requireAnEnd(at);
        var count = actions.isEmpty() ? BigInteger.ONE : BigInteger.ZERO;
        int longest = 0;
        for (var action : actions) {
            way.add(action);
            transitions++;
            var rest = from(action.next().get());
            way.removeLast();
            count = count.add(rest.count());
            longest = Math.max(longest, rest.longest() + 1);
        }
        var paths = new Paths(count, longest);
        seen.put(key, paths);
        return paths;
    }

    /** A possible next step. Only a violation needs its text. */
    private record Action(String verb, Object object, Supplier<Situation> next) {

        Action(String verb, Supplier<Situation> next) {
            this(verb, "", next);
        }

        @Override
        public String toString() {
            return (verb + " " + object).strip();
        }
    }

    private List<Action> actions(Situation at) {
        var actions = new ArrayList<Action>();
        var left = at.left();
        for (var mail : new LinkedHashSet<>(at.onTheWay())) {
            actions.add(new Action("come", mail, () -> come(at.without(mail), mail)));
            if (left.isDuplicated() && !(mail instanceof Mail.Deadline))
                actions.add(new Action("come twice", mail, () -> come(at.with(left.duplicated()), mail)));
            if (left.losses() > 0)
                actions.add(new Action("lose", mail, () -> at.without(mail).with(left.lost())));
            if (bug.readsWithoutLock() && at.stale() == null && !(mail instanceof Mail.ToParticipant))
                actions.add(new Action(
                        "read for", mail, () -> at.without(mail).with(new Situation.Stale(at.saga(), mail))));
        }
        if (at.stale() != null) actions.add(new Action("write what was read before", () -> writeStale(at)));
        if (at.saga().status().hasEnded()) return actions;
        for (var step : at.saga().steps().values())
            if (step instanceof Active active && active.waiting().until() != null && !isReminded(at, active))
                actions.add(new Action("time of", step.name(), () -> wake(at, step.name())));
        if (at.saga().deadline() != null && at.onTheWay().stream().noneMatch(Mail.Deadline.class::isInstance))
            actions.add(new Action("deadline", () -> wake(at, "")));
        if (left.cancels() > 0)
            actions.add(
                    new Action("cancel", () -> decide(at.with(left.cancelled()), new SagaEvent.Cancelled("by test"))));
        if (left.sentAgain() > 0)
            actions.add(new Action("send again", () -> decide(at.with(left.again()), new SagaEvent.SentAgain())));
        if (left.resumes() > 0 && at.saga().status() == SagaStatus.STUCK)
            actions.add(new Action("resume", () -> decide(at.with(left.resumed()), new SagaEvent.Resumed())));
        return actions;
    }

    /** Returns whether the timeout is on its way. The saga sends another only if that is lost. */
    private static boolean isReminded(Situation at, Active step) {
        return step.waiting() instanceof Waiting.Reminder && at.onTheWay().contains(new Mail.Timeout(step.command()));
    }

    private Situation come(Situation at, Mail mail) {
        return switch (mail) {
            case Mail.ToParticipant command -> act(at, command);
            case Mail.Answered(var sent, var reply, var hasWritten) ->
                inTime(at, sent, new SagaEvent.Replied(sent, reply, hasWritten));
            case Mail.Timeout(var sent) -> inTime(at, sent, new SagaEvent.TimedOut(sent, Instances.NOW));
            case Mail.Deadline deadline -> decide(at, new SagaEvent.DeadlinePassed());
        };
    }

    /** Checks that a late, repeated or misdirected message changes nothing. */
    private Situation inTime(Situation at, Sent sent, SagaEvent cause) {
        var step = at.saga().steps().get(sent.step());
        boolean wanted = step instanceof Active active && active.command().attempt() == sent.attempt();
        var after = decide(at, cause);
        if (!wanted && !after.saga().equals(Instances.still(at.saga())))
            throw new ViolationException(cause + " comes late, and changes something", way);
        return after;
    }

    private Situation writeStale(Situation at) {
        var stale = requireNonNull(at.stale());
        return come(at.with((Situation.@Nullable Stale) null).with(stale.read()), stale.mail());
    }

    private Situation wake(Situation at, String which) {
        var saga = at.saga();
        var due = Instances.withSteps(
                saga,
                saga.deadline() != null && which.isEmpty() ? Instances.NOW : saga.deadline(),
                step -> step.name().equals(which) && step instanceof Active active
                        ? active.waitingFor(Instances.at(active.waiting(), Instances.NOW))
                        : step);
        return decide(at.with(due), new SagaEvent.Woken(Set.of()));
    }

    private Situation decide(Situation at, SagaEvent sound) {
        try {
            var before = bug.before(at.saga(), sound);
            var with = bug.goesBackwards(before) ? backwards : machine;
            var decision = with.decide(before, bug.cause(before, sound), Instances.NOW, NO_LOCALS);
            if (!decision.applied()) return at.with(Instances.still(at.saga()));
            var after = carryOut(at.with(Instances.still(decision.after())), decision);
            return bug.takesCompensationAsDone() ? withoutWaiting(after) : after;
        } catch (ViolationException e) {
            throw e;
        } catch (Exception e) {
            throw new ViolationException(e.toString(), way);
        }
    }

    private Situation withoutWaiting(Situation at) {
        for (var step : at.saga().steps().values())
            if (step instanceof Active active && active.undoes())
                return decide(at, new SagaEvent.Replied(active.command(), new Trip.Yes(), false));
        return at;
    }

    private Situation carryOut(Situation at, SagaMachine.Decision<Trip.State> decision) {
        var after = at;
        for (var order : decision.effects())
            after = switch (order) {
                case Effect.Send(var sent, var round, var lacksReply, var command) ->
                    after.with(new Mail.ToParticipant(sent, round, lacksReply, command));
                case Effect.OfWait wait -> throw new IllegalStateException("these sagas have no waiting step");
                case Effect.Remind(var sent) -> after.with(new Mail.Timeout(sent));
                case Effect.RemindOfDeadline() -> after.with(new Mail.Deadline(new Sent("whole", 0, false)));
                case Effect.Publish(var event) ->
                    told(after.telling(event.getClass().getSimpleName()), event);
            };
        return after;
    }

    private Situation told(Situation at, Record event) {
        require(at.told().size() == 1, "its end is told twice");
        for (var step : order) {
            var participant = at.participant(step);
            if (event instanceof Trip.Booked) require(participant.hasEffect(), "it is booked without its " + step);
            else require(!participant.hasEffect(), "it is dropped, and its " + step + " is not undone");
        }
        return at;
    }

    /** Gives a command to its participant and checks the effect. */
    private Situation act(Situation at, Mail.ToParticipant mail) {
        var participant = at.participant(mail.sent().step());
        var visit = new ParticipantVisit(participant, mail, mail.sent().step().equals(full), bug);
        try {
            visit.go();
        } catch (Exception e) {
            throw new ViolationException(e.toString(), way);
        }
        var after = at.with(mail.sent().step(), visit.participant());
        for (var reply : visit.replies()) after = after.with(reply);
        if (visit.hasActed()) check(after, mail.sent());
        return after;
    }

    private void check(Situation after, Sent sent) {
        var participant = after.participant(sent.step());
        require(participant.done() <= 1, sent.step() + " is booked twice");
        require(participant.undone() <= 1, sent.step() + " is cancelled twice");
        if (!sent.undoes()) {
            require(participant.entry().undone() == null, sent.step() + " is booked after it was cancelled");
            return;
        }
        for (var later : order.subList(order.indexOf(sent.step()) + 1, order.size()))
            require(!after.participant(later).hasEffect(), sent.step() + " is cancelled before its " + later);
    }

    private void requireAnEnd(Situation at) {
        var status = at.saga().status();
        if (status == SagaStatus.STUCK) return; // a person sees it
        require(status.hasEnded(), "it is " + status + ", and nothing has it go on");
        require(at.told().size() == 1, "it has ended, and tells nobody");
        for (var step : order)
            require(
                    at.participant(step).hasEffect() == (status == SagaStatus.COMPLETED),
                    "it is " + status + ", and its " + step + " is not");
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) throw new ViolationException(otherwise, List.copyOf(way));
    }
}
