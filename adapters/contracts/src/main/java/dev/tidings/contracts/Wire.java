package dev.tidings.contracts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.MessageProperties;
import dev.tidings.TidingsException;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.PersonalCipher;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A trial read of sample data, with the upcasters and the record's constructor. */
final class Wire {

    private final MessageType type;
    private final MessageTypes types;
    private final MessageFormat format;

    Wire(MessageType type, MessageFormat format) {
        this.type = type;
        this.types = MessageTypes.of(type.dataClass());
        this.format = format;
    }

    /** @throws InvalidMessageException if the current record cannot read it */
    static void read(String sample, Contract contract, MessageType type, MessageFormat format) {
        new Wire(type, format).read(sample, contract.version());
    }

    /** @throws InvalidMessageException if the current record cannot read it as data of this version */
    Object read(String sample, String version) {
        var dataschema = type.dataschema().toString();
        var older = dataschema.substring(0, dataschema.lastIndexOf(':') + 1) + version;
        var body = """
            {"specversion":"1.0","id":"sample","source":"urn:tidings:sample","type":"%s","time":"2026-01-02T03:04:05Z",\
            "dataschema":"%s","data":%s}""".formatted(type.name(), older, sample);
        var message = new IncomingMessage("sample", "", "", MessageProperties.none(), body.getBytes(UTF_8));
        return format.decode(message, types).data();
    }

    /**
     * Reads a sample and writes it with the real mapper. Personal data is erased then.
     *
     * @return null if the mapper refuses to write it
     */
    @Nullable
    String rewritten(String sample) {
        try {
            return format.encrypting(new Erasing()).encodeData((Record) read(sample, type.version()));
        } catch (IllegalArgumentException | TidingsException e) {
            return null; // the sample has invented values
        }
    }

    /** A cipher that has lost its keys. */
    private static final class Erasing implements PersonalCipher {

        @Override
        public String encrypt(String person, String member, String value) {
            return Example.ERASED;
        }

        @Override
        public @Nullable String decrypt(Set<String> neighbours, String member, String encrypted) {
            return null;
        }
    }
}
