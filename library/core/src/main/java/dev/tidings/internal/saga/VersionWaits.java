package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.Transaction;
import dev.tidings.internal.saga.Node.WaitStep;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.SagaWaits.Declared;
import dev.tidings.internal.store.SagaWaits.Kept;
import dev.tidings.internal.store.SagaWaits.Match;
import dev.tidings.internal.subscription.Subtypes;
import dev.tidings.saga.Saga;
import dev.tidings.saga.Sagas;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The waiting steps of one version of a saga: carries out their effects, and finds their events. Thread-safe. */
final class VersionWaits {

    private static final Logger log = LoggerFactory.getLogger(Saga.class);

    private final SagaDefinition<?> saga;
    private final Parts parts;
    private final WaitTimes times;
    private final Tenancy tenancy;
    private final MessageTypes events;
    private final Map<String, Declared> declared = new LinkedHashMap<>();
    private volatile boolean isBehind;

    record Parts(SagaWaits store, Sagas sagas, MessageFormat format, MessageTypes types, SagaContexts contexts) {}

    /** Events are set aside for this version. One of them may come first, so no wait may end yet. */
    static final class BehindException extends Exception {
        private static final long serialVersionUID = 1;

        BehindException() {
            super(null, null, false, false);
        }
    }

    /** A kept event for an open wait. */
    record Found(SagaEvent.Arrived arrived, Message<?> message) {}

    /** @throws ConfigurationException if no event could reach a step */
    VersionWaits(SagaDefinition<?> saga, Parts parts) {
        this.saga = saga;
        this.parts = parts;
        this.times = new WaitTimes(saga);
        this.events = Subtypes.including(parts.types(), saga.awaited());
        for (var step : saga.waitSteps()) declared.put(step.name(), declare(step));
        this.tenancy = Tenancy.of(saga, parts.contexts().propagation());
    }

    private Declared declare(WaitStep<?> step) {
        var where = "Step " + step.name() + " of " + saga;
        var extension = step.options().extension();
        if (extension != null && !parts.contexts().propagation().has(extension))
            throw new ConfigurationException(where + " waits within " + extension
                    + ", but the application does not propagate that extension. Propagate it.");
        var types = Subtypes.including(parts.types(), step.options().events()).all();
        for (var type : types)
            if (type.kind() != MessageType.Kind.EVENT || !type.isBound())
                throw new ConfigurationException(where + " waits for " + type.name()
                        + ", which has only one receiver. Wait for an event with an exchange.");
        return new Declared(
                saga.name(),
                saga.version(),
                step.name(),
                types.stream().map(MessageType::name).sorted().toList());
    }

    SagaStore.Definition definition() {
        return new SagaStore.Definition(saga.name(), saga.version());
    }

    /** Returns a hint for {@link WaitUpkeep}. The store decides whether a wait may end. */
    boolean isBehind() {
        return isBehind;
    }

    void setBehind(boolean isBehind) {
        this.isBehind = isBehind;
    }

    Collection<Declared> declared() {
        return declared.values();
    }

    Tenancy tenancy() {
        return tenancy;
    }

    void carryOut(UUID id, Effect.OfWait effect, Transaction tx) throws SQLException {
        switch (effect) {
            case Effect.OpenWait(var step, var key, var until) -> {
                var text = step.isForEvent()
                        ? SagaKeys.require(
                                SagaKeys.ofWait(step, key, contextOf(id, step, tx)),
                                "step " + step.name() + " of " + saga)
                        : null;
                if (open(id, step, text, until, tx)) tx.publish(new WaitSignal.Look(), to(id, step.name()));
            }
            case Effect.CloseWait(var step, var counted) -> parts.store().close(tx.connection(), id, step, counted);
            case Effect.MissWait missed -> miss(id, missed, tx);
            case Effect.LookAtEvents(var step) -> tx.publish(new WaitSignal.Look(), to(id, step));
            case Effect.RemindOfWait(var step, var timeout) -> {
                if (step.isForEvent())
                    tx.publish(
                            new WaitSignal.TimeIsUp(id, saga.version(), step.name(), timeout),
                            WaitSignal.toQueue(SagaQueues.events(saga.name())));
                else tx.publish(timeout, to(id, step.name()));
            }
        }
    }

