package dev.tidings.internal.saga;

import dev.tidings.Message;
import dev.tidings.Transaction;
import dev.tidings.internal.context.ContextText;
import dev.tidings.internal.context.Propagation;
import dev.tidings.internal.store.Answers;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.transaction.UnitOfWork;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/**
 * The context of each saga: the propagated extensions of its start event. It never changes. Thread-safe.
 *
 * <p>It is an entry among the answers, because earlier releases rewrite the saga's row and would drop it there.
 */
public final class SagaContexts {

    /** The step of that entry. No command can name it, because it has a space. */
    public static final String STEP = "tidings context";

    private static final String TYPE = "tidings.context";

    private final Answers answers;
    private final Propagation propagation;
    private final URI source;

    SagaContexts(Answers answers, Propagation propagation, URI source) {
        this.answers = answers;
        this.propagation = propagation;
        this.source = source;
    }

    /** The data of the message that interceptors see if a timer or a person moves a saga. */
    private record Due(String saga, UUID id) {}

    void keep(UUID saga, Message<?> start, Transaction tx) throws SQLException {
        var context = propagation.contextOf(start.extensions());
        if (context.isEmpty()) return;
        var entry = answers.open(tx.connection(), saga.toString(), STEP);
        var json = '"' + ContextText.write(context) + '"';
        answers.keep(tx.connection(), saga.toString(), STEP, entry.done(new Answers.Answer(TYPE, json)));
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
        var kept = answers.open(transaction, saga.toString(), STEP).done();
        if (kept == null) return Map.of();
        var json = kept.data().strip();
        return ContextText.read(json.substring(1, json.length() - 1));
    }
}
