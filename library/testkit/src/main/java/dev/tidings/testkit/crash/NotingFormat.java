package dev.tidings.testkit.crash;

import static java.util.Objects.requireNonNull;

import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.PersonalCipher;
import dev.tidings.testkit.internal.simulation.ForwardingFormat;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A format that remembers each encoded message. For the threads of one simulation. */
final class NotingFormat extends ForwardingFormat {

    private final Map<String, Message<?>> written;
    private final Map<String, Record> data;

    NotingFormat(MessageFormat format) {
        this(format, new HashMap<>(), new HashMap<>());
    }

    private NotingFormat(MessageFormat format, Map<String, Message<?>> written, Map<String, Record> data) {
        super(format);
        this.written = written;
        this.data = data;
    }

    @Override
    public MessageFormat encrypting(PersonalCipher cipher) {
        return new NotingFormat(super.encrypting(cipher), written, data);
    }

    /** Returns the message with this id; null if this format did not encode it. */
    @Nullable
    Message<?> named(@Nullable String id) {
        return written.get(id);
    }

    /** Returns the record that was encoded as this text. */
    Record data(String text) {
        return requireNonNull(data.get(text), text);
    }

    /** Returns the event types of the records that were encoded without a message. */
    MessageTypes types() {
        return MessageTypes.of(data.values().stream()
                .map(Record::getClass)
                .filter(each -> each.isAnnotationPresent(EventType.class))
                .distinct()
                .toList());
    }

    @Override
    public String encodeData(Record record) {
        var text = super.encodeData(record);
        data.put(text, record);
        return text;
    }

    @Override
    public Encoded encode(Message<?> message) {
        written.put(message.id(), message);
        return super.encode(message);
    }

    @Override
    public Encoded encodeBinary(Message<?> message) {
        written.put(message.id(), message);
        return super.encodeBinary(message);
    }

    @Override
    public Encoded encodeShortForm(Message<?> message) {
        written.put(message.id(), message);
        return super.encodeShortForm(message);
    }

    @Override
    public MessageFormat mapping(MessageTypes eventClasses) {
        return new NotingFormat(super.mapping(eventClasses), written, data);
    }
}
