package dev.tidings.testkit.internal.simulation;

import dev.tidings.Message;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.PersonalCipher;
import java.util.Map;
import java.util.Set;

/** A format that passes every call on to another one. A subclass overrides the methods that it changes. */
public abstract class ForwardingFormat implements MessageFormat {

    private final MessageFormat format;

    public ForwardingFormat(MessageFormat format) {
        this.format = format;
    }

    @Override
    public Encoded encode(Message<?> message) {
        return format.encode(message);
    }

    @Override
    public Message<?> decode(IncomingMessage incoming, MessageTypes types) {
        return format.decode(incoming, types);
    }

    @Override
    public Encoded encodeBinary(Message<?> message) {
        return format.encodeBinary(message);
    }

    @Override
    public Encoded encodeShortForm(Message<?> message) {
        return format.encodeShortForm(message);
    }

    @Override
    public Map<String, String> fields(IncomingMessage incoming, Set<String> paths) {
        return format.fields(incoming, paths);
    }

    @Override
    public String rawData(IncomingMessage incoming) {
        return format.rawData(incoming);
    }

    @Override
    public String encodeData(Record data) {
        return format.encodeData(data);
    }

    @Override
    public <T extends Record> T decodeData(String text, Class<T> dataClass) {
        return format.decodeData(text, dataClass);
    }

    @Override
    public MessageFormat encrypting(PersonalCipher cipher) {
        return format.encrypting(cipher);
    }

    @Override
    public Record decodeData(String text, MessageType type, String dataschema) {
        return format.decodeData(text, type, dataschema);
    }

    @Override
    public void requireReadable(MessageTypes types) {
        format.requireReadable(types);
    }

    @Override
    public void requireWritable(MessageTypes types) {
        format.requireWritable(types);
    }

    @Override
    public void requireStorable(Class<? extends Record> dataClass) {
        format.requireStorable(dataClass);
    }

    @Override
    public MessageFormat mapping(MessageTypes eventClasses) {
        return format.mapping(eventClasses);
    }
}