    private boolean open(UUID id, WaitStep<?> step, @Nullable String key, @Nullable Instant until, Transaction tx)
            throws SQLException {
        return parts.store().open(tx.connection(), id, requireNonNull(declared.get(step.name())), key, until);
    }

    private void miss(UUID id, Effect.MissWait missed, Transaction tx) throws SQLException {
        var step = missed.step();
        var context = contextOf(id, step, tx);
        String key;
        try {
            key = SagaKeys.ofWait(step, missed.key().get(), context);
        } catch (RuntimeException e) { // a step that has not run would have provided the key
            log.debug("{} {} has no key for its step {}", saga, id, step.name());
            return;
        }
        if (key == null || !SagaKeys.canMatch(key)) return;
        var unused = open(id, step, key, null, tx);
        parts.store().close(tx.connection(), id, step.name(), 0);
    }

    private Map<String, String> contextOf(UUID id, WaitStep<?> step, Transaction tx) throws SQLException {
        return step.options().extension() == null ? Map.of() : parts.contexts().read(id, tx.connection());
    }

    private PublishOptions to(UUID id, String step) {
        return WaitSignal.toStep(saga.name(), saga.version(), id, step);
    }

    /** Returns where this version needs an event, and for how long. */
    Map<Match, Duration> matchesOf(Message<?> event, IncomingMessage incoming) {
        var all = new HashMap<Match, Duration>();
        for (var step : saga.waitSteps())
            for (var key : keysOf(step, event, incoming))
                if (SagaKeys.canMatch(key)) all.put(new Match(saga.name(), step.name(), key), times.keep(step));
        return all;
    }

    /** Returns the event's key for each choice of a step; empty for none. */
    private List<String> keysOf(WaitStep<?> step, Message<?> event, IncomingMessage incoming) {
        var context = step.options().extension() == null ? Map.<String, String>of() : contextOf(event, incoming);
        return step.options().choices().stream()
                .map(choice ->
                        Objects.requireNonNullElse(SagaKeys.ofWait(step, choice.keyOf(event.data()), context), ""))
                .toList();
    }

    /** Returns the first event for an open wait, or null. It checks each key, because another version may have made it. */
    @Nullable
    Found find(UUID id, WaitStep<?> step, Transaction tx) throws SQLException, BehindException {
        for (long after = 0; ; ) {
            var kept = next(id, step.name(), after, tx);
            if (kept == null) return null;
            var event = decode(kept, tx);
            int choice = keysOf(step, event, kept.message()).indexOf(kept.key());
            if (choice >= 0 && !isOfOtherTenant(id, event, kept.message(), tx))
                return new Found(new SagaEvent.Arrived(step.name(), choice, event.data(), kept.position()), event);
            after = kept.position();
        }
    }

    private boolean isOfOtherTenant(UUID id, Message<?> event, IncomingMessage incoming, Transaction tx)
            throws SQLException {
        var sender = tenancy.tenantIn(contextOf(event, incoming));
        if (sender.isEmpty()) return false;
        var own = tenancy.tenantIn(parts.contexts().read(id, tx.connection()));
        return !own.isEmpty() && !own.equals(sender);
    }

    private Map<String, String> contextOf(Message<?> event, IncomingMessage incoming) {
        return parts.contexts()
                .propagation()
                .received(event, incoming.properties())
                .extensions();
    }

    private @Nullable Kept next(UUID id, String step, long after, Transaction tx) throws SQLException, BehindException {
        var next = parts.store().next(tx.connection(), id, requireNonNull(declared.get(step)), after);
        if (!next.isBehind()) return next.event();
        isBehind = true;
        throw new BehindException();
    }

    Message<?> decode(Kept kept, Transaction tx) {
        return parts.format().in(tx::connection).decode(kept.message(), events);
    }
}
