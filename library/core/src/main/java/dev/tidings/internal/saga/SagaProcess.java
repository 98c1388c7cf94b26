package dev.tidings.internal.saga;

import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.StoreException;
import dev.tidings.Transaction;
import dev.tidings.UnavailableException;
import dev.tidings.internal.handler.NothingToUndo;
import dev.tidings.internal.handler.OtherVersionException;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.retention.Horizon;
import dev.tidings.internal.saga.SagaEvent.Sent;
import dev.tidings.internal.saga.StepState.Active;
import dev.tidings.internal.store.KeptProgress;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaStore.Entry;
import dev.tidings.internal.subscription.OwnSubtypes;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.saga.LocalChange;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.StepPhase;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one version of a saga: reads an instance, applies an event, stores the instance and carries out the effects.
 * Thread-safe.
 */
final class SagaProcess<S extends Record> {

    private static final Duration LONGEST_GRACE = Duration.ofSeconds(30);

    private final SagaDefinition<S> saga;
    private final SagaMachine<S> machine;
    private final VersionWaits waits;
    private final OwnSubtypes ownSubtypes;
    private final Parts parts;
    private final SagaOrigins origins;
    private final Map<String, Set<Class<?>>> replies = new HashMap<>();
    private final Map<String, Set<Class<?>>> undoings = new HashMap<>();

    /** The parts that all sagas share. */
    record Parts(
            SagaStore store,
            Horizon horizon,
            MessageFormat format,
            SagaClock clock,
            URI source,
            SagaContexts contexts) {}

    SagaProcess(SagaDefinition<S> saga, SagaMachine<S> machine, VersionWaits waits, MessageTypes types, Parts parts) {
        this.saga = saga;
        this.machine = machine;
        this.waits = waits;
        this.ownSubtypes =
                OwnSubtypes.of(SagaQueues.starts(saga.name()), saga.start().event(), types);
        this.parts = parts;
        this.origins = new SagaOrigins(saga, waits.tenancy(), parts);
        saga.commandSteps().forEach(step -> {
            replies.put(step.name(), recordsOf(MessageTypes.repliesTo(step.command())));
            var compensation = step.step().compensation();
            if (compensation != null)
                undoings.put(step.name(), recordsOf(MessageTypes.repliesTo(compensation.command())));
        });
    }

    SagaDefinition<S> saga() {
        return saga;
    }

    OwnSubtypes ownSubtypes() {
        return ownSubtypes;
    }

    VersionWaits waits() {
        return waits;
    }

    /** Returns whether an instance has this version. */
    boolean isOf(KeptSaga instance) {
        return instance.name().equals(saga.name()) && instance.version() == saga.version();
    }

    /** Returns all types of replies to the commands of the saga. */
    Set<Class<?>> replies() {
        return Stream.of(replies, undoings)
                .flatMap(each -> each.values().stream())
                .flatMap(Collection::stream)
                .collect(Collectors.toSet());
    }

    /** Returns whether a reply fits a command. */
    boolean isAnswer(Sent to, Record reply) {
        if (to.undoes() && reply instanceof NothingToUndo) return true;
        return (to.undoes() ? undoings : replies)
                .getOrDefault(to.step(), Set.of())
                .contains(reply.getClass());
    }

    /**
     * Begins an instance. Returns false if the event repeats the start of an earlier one.
     *
     * @throws InvalidMessageException if it has the key of an earlier one, and is no repetition
     */
    <E> boolean begin(UUID id, SagaDefinition.Start<E, S> start, Message<? extends E> message, Transaction tx)
            throws Exception {
        var event = message.data();
        var key = SagaKeys.require(start.key().apply(event), saga);
        var reservation = new Reservation(id, key, start.state().apply(event), message, tx);
        if (begin(reservation, tx)) return true;
        origins.requireRepeated(id, key, reservation.origin, message, tx);
        return false;
    }

