package dev.tidings.internal.eventstore;

import dev.tidings.ConfigurationException;
import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.Transaction;
import dev.tidings.eventstore.StoredEvent;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.publish.StableIds;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.text.Advice;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.net.URI;
import java.sql.Connection;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts records of the application to stored events and back. Thread-safe. */
final class EventCodec {

    /** Larger events would slow down every reader, although PostgreSQL can store them. */
    private static final int LONGEST_DATA = 1 << 20;

    private final URI source;
    private final EventSource usualSource;
    private final MessageTypes types;
    private final KeyedFormat format;
    private final Interception interception;
    private final Environment environment;
    private final TimeOrderedIds ids;

    EventCodec(URI source, MessageTypes types, KeyedFormat format, Interception interception, Environment environment) {
        this.source = source;
        this.usualSource = new EventSource(source, Map.of());
        this.types = types;
        this.format = format;
        this.interception = interception;
        this.environment = environment;
        this.ids = new TimeOrderedIds(environment::now, environment.random());
    }

    private record Stored<T>(StreamId stream, long version, long position, Message<T> message)
            implements StoredEvent<T> {}

    /** Returns the marks of each type that has tags. */
    Map<String, String> tagMarks() {
        return types.all().stream()
                .filter(type -> !EventTags.marksOf(type.dataClass()).isEmpty())
                .collect(Collectors.toMap(MessageType::name, type -> EventTags.marksOf(type.dataClass())));
    }

    Interception interception() {
        return interception;
    }

    List<EventContent> write(List<? extends Record> events, Transaction tx) {
        var correlation = tx.correlation();
        var writing = format.in(tx::connection);
        var stable = OwnedTransaction.idsOf(tx);
        return events.stream()
                .map(event -> write(event, correlation, writing, stable))
                .toList();
    }

    /** Returns the contents of events that begin a new chain, and have no personal data. */
    List<EventContent> write(List<? extends Record> events) {
        return events.stream().map(event -> write(event, null, format, null)).toList();
    }

    private EventContent write(
            Record event, @Nullable Correlation correlation, MessageFormat writing, @Nullable StableIds stable) {
        var type = types.typeOf(event.getClass());
        EventEngine.requireRecord(type);
        var data = writing.encodeData(event);
        if (data.length() > LONGEST_DATA)
            throw new IllegalArgumentException(type.name() + ": the data has " + data.length()
                    + " characters; an event has at most " + LONGEST_DATA);
        var options = interception.publishing(event, PublishOptions.none());
        var context = interception.propagation().contextOf(options.extensions());
        var derived = stable == null ? null : stable.next(StableIds.Use.APPEND, type.name(), type.subjectOf(event));
        var id = derived != null ? derived : ids.next().toString();
        var message = Message.builder(id, source, type.name(), event) // refuses attributes that nobody could read
                .time(environment.now().truncatedTo(ChronoUnit.MICROS))
                .subject(type.subjectOf(event))
                .correlationId(correlation == null ? id : correlation.id())
                .causationId(correlation == null ? null : correlation.causationId())
                .extensions(context)
                .build();
        return new EventContent(
                id,
                context.isEmpty() ? source.toString() : new EventSource(source, context).write(type.name()),
                type.name(),
                type.dataschema().toString(),
                message.time(),
                message.correlationId(),
                message.causationId(),
                data,
                EventTags.of(event));
    }

    /**
     * Returns the format that reads these events.
     *
     * @param transaction gives the connection for the keys of personal data; null to take one from the pool
     */
    MessageFormat toRead(List<EventRecord> events, @Nullable Supplier<Connection> transaction) {
        var reading = transaction == null ? format : format.in(transaction);
        return reading.reading(
                () -> events.stream().map(event -> event.content().data()));
    }

    StoredEvent<?> read(EventRecord stored, MessageFormat reading) {
        var content = stored.content();
        var type = types.named(content.type());
        if (type == null)
            throw new ConfigurationException("Event " + stored.version() + " of stream " + stored.stream()
                    + " has the type " + content.type() + ", which is not registered. Keep its record as long as there"
                    + " are such events. " + Advice.register("…"));
        EventEngine.requireRecord(type);
        Record data = reading.decodeData(content.data(), type, content.dataschema());
        var from =
                content.source().equals(source.toString()) ? usualSource : EventSource.read(content.source(), source);
        var message = Message.builder(content.id(), from.application(), type.name(), data)
                .time(content.time())
                .subject(type.subjectOf(data))
                .dataschema(uri(content.dataschema(), type.dataschema()))
                .correlationId(content.correlationId())
                .causationId(content.causationId())
                .extensions(from.context())
                .build();
        return new Stored<>(stored.stream(), stored.version(), stored.position(), message);
    }

    /** Avoids parsing a URI, which costs more than the rest. Nearly all events have the usual one. */
    private static URI uri(String text, URI usual) {
        return text.equals(usual.toString()) ? usual : URI.create(text);
    }
}
