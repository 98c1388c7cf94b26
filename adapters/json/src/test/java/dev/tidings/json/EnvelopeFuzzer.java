package dev.tidings.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.UnknownTypeException;
import java.util.HashMap;
import java.util.regex.Pattern;

/**
 * A target of {@code scripts/fuzz}. The input is lines of {@code name=value} for the properties, an empty line, and the
 * body. A message is refused in one printable line without its values, or it can be written and reads back equal.
 */
public final class EnvelopeFuzzer {

    private static final MessageFormat FORMAT = CloudEventsJson.format();
    private static final String SECRET = "canary-4711";

    /** A value, not a name: a refusal may quote names. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\"~\"(?=[,}\\]])");

    private EnvelopeFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        var text = new String(input, ISO_8859_1);
        var parts = text.split("\n\n", 2);
        var properties = properties(parts.length == 2 ? parts[0] : "");
        var body = PLACEHOLDER.matcher(parts[parts.length - 1]).replaceAll('"' + SECRET + '"');
        Message<?> read;
        try {
            read = decode(properties, body.getBytes(ISO_8859_1));
        } catch (InvalidMessageException e) {
            assertThat(e.getMessage()).hasSizeLessThan(1000).doesNotContain("\n", "\r", "\0", "\033");
            // A refusal may quote names and attributes, and the fuzzer may put the secret there.
            if (e.reason() != Reason.INVALID_ENVELOPE && !text.contains(SECRET))
                assertThat(e.getMessage()).doesNotContain(SECRET);
            return;
        } catch (UnknownTypeException e) {
            assertThat(e.getMessage()).doesNotContain("\n", "\r", "\0", "\033");
            return;
        }
        var written = FORMAT.encode(read);
        assertThat(decode(MessageProperties.none().contentType(written.contentType()), written.body()))
                .isEqualTo(read);
    }

    private static Message<?> decode(MessageProperties properties, byte[] body) {
        return FORMAT.decode(new IncomingMessage("queue", "user.events", "key", properties, body), Wire.TYPES);
    }

    private static MessageProperties properties(String lines) {
        var headers = new HashMap<String, Object>();
        new String(lines.getBytes(ISO_8859_1), UTF_8)
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(pair -> headers.put(pair[0], pair[pair.length - 1]));
        var given = MessageProperties.none().headers(headers);
        return new MessageProperties(
                given.text("content-type"),
                given.text("content-encoding"),
                given.text("message-id"),
                given.text("correlation-id"),
                null,
                null,
                given.text("app-id"),
                null,
                headers);
    }
}
