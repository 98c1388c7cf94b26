package dev.tidings.internal.bridge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventType;
import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.internal.codec.CodedBody;
import dev.tidings.internal.run.RunMark;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.UnknownTypeException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import org.jspecify.annotations.Nullable;

/**
 * A target of {@code scripts/fuzz}. The input is lines of {@code name=value} for the arguments and headers of a foreign
 * message, an empty line, and the body. It is refused in one printable line, or its queue reads the identity that was stored.
 */
public final class AcceptedMessageFuzzer {

    private static final MessageFormat FORMAT = CloudEventsJson.format();
    private static final MessageTypes TYPES = MessageTypes.of(Paid.class);
    private static final ForeignFormat FOREIGN = new ForeignFormat(URI.create("urn:own"), FORMAT, Limits.DEFAULT);

    @EventType("invoice.paid")
    record Paid(long cents, @Nullable BigInteger number) {}

    private AcceptedMessageFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        IncomingMessage stored;
        try {
            stored = FOREIGN.encode("queue", receivedIn(input), type -> type.endsWith(".coded"));
        } catch (IllegalArgumentException e) {
            assertThat(e.getMessage()).startsWith("Cannot accept").doesNotContain("\n", "\r", "\0", "\033");
            return;
        }
        var properties = stored.properties();
        assertThat(CodedBody.headersOf(properties)).isNotEmpty();
        Message<?> read;
        try {
            read = FORMAT.decode(stored, TYPES);
        } catch (UnknownTypeException e) {
            read = e.envelope();
        } catch (InvalidMessageException e) {
            assertThat(e.reason()).as(e.getMessage()).isNotEqualTo(Reason.INVALID_ENVELOPE);
            return;
        }
        assertThat(read.id()).isEqualTo(properties.messageId());
        assertThat(read.source()).hasToString(properties.appId());
        assertThat(read.type()).isEqualTo(properties.type());
        var mark = RunMark.on(read);
        if (mark != null) assertThat(RunMark.read(mark.toString())).isEqualTo(mark);
    }

    private static Received receivedIn(byte[] input) {
        var parts = new String(input, ISO_8859_1).split("\n\n", 2);
        var values = new HashMap<String, String>();
        new String(parts.length == 2 ? parts[0].getBytes(ISO_8859_1) : new byte[0], UTF_8)
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(pair -> values.put(pair[0], pair[pair.length - 1]));
        return new Received(
                values.remove("source"),
                values.remove("id"),
                values.remove("type"),
                values.remove("subject"),
                Instant.parse("2026-01-31T12:00:00Z"),
                values,
                parts[parts.length - 1].getBytes(ISO_8859_1));
    }
}