    private boolean begin(Reservation reservation, Transaction tx) throws Exception {
        var id = reservation.id;
        var message = reservation.start;
        SagaMachine.Decision<S> decision;
        try {
            decision = machine.begin(
                    id, reservation.state, parts.clock().now(), new LocalSteps<>(id, tx, parts.format(), reservation));
        } catch (BegunBeforeException e) {
            return false;
        }
        var after = decision.after();
        var kept = kept(after, reservation.key, message.correlationId(), 0, tx);
        var entry = new Entry(message.type(), message.id(), null, after.changesSince(Map.of()));
        boolean isKept =
                reservation.made ? parts.store().change(tx.connection(), kept, entry) : reservation.store(kept, entry);
        if (!isKept) return false;
        carryOut(after, decision.effects(), tx);
        return true;
    }

    /** Refuses a state that cannot be read again, because the saga could never continue. */
    private String readable(String state, MessageFormat format) {
        try {
            format.decodeData(state, saga.state());
            return state;
        } catch (InvalidMessageException e) {
            throw new IllegalStateException("the state of " + saga + " could not be read again: " + e.getMessage(), e);
        }
    }

    /** Stores the instance before its first local step runs, so that a repeated start event changes nothing. */
    private final class Reservation implements SagaMachine.Locals<S> {

        private final UUID id;
        private final String key;
        private final S state;
        private final Message<?> start;
        private final Transaction tx;
        private final SagaStore.Origin origin;
        private boolean made;

        Reservation(UUID id, String key, S state, Message<?> start, Transaction tx) {
            this.id = id;
            this.key = key;
            this.state = state;
            this.start = start;
            this.tx = tx;
            this.origin = origins.of(start, state, tx);
        }

        /** Stores a new instance, unless its key exists. Refuses a start event whose instance may have been deleted. */
        boolean store(KeptSaga kept, @Nullable Entry entry) throws SQLException {
            if (!parts.store().begin(tx.connection(), kept, entry, origin)) return false;
            parts.horizon().requireRemembered("the start event", start, tx::connection);
            return true;
        }

        @Override
        public S make(LocalChange<S> change, S before) throws Exception {
            if (!made) {
                var empty = new SagaInstance<>(id, SagaStatus.RUNNING, null, null, false, null, state, Map.of());
                made = store(kept(empty, key, start.correlationId(), 0, tx), null);
                if (!made) throw new BegunBeforeException();
            }
            return change.make(before, tx);
        }
    }

    private static final class BegunBeforeException extends Exception {

        private static final long serialVersionUID = 1;

        BegunBeforeException() {
            super("begun before", null, false, false);
        }
    }

    /**
     * Applies an event to a saga that this transaction has locked.
     *
     * @param what the event for people
     * @param messageId of the message that brought it
     * @return null if the event came late or twice
     */
    @Nullable
    SagaInstance<S> advance(KeptSaga kept, SagaEvent event, String what, String messageId, Transaction tx)
            throws Exception {
        var before = instance(kept, tx);
        KeyedFormat.requireNoErasure(parts.format(), tx::connection); // the reply has waited for the lock and the state
        var cause = new Cause(event, what, messageId, parts.clock().now());
        return advance(kept, before, cause, this::changeAtCommit, tx);
    }

    private boolean changeAtCommit(Connection transaction, KeptSaga saga, @Nullable Entry entry) throws SQLException {
        return LastWrites.held(transaction, () -> parts.store().change(transaction, saga, entry));
    }

    /**
     * Sends the deadline, or the timeout of a wait for an event, once more if it comes late. Earlier messages have waited
     * with it, and other threads may be handling them just now.
     *
     * @return false if it applies now
     */
    boolean defers(KeptSaga kept, ReturnAddress address, SagaTimeout timeout, Transaction tx) {
        var wait = saga.waitStep(address.step());
        if (!timeout.wholeSaga() && (wait == null || !wait.isForEvent())) return false;
        if (address.attempt() > 0 || kept.status() != SagaStatus.RUNNING) return false;
        var waited = Duration.between(timeout.ranOutAt(), parts.clock().now());
        if (waited.compareTo(Transition.STANDSTILL) <= 0) return false;
        var last = new ReturnAddress(address.queue(), address.saga(), address.step(), 1, false, 0);
        var grace = waited.compareTo(LONGEST_GRACE) < 0 ? waited : LONGEST_GRACE;
        tx.schedule(grace, timeout, last.onto(PublishOptions.none()));
        return true;
    }

