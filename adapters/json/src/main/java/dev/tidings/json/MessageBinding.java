package dev.tidings.json;

import static java.util.Objects.requireNonNull;

import dev.tidings.spi.MessageType;
import dev.tidings.spi.PersonalCipher;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.databind.util.TokenBuffer;

/**
 * The binding of the data in messages: records and event classes. Thread-safe.
 *
 * @param classes null if the application has no event class
 * @param nulls null if undeclared nulls are refused
 */
record MessageBinding(
        DataBinding records,
        ReadBack readBack,
        @Nullable ClassBinding classes,
        @Nullable NullLog nulls) {

    MessageBinding encrypting(PersonalCipher cipher) {
        return new MessageBinding(records.encrypting(cipher), readBack, classes, nulls);
    }

    /** Checks a record that was written. */
    void written(String type, Record data) {
        readBack.requireMessage(type, data, records.encrypts());
        if (nulls != null) nulls.search(type, data);
    }

    /** Reads the value at the parser's current token, and leaves the parser at the value's last token. */
    Object read(JsonParser parser, MessageType type, String place) {
        if (type.codec() != null) throw CodedMessages.isJson(type);
        if (type.isEventClass()) return mapped().read(parser, type.javaClass(), place);
        var data = records.read(parser, type.dataClass(), place);
        if (nulls != null) nulls.search(type.name(), data);
        return data;
    }

    Object read(TokenBuffer tokens, MessageType type, String place) {
        try (var parser = tokens.asParserOnFirstToken(ObjectReadContext.empty())) {
            return read(parser, type, place);
        }
    }

    void requireReadable(MessageType type) {
        if (type.codec() != null) return;
        if (type.isEventClass()) mapped().requireReadable(type.javaClass());
        else records.requireReadable(type.dataClass());
    }

    private ClassBinding mapped() {
        return requireNonNull(classes, "the format needs mapping(…) for an EventClass");
    }
}
