package dev.tidings.testkit.internal.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.UnknownTypeException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A format that keeps messages in memory and encodes only their ids. Thread-safe. */
public final class ReferenceFormat implements MessageFormat {

    private final Map<String, Message<?>> messages = new ConcurrentHashMap<>();
    private final Map<String, Record> data = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();

    @Override
    public Encoded encode(Message<?> message) {
        messages.put(message.id(), message);
        return new Encoded("text/plain", message.id().getBytes(UTF_8));
    }

    @Override
    public Encoded encodeBinary(Message<?> message) {
        return encode(message);
    }

    @Override
    public Encoded encodeShortForm(Message<?> message) {
        return encode(message);
    }

    /** Each body stands for a CloudEvent, so none is bare. */
    @Override
    public Map<String, String> fields(IncomingMessage incoming, Set<String> paths) {
        return Map.of("specversion", "1.0");
    }

    /** Returns the encoded message with this id. */
    public Message<?> named(@Nullable String id) {
        return requireNonNull(messages.get(requireNonNull(id, "id")), id);
    }

    @Override
    public Message<?> decode(IncomingMessage incoming, MessageTypes types) {
        var id = new String(incoming.body(), UTF_8);
        var message = messages.get(id);
        if (message == null)
            throw new InvalidMessageException(InvalidMessageException.Reason.MALFORMED, "no message has the id " + id);
        if (types.named(message.type()) == null) throw new UnknownTypeException(message);
        return message;
    }

    @Override
    public String encodeData(Record record) {
        var number = Long.toString(numbers.incrementAndGet());
        data.put(number, record);
        return number;
    }

    /** Returns the record that {@link #encodeData} has encoded. */
    public Record data(String text) {
        return requireNonNull(data.get(text), text);
    }

    @Override
    public <T extends Record> T decodeData(String text, Class<T> dataClass) {
        return dataClass.cast(data(text));
    }
}
