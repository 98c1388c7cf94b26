package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.Command;
import dev.tidings.StoreException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.saga.Node.CommandStep;
import dev.tidings.internal.saga.Node.Leaf;
import dev.tidings.internal.saga.StepState.Active;
import dev.tidings.internal.saga.StepState.History;
import dev.tidings.internal.saga.StepState.Settled;
import dev.tidings.saga.LocalChange;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.StepPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An instance while a transition changes it, with the effects so far. Used once, by one thread. */
final class Draft<S extends Record> {

    /** How long a saga waits before it looks for its command in the outbox. An earlier reply saves the look. */
    static final Duration FIRST_LOOK = Duration.ofSeconds(1);

    private final SagaDefinition<S> saga;
    private final SagaInstance<S> before;
    private final Instant now;
    private final SagaMachine.Locals<S> locals;
    private final Map<String, StepState> steps;
    private final List<Effect> effects = new ArrayList<>();
    private SagaStatus status;
    private @Nullable String reason;
    private @Nullable String stuckReason;
    private boolean cancelled;
    private @Nullable Instant deadline;
    private S state;

    Draft(SagaDefinition<S> saga, SagaInstance<S> before, Instant now, SagaMachine.Locals<S> locals) {
        this.saga = saga;
        this.before = before;
        this.now = now;
        this.locals = locals;
        this.steps = new LinkedHashMap<>(before.steps());
        this.status = before.status();
        this.reason = before.reason();
        this.stuckReason = before.stuckReason();
        this.cancelled = before.cancelled();
        this.deadline = before.deadline();
        this.state = before.state();
    }

    SagaMachine.Decision<S> decision() {
        // The progress of one branch does not free another one.
        if (before.status() == SagaStatus.STUCK && actives().anyMatch(Active::isStuck)) status = SagaStatus.STUCK;
        var after = new SagaInstance<>(
                before.id(),
                status,
                reason,
                status == SagaStatus.STUCK ? stuckReason : null,
                cancelled,
                deadline,
                state,
                steps);
        return new SagaMachine.Decision<>(after, effects, true);
    }

    SagaDefinition<S> saga() {
        return saga;
    }

    S state() {
        return state;
    }

    void state(S state) {
        this.state = state;
    }

    SagaStatus status() {
        return status;
    }

    void status(SagaStatus status) {
        this.status = status;
    }

    @Nullable
    Instant deadline() {
        return deadline;
    }

    void deadline(@Nullable Instant deadline) {
        this.deadline = deadline;
    }

    void add(Effect effect) {
        effects.add(effect);
    }

    /** Returns null for a step that the saga has not reached. */
    @Nullable
    StepState step(Leaf<S> leaf) {
        return steps.get(leaf.name());
    }

    /** Returns null for a step without a command under way. */
    @Nullable
    Active active(Leaf<S> leaf) {
        return steps.get(leaf.name()) instanceof Active active ? active : null;
    }

    void put(StepState step) {
        steps.put(step.name(), step);
    }

    void settle(Leaf<S> leaf, StepPhase phase) {
        put(new Settled(leaf.name(), phase, History.NONE));
    }

    /** Makes a change in the saga's own database. */
    void make(String step, boolean undoes, LocalChange<S> change) throws Exception {
        locals.enter(step, undoes);
        state = locals.make(change, state);
    }

    /** Sends the next command of a step, either to do it or to undo it. */
    void send(CommandStep<S, ?> step, boolean undoes, History history) {
        var timeout = patience(step, undoes).timeout();
        var look = timeout.compareTo(FIRST_LOOK) < 0 ? timeout : FIRST_LOOK;
        var sent = new Active(step.name(), undoes, history.sent(), now, new Waiting.Departure(now.plus(look)));
        put(sent);
        boolean lacksReply = undoes && history.lacksReply();
        var undo = undoes ? compensationOf(step, lacksReply) : null;
        // In place of a compensation, the step's own command asks for its reply.
        var to = new SagaEvent.Sent(step.name(), sent.history().commands(), undo != null);
        effects.add(new Effect.Send(
                to,
                history.round(),
                lacksReply,
                undo != null ? undo : step.asking().apply(state)));
    }

    /** Returns null if the compensation needs a value of the reply that the state lacks. */
    private @Nullable Command<?> compensationOf(CommandStep<S, ?> step, boolean lacksReply) {
        try {
            var undo = requireNonNull(
                    requireNonNull(step.step().compensation()).undo().apply(state));
            if (lacksReply) locals.requireWritable((Record) undo);
            return undo;
        } catch (UnavailableException | StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            if (!lacksReply) throw e;
            return null;
        }
    }

    void open(Node.WaitStep<S> step) {
        var until = requireNonNull(step.options().limit()).end(state, now);
        put(new StepState.Awaiting(step.name(), step.isForEvent(), now, until, 0));
        var key = step.key();
        effects.add(new Effect.OpenWait(step, key == null ? null : key.apply(state), until));
    }

    /** @param counted the position of the event that ends the wait; 0 for none */
    void close(Node.WaitStep<S> step, StepPhase phase, long counted) {
        settle(step, phase);
        effects.add(new Effect.CloseWait(step.name(), counted));
    }

    void compensating(String why) {
        status = SagaStatus.COMPENSATING;
        reason = why;
        deadline = null;
    }

    boolean hasTurned() {
        return reason != null;
    }

    Stream<Active> actives() {
        return steps.values().stream().filter(Active.class::isInstance).map(Active.class::cast);
    }

    void cancelled() {
        cancelled = true;
    }

    /** @return false if the saga is stuck already: the same answer came again */
    boolean stuck(Active step, History history, String why) {
        if (status == SagaStatus.STUCK) return false;
        put(new Active(step.name(), step.undoes(), history, step.sentAt(), new Waiting.Person()));
        status = SagaStatus.STUCK;
        stuckReason = why;
        return true;
    }

    void complete() {
        end(SagaStatus.COMPLETED, saga.completed());
    }

    void compensated() {
        end(cancelled ? SagaStatus.CANCELLED : SagaStatus.COMPENSATED, saga.compensated());
    }

    private void end(SagaStatus last, SagaDefinition.@Nullable Ending<S> ending) {
        status = last;
        if (ending != null)
            effects.add(new Effect.Publish(ending.telling().apply(state, reason == null ? "" : reason)));
    }

    /** Returns whether an irreversible step was sent and has not been refused. */
    boolean isPastReturn() {
        return saga.commandSteps().anyMatch(step -> {
            var reached = step(step);
            return reached != null
                    && isIrreversible(step)
                    && reached.phase() != StepPhase.REFUSED
                    && reached.phase() != StepPhase.SKIPPED;
        });
    }

    static <S> StepDefinition.Patience patience(CommandStep<S, ?> step, boolean undoes) {
        return undoes
                ? requireNonNull(step.step().compensation()).patience()
                : step.step().patience();
    }

    static boolean isIrreversible(CommandStep<?, ?> step) {
        return step.step().undoing() == StepDefinition.Undoing.IRREVERSIBLE;
    }
}