    /** Applies the request of a person. Returns null if it came too late. */
    @Nullable
    SagaInstance<S> applyRequest(KeptSaga kept, SagaEvent request, String what, Transaction tx) throws Exception {
        var before = instance(kept, tx);
        var cause = new Cause(request, what, null, parts.clock().now());
        var after = advance(kept, before, cause, parts.store()::applyRequest, tx);
        if (after == null) parts.store().applyRequest(tx.connection(), kept.dueAt(before.due()), null);
        return after;
    }

    /** Continues a saga that is due. Returns null if no step was due. */
    @Nullable
    SagaInstance<S> wake(KeptSaga kept, Transaction tx) throws Exception {
        var before = instance(kept, tx);
        var now = parts.clock().now();
        var woken = new SagaEvent.Woken(waiting(before, now, tx.connection()));
        var cause = new Cause(woken, "its time had come", null, now);
        var after = advance(kept, before, cause, parts.store()::change, tx);
        if (after == null) parts.store().change(tx.connection(), kept.dueAt(before.due()), null);
        return after;
    }

    /** Looks for due commands in the outbox. Returns those that may still be there. */
    private Set<Sent> waiting(SagaInstance<S> saga, Instant now, Connection transaction) throws SQLException {
        var waiting = new HashSet<Sent>();
        for (var step : saga.steps().values()) {
            if (!(step instanceof Active active)) continue;
            if (!(active.waiting() instanceof Waiting.Departure) || !active.isDue(now)) continue;
            var sent = active.command();
            if (parts.store().mayWait(transaction, parts.source(), messageId(saga.id(), sent))) waiting.add(sent);
        }
        return waiting;
    }

    /** An event, and its description in the history of the saga. */
    private record Cause(
            SagaEvent event, String what, @Nullable String messageId, Instant at) {}

    private interface Keeping {
        boolean in(Connection transaction, KeptSaga saga, @Nullable Entry entry) throws SQLException;
    }

    private @Nullable SagaInstance<S> advance(
            KeptSaga kept, SagaInstance<S> before, Cause cause, Keeping keeping, Transaction tx) throws Exception {
        // A timer or an awaited event does not bring the mark of the start back.
        return ownSubtypes.<@Nullable SagaInstance<S>>marking(() -> apply(kept, before, cause, keeping, tx));
    }

    private @Nullable SagaInstance<S> apply(
            KeptSaga kept, SagaInstance<S> before, Cause cause, Keeping keeping, Transaction tx) throws Exception {
        var decision = machine.decide(before, cause.event(), cause.at(), locals(kept.id(), tx));
        if (!decision.applied()) return null;
        var after = decision.after();
        var steps = after.changesSince(before.steps());
        var entry = steps.isEmpty() && after.status() == before.status()
                ? null
                : new Entry(cause.what(), cause.messageId(), before.status(), steps);
        if (!keeping.in(tx.connection(), kept(after, kept.key(), kept.correlationId(), kept.revision(), tx), entry))
            throw new IllegalStateException(
                    saga + " " + kept.key() + " was changed by another transaction without its lock");
        carryOut(after, decision.effects(), tx);
        return after;
    }

    private SagaMachine.Locals<S> locals(UUID id, Transaction tx) {
        return new LocalSteps<S>(id, tx, parts.format(), (change, state) -> change.make(state, tx));
    }

    private static PublishOptions forCommand(boolean lacksReply) {
        var options = PublishOptions.none().extension(ReturnAddress.REPEATS, "true");
        return lacksReply ? options.extension(ReturnAddress.LACKS_REPLY, "true") : options;
    }

    private void carryOut(SagaInstance<S> after, List<Effect> effects, Transaction tx) throws SQLException {
        for (var effect : effects) {
            switch (effect) {
                case Effect.Send(var sent, var round, var lacksReply, var command) ->
                    tx.publish(
                            (Record) command,
                            address(after, sent, round)
                                    .onto(forCommand(lacksReply).id(messageId(after.id(), sent))));
                case Effect.OfWait ofWait -> waits.carryOut(after.id(), ofWait, tx);
                case Effect.Publish(var event) ->
                    tx.publish(event, PublishOptions.none().id(after.id() + ".end"));
                case Effect.Remind(var sent) ->
                    tx.publish(
                            new SagaTimeout(false, parts.clock().now()),
                            address(after, sent, 0).onto(PublishOptions.none()));
                case Effect.RemindOfDeadline() ->
                    tx.publish(
                            new SagaTimeout(true, parts.clock().now()),
                            address(after, new Sent("whole", 0, false), 0).onto(PublishOptions.none()));
            }
        }
    }

