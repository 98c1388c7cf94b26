package dev.tidings.internal.saga;

import dev.tidings.internal.saga.Node.CommandStep;
import dev.tidings.internal.saga.StepState.Active;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaStore.Timers;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.saga.SagaStatus;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Looks in one transaction whether the commands of many sagas have left the outbox, and begins their timeouts. Each
 * step that is slower than {@link Draft#FIRST_LOOK} needs such a look.
 *
 * <p>A look reads no state, runs no code of the application and sends nothing. So no saga can hold up the others, and
 * there is no handler for interceptors to surround. Thread-safe.
 */
final class OutboxLooks {

    private final Map<String, SagaVersions> sagas;
    private final SagaStore store;
    private final SagaClock clock;
    private final UnitOfWork unitOfWork;
    private final URI source;

    OutboxLooks(Map<String, SagaVersions> sagas, SagaClock clock, SagaEngine.Parts parts) {
        this.sagas = sagas;
        this.store = parts.store();
        this.clock = clock;
        this.unitOfWork = parts.unitOfWork().bookkeeping();
        this.source = parts.source();
    }

    /**
     * @param sagas those that were due for nothing but a look, or are due no longer
     * @param changed how many of them were stored; another transaction has the others
     */
    record Looked(Set<UUID> sagas, int changed) {
        static final Looked NONE = new Looked(Set.of(), 0);
    }

    /** A command that may be in the outbox. */
    private record Command(CommandStep<?, ?> step, Active active, String messageId) {}

    /** @param commands empty if the store has kept an earlier due time */
    private record Look(Timers timers, SagaInstance<Stateless> saga, List<Command> commands) {}

    private record Stateless() {}

    /** Makes the looks of these due sagas. Leaves a saga alone if anything else is due in it. */
    Looked at(List<UUID> due) throws Exception {
        return unitOfWork.callAll(batch -> at(due, batch.connection()));
    }

    private Looked at(List<UUID> due, Connection transaction) throws SQLException {
        var looks = new ArrayList<Look>();
        var dealtWith = new HashSet<UUID>();
        var before = clock.now();
        for (var timers : store.timers(transaction, due)) {
            var time = timers.due();
            boolean isDue = time != null && !time.isAfter(before); // another instance may have been quicker
            var look = isDue ? lookOf(timers, before) : null;
            if (look != null) looks.add(look);
            if (look != null || !isDue) dealtWith.add(timers.id());
        }
        if (looks.isEmpty()) return new Looked(dealtWith, 0);
        var commands = looks.stream()
                .flatMap(look -> look.commands().stream())
                .map(Command::messageId)
                .toList();
        var waiting = commands.isEmpty() ? Set.<String>of() : store.whichMayWait(transaction, source, commands);
        var now = clock.now(); // after the answer, so that no timeout begins before its command has left
        var after = looks.stream().map(look -> after(look, waiting, now)).toList();
        return new Looked(dealtWith, store.changeTimers(transaction, after));
    }

    /** Returns null if the saga needs a transaction of its own. That transaction also reports a misfit. */
    private @Nullable Look lookOf(Timers timers, Instant now) {
        var versions = sagas.get(timers.definition().name());
        var process = versions == null ? null : versions.of(timers.definition().version());
        var saga = read(timers);
        if (process == null || saga == null || !process.hasSteps(timers.progress())) return null;
        var deadline = saga.deadline();
        if (deadline != null && !deadline.isAfter(now)) return null;
        for (var step : saga.steps().values())
            if (step instanceof StepState.Awaiting wait && wait.isDue(now)) return null;
        var commands = new ArrayList<Command>();
        for (var step : process.saga().commandSteps().toList()) {
            if (!(saga.steps().get(step.name()) instanceof Active active) || !active.isDue(now)) continue;
            if (!(active.waiting() instanceof Waiting.Departure)) return null;
            commands.add(new Command(step, active, SagaProcess.messageId(saga.id(), active.command())));
        }
        return commands.isEmpty() && !looksSoon(saga, now) ? null : new Look(timers, saga, commands);
    }

    /** Quick steps keep the due time of an earlier look. If a person has made a saga due, it gets a full check. */
    private static boolean looksSoon(SagaInstance<?> saga, Instant now) {
        var due = saga.due();
        return due != null && !due.isAfter(now.plus(Draft.FIRST_LOOK));
    }

    /** Returns null if a later release has written the progress. All that have not ended have the same timers. */
    private static @Nullable SagaInstance<Stateless> read(Timers timers) {
        try {
            return SagaInstance.of(timers.id(), SagaStatus.RUNNING, timers.progress(), new Stateless());
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static Timers after(Look look, Set<String> waiting, Instant now) {
        var saga = look.saga();
        var steps = new LinkedHashMap<>(saga.steps());
        for (var command : look.commands())
            steps.put(
                    command.step().name(),
                    Transition.afterLook(command.step(), command.active(), waiting.contains(command.messageId()), now));
        var after = new SagaInstance<>(
                saga.id(),
                saga.status(),
                saga.reason(),
                saga.stuckReason(),
                saga.cancelled(),
                saga.deadline(),
                saga.state(),
                steps);
        var timers = look.timers();
        return new Timers(timers.id(), timers.definition(), timers.revision(), after.progress(), after.due());
    }
}
