package dev.tidings.spi;

import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.Upcaster;
import java.sql.Connection;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** A format that writes messages to bytes and reads them back. Thread-safe. */
public interface MessageFormat {

    /**
     * Writes a message with its attributes and data.
     *
     * @throws IllegalArgumentException if {@link #decode} would refuse the result, or would return other data
     * @throws ConfigurationException if the class of the data cannot be written
     */
    Encoded encode(Message<?> message);

    /**
     * Writes the body of a message in {@linkplain dev.tidings.BinaryMode binary mode}: its data alone. Tidings adds the
     * attributes as headers, and {@link #decode} must read them there. Otherwise as {@link #encode}.
     *
     * <p>For a type with a {@linkplain MessageType#codec() codec}, Tidings replaces the body with that of the codec.
     * {@link #decode} then reads only the attributes, and returns {@link UnknownTypeException.Unread} as the data.
     *
     * @throws ConfigurationException if this format does not support binary mode
     */
    default Encoded encodeBinary(Message<?> message) {
        throw new ConfigurationException(
                getClass().getName() + " does not support binary mode. Remove @BinaryMode from "
                        + message.data().getClass().getName() + ", or use another format.");
    }

    /**
     * Writes the body of a message in the {@linkplain dev.tidings.ShortForm short form}. Tidings adds the attributes as
     * headers, and {@link #decode} must read them there. Otherwise as {@link #encode}.
     *
     * @throws ConfigurationException if this format has no short form
     */
    default Encoded encodeShortForm(Message<?> message) {
        throw new ConfigurationException(getClass().getName() + " has no short form. Remove @ShortForm from "
                + message.data().getClass().getName() + ", or use another format.");
    }

    /**
     * Returns the texts and whole numbers in a body, by their {@linkplain dev.tidings.Place#field paths}. A path without
     * such a value is absent. An empty body has no fields.
     *
     * @throws InvalidMessageException if the body cannot be read
     * @throws ConfigurationException if this format does not support bare messages
     */
    default Map<String, String> fields(IncomingMessage incoming, Set<String> paths) {
        throw new ConfigurationException(getClass().getName() + " does not read bare messages. Remove typeFrom(…) from"
                + " the subscription " + incoming.queue() + ", or use another format.");
    }

    /**
     * Reads a message of one of these types. Checks the depth; the caller has checked the size.
     *
     * @throws InvalidMessageException if the message cannot be read
     * @throws UnknownTypeException if the type is none of these; only the attributes are read then
     */
    Message<?> decode(IncomingMessage incoming, MessageTypes types);

    /**
     * Returns the data of a message as it was written: no upcaster runs, and personal data stays encrypted. The caller has
     * {@linkplain #decode decoded} the attributes. An empty body is a message without data.
     *
     * @throws InvalidMessageException if the data is malformed
     * @throws ConfigurationException if this format does not support handlers for patterns
     */
    default String rawData(IncomingMessage incoming) {
        throw new ConfigurationException(getClass().getName() + " does not return undecoded data. Remove onPattern(…)"
                + " from the subscription " + incoming.queue() + ", or use another format.");
    }

    /**
     * Writes data without attributes, for a database.
     *
     * @throws IllegalArgumentException if {@link #decodeData} would refuse the result, or would return other data
     * @throws ConfigurationException if the class of the data cannot be written
     */
    String encodeData(Record data);

    /**
     * Reads data that {@link #encodeData} has written, perhaps for an earlier version of the class.
     *
     * @throws InvalidMessageException if the data do not fit the class
     */
    <T extends Record> T decodeData(String text, Class<T> dataClass);

    /**
     * Reads data that {@link #encodeData} has written for a type, and applies its upcasters.
     *
     * @param dataschema the URI of the contract when the data were written; ends in the version
     * @throws InvalidMessageException if the data do not fit the type
     */
    default Record decodeData(String text, MessageType type, String dataschema) {
        return decodeData(text, type.dataClass());
    }

    /**
     * Checks that types can be read, before the first message comes. Optional.
     *
     * @throws ConfigurationException if no message can ever be read into one of the classes
     */
    default void requireReadable(MessageTypes types) {}

    /**
     * Checks that types can be written, before the first message is. Optional.
     *
     * @throws ConfigurationException if one of the classes would be written in a form that no program can read
     */
    default void requireWritable(MessageTypes types) {}

    /**
     * Checks a class for {@link #encodeData} and {@link #decodeData}, such as the state of a saga. Optional.
     *
     * @throws ConfigurationException if its values can never be read back
     */
    default void requireStorable(Class<? extends Record> dataClass) {}

    /**
     * Returns this format with upcasters, which change the data of older messages before it reads them.
     *
     * @throws ConfigurationException if this format does not support upcasters
     */
    default MessageFormat upcasting(Collection<Upcaster> upcasters) {
        if (upcasters.isEmpty()) return this;
        throw new ConfigurationException(
                getClass().getName() + " does not support upcasters. Remove them, or use another format.");
    }

    /**
     * Returns this format for an application with {@link dev.tidings.EventClass} declarations. The data of their
     * messages is an object of {@link MessageType#javaClass()}.
     *
     * @throws ConfigurationException if this format supports only records
     */
    default MessageFormat mapping(MessageTypes eventClasses) {
        throw new ConfigurationException(getClass().getName()
                + " does not support an EventClass. Use records with @EventType, or another format.");
    }

    /**
     * Returns this format with a cipher for {@link dev.tidings.Personal} components. Without one, it refuses to write
     * them, and reads encrypted ones as erased.
     *
     * @throws ConfigurationException if this format does not support encryption
     */
    default MessageFormat encrypting(PersonalCipher cipher) {
        throw new ConfigurationException(getClass().getName()
                + " cannot encrypt. Remove @Personal from the components of your records, or use another format.");
    }

    /**
     * Returns this format for one call in a transaction, where Tidings looks up the keys of personal data. Optional.
     *
     * @param transaction gives the transaction's connection
     */
    default MessageFormat in(Supplier<Connection> transaction) {
        return this;
    }

    /**
     * An encoded message.
     *
     * @param body not a copy: do not change it
     */
    @SuppressWarnings("ArrayRecordComponent") // a body goes from the encoder to the socket untouched
    record Encoded(String contentType, byte[] body) {}
}