    private ReturnAddress address(SagaInstance<S> instance, Sent sent, int round) {
        return new ReturnAddress(
                SagaQueues.replies(saga), instance.id().toString(), sent.step(), sent.attempt(), sent.undoes(), round);
    }

    static String messageId(UUID saga, Sent sent) {
        return saga + "." + sent.step() + "." + sent.attempt();
    }

    /** @throws OtherVersionException if this version cannot read it */
    void requireReadable(KeptSaga kept) {
        instance(kept, parts.format());
    }

    /**
     * Refuses an instance that has reached a step which this definition lacks. Nothing could finish or undo that step.
     *
     * @throws OtherVersionException if another definition with the same version has run the instance
     */
    void requireSteps(KeptSaga kept) {
        if (kept.status().hasEnded()) return;
        for (var step : kept.progress().steps())
            if (saga.steps().leaves().noneMatch(leaf -> fits(leaf, step)))
                throw new OtherVersionException(
                        OtherVersionException.SAGA_STATE,
                        saga + " " + LogText.of(kept.key()) + ": its step " + LogText.of(step.name())
                                + " is missing from the definition here, or has changed. Restore the steps of this"
                                + " version, and give the changed steps a new version",
                        null);
    }

    /** Returns whether {@link #requireSteps} accepts an instance with this progress. */
    boolean hasSteps(KeptProgress progress) {
        return progress.steps().stream().allMatch(step -> saga.steps().leaves().anyMatch(leaf -> fits(leaf, step)));
    }

    private static boolean fits(Node.Leaf<?> leaf, KeptProgress.Step reached) {
        if (!leaf.name().equals(reached.name())) return false;
        if (StepState.Awaiting.isIn(reached))
            return leaf instanceof Node.WaitStep<?> wait
                    && wait.isForEvent() == StepState.Awaiting.isForEventIn(reached);
        if (!(leaf instanceof Node.CommandStep<?, ?> step)) return reached.commands() == 0;
        return step.step().compensation() != null || !reached.phase().equals(StepPhase.COMPENSATING.name());
    }

    private SagaInstance<S> instance(KeptSaga kept, Transaction tx) {
        requireSteps(kept);
        return instance(kept, parts.format().in(tx::connection));
    }

    private SagaInstance<S> instance(KeptSaga kept, MessageFormat format) {
        try {
            return read(kept, format);
        } catch (UnavailableException | StoreException e) { // the database gave no key for personal data
            throw e;
        } catch (RuntimeException e) { // a later release has written the state or the progress
            throw new OtherVersionException(
                    OtherVersionException.SAGA_STATE,
                    saga + " " + LogText.of(kept.key()) + ": its stored state does not fit "
                            + saga.state().getSimpleName() + " here: " + e.getMessage(),
                    e);
        }
    }

    private SagaInstance<S> read(KeptSaga kept, MessageFormat format) {
        var state = format.decodeData(kept.state(), saga.state());
        UsedKeys.see(state, kept.key());
        return SagaInstance.of(kept.id(), kept.status(), kept.progress(), state);
    }

    private KeptSaga kept(SagaInstance<S> instance, String key, String correlationId, long revision, Transaction tx) {
        var format = parts.format().in(tx::connection);
        var state = readable(format.encodeData(instance.state()), format);
        return new KeptSaga(
                instance.id(),
                saga.name(),
                saga.version(),
                key,
                instance.status(),
                state,
                instance.progress(),
                instance.due(),
                correlationId,
                revision);
    }

    private static Set<Class<?>> recordsOf(Class<?> declared) {
        return MessageTypes.of(declared).all().stream()
                .<Class<?>>map(MessageType::dataClass)
                .collect(Collectors.toSet());
    }
}
