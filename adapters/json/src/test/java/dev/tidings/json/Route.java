package dev.tidings.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.Upcaster;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.net.URI;
import java.util.List;

/** The ways from a writer to a reader. Records that take them declare the type {@value #TYPE}. */
public enum Route {
    MESSAGE {
        @Override
        public byte[] write(MessageFormat format, Record data) {
            return format.encode(Message.builder("1", URI.create("/samples"), TYPE, data)
                            .build())
                    .body();
        }

        @Override
        public Object read(MessageFormat format, byte[] written, Class<? extends Record> type) {
            var incoming = new IncomingMessage("q", "e", "k", MessageProperties.none(), written);
            return format.decode(incoming, MessageTypes.of(type)).data();
        }
    },
    STORED {
        @Override
        public Object read(MessageFormat format, byte[] written, Class<? extends Record> type) {
            return format.decodeData(new String(written, UTF_8), type);
        }
    },
    /** Stored, and read after the application has got an upcaster. The format must have {@link #UPCASTERS}. */
    UPCAST {
        @Override
        public Object read(MessageFormat format, byte[] written, Class<? extends Record> type) {
            var declared = MessageTypes.of(type).typeOf(type);
            return format.decodeData(new String(written, UTF_8), declared, "urn:tidings:schema:" + TYPE + ":1.0.0");
        }
    };

    public static final String TYPE = "sample.made";
    public static final List<Upcaster> UPCASTERS = List.of(new Upcaster(TYPE, "1.1.0", data -> {}));

    /** A database keeps text as UTF-8. */
    public byte[] write(MessageFormat format, Record data) {
        return format.encodeData(data).getBytes(UTF_8);
    }

    public abstract Object read(MessageFormat format, byte[] written, Class<? extends Record> type);

    public Object carry(MessageFormat format, Record data) {
        return read(format, write(format, data), data.getClass());
    }
}
