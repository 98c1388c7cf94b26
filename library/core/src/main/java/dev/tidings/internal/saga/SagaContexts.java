package dev.tidings.internal.saga;

import dev.tidings.Message;
import dev.tidings.internal.context.ContextText;
import dev.tidings.internal.context.Propagation;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.transaction.UnitOfWork;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The context of each saga: the propagated extensions of its start event. It never changes. Thread-safe. */
final class SagaContexts {

    private final SagaStore store;
    private final Propagation propagation;
    private final URI source;

    SagaContexts(SagaStore store, Propagation propagation, URI source) {
        this.store = store;
        this.propagation = propagation;
        this.source = source;
    }

    /** The data of the message that interceptors see if a timer or a person moves a saga. */
    private record Due(String saga, UUID id) {}

    /** Returns the text to store with a new saga; null if its start event has no context. */
    @Nullable
    String of(Message<?> start) {
        var context = propagation.contextOf(start.extensions());
        return context.isEmpty() ? null : ContextText.write(context);
    }

    /**
     * Returns a reply with the context of its saga, because a participant may drop or change it. This takes a
     * transaction of its own: interceptors need the context before the handler's transaction begins.
     */
    <T> Message<T> restored(Message<T> reply, UUID saga, UnitOfWork unitOfWork) throws Exception {
        if (propagation.isEmpty()) return reply;
        return propagation.inContext(reply, unitOfWork.callAll(batch -> read(saga, batch.connection())));
    }

    /** Returns the message for a saga that continues without one. */
    Message<?> due(KeptSaga saga, Instant now, Connection transaction) throws SQLException {
        var id = saga.id() + ".due." + saga.revision();
        return Message.builder(id, source, "tidings.saga-due", new Due(saga.name(), saga.id()))
                .time(now)
                .correlationId(saga.correlationId())
                .extensions(propagation.isEmpty() ? Map.of() : read(saga.id(), transaction))
                .build();
    }

    Propagation propagation() {
        return propagation;
    }

    Map<String, String> read(UUID saga, Connection transaction) throws SQLException {
        var text = store.context(transaction, saga);
        return text == null ? Map.of() : ContextText.read(text);
    }
}
