package dev.tidings.internal.eventstore;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.MessageInterceptor.Preparation;
import dev.tidings.eventstore.EventHandler;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StoredEvent;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.publish.StableIds;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The handlers of a projection, by event type. Thread-safe. */
final class ProjectionHandlers {

    private final Map<String, EventHandler<?>> handlers = new HashMap<>();
    private final String name;
    private final EventCodec codec;
    private final Interception interception;

    ProjectionHandlers(Projection projection, EventCodec codec) {
        this.name = projection.name();
        this.codec = codec;
        this.interception = codec.interception();
        projection.handlers().forEach((type, handler) -> {
            for (var each : MessageTypes.of(type).all())
                if (handlers.put(each.name(), handler) != null)
                    throw new ConfigurationException("Projection " + projection.name() + " handles " + each.name()
                            + " twice: by its own handler and by that of an interface. Remove one.");
        });
    }

    static List<String> typesOf(Set<Class<?>> handled) {
        return handled.stream()
                .flatMap(type -> MessageTypes.of(type).all().stream())
                .map(MessageType::name)
                .sorted()
                .toList();
    }

    Set<String> types() {
        return handlers.keySet();
    }

    boolean handles(EventRecord event) {
        return handlers.containsKey(event.content().type());
    }

    /**
     * Calls the handler of an event. The messages that it publishes have the event as their cause.
     *
     * @param prepared by interceptors that surround the whole transaction; null to run the interceptors here
     * @throws NoHandlerException if only another version of the application handles the event
     */
    void apply(UnitOfWork.Batch batch, EventRecord stored, @Nullable Preparation prepared) throws Exception {
        if (!handles(stored)) throw new NoHandlerException(stored.content().type());
        new UsedKeys().during(() -> handle(batch, stored, prepared));
    }

    /** Reads an event before its transaction has begun. */
    Message<?> messageOf(EventRecord stored) {
        return codec.read(stored, codec.toRead(List.of(stored), null)).message();
    }

    /** Fetches the keys for each event, because a person may be erased while earlier handlers run. */
    private StoredEvent<?> handle(UnitOfWork.Batch batch, EventRecord stored, @Nullable Preparation prepared)
            throws Exception {
        var event = codec.read(stored, codec.toRead(List.of(stored), batch::connection));
        UsedKeys.see(event.data(), stored.stream().id());
        if (prepared != null) return handle(batch, stored, event, prepared);
        return interception.around(event.message(), preparation -> handle(batch, stored, event, preparation));
    }

    private StoredEvent<?> handle(
            UnitOfWork.Batch batch, EventRecord stored, StoredEvent<?> event, Preparation preparation)
            throws Exception {
        return batch.part(correlationOf(event.message()), tx -> {
            OwnedTransaction.deriveIds(tx, StableIds.Origin.ofEvent(name, event.message()));
            preparation.in(tx);
            handlerOf(stored).on(event(event), tx);
            return event;
        });
    }

    private static Correlation correlationOf(Message<?> message) {
        return new Correlation(message.correlationId(), message.id(), null, null);
    }

    @SuppressWarnings("unchecked") // registered for this type
    private EventHandler<Object> handlerOf(EventRecord stored) {
        return (EventHandler<Object>)
                requireNonNull(handlers.get(stored.content().type()));
    }

    @SuppressWarnings("unchecked")
    private static StoredEvent<Object> event(StoredEvent<?> event) {
        return (StoredEvent<Object>) event;
    }
}
