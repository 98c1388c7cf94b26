package dev.tidings.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.AttributeRules;
import dev.tidings.Correlation;
import dev.tidings.MessageProperties;
import dev.tidings.internal.text.LogText;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** How a message says that a codec has written its body, and how it carries the codec's headers. */
public final class CodedBody {

    /** Other programs send JSON as {@code application/octet-stream} too, so that type alone would say nothing. */
    public static final String CONTENT_TYPE = "application/octet-stream; by=codec";

    /** Precedes the name of a header whose value is in Base64, because the outbox holds only texts. Kafka gets the bytes. */
    public static final String BINARY_HEADER = "tidings-bytes-";

    /** Tidings or a broker acts on these. */
    private static final Pattern OWN_HEADERS =
            Pattern.compile("CC|BCC|trace(parent|state)|(cloudEvents|ce)[_:].*|tidings-.*|content-(type|encoding)");

    private CodedBody() {}

    public static boolean isIn(MessageProperties properties) {
        return CONTENT_TYPE.equals(properties.contentType());
    }

    /** @throws IllegalArgumentException if {@link #put} cannot have written such a header */
    public static void requireBinaryHeader(String name, String value) {
        var own = name.substring(BINARY_HEADER.length());
        if (!canCarry(own) || !value.matches("([A-Za-z0-9+/]{4})*+([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?"))
            throw new IllegalArgumentException(
                    "the header " + LogText.of(name) + " has a reserved name, or is not Base64");
    }

    static boolean canCarry(String header) {
        return Correlation.isValidId(header) && !OWN_HEADERS.matcher(header).matches();
    }

    /** Adds a header as a text. */
    public static void put(Map<String, Object> headers, String name, byte[] value) {
        var text = new String(value, UTF_8);
        if (AttributeRules.isExtensionValue(text) && Arrays.equals(text.getBytes(UTF_8), value))
            headers.put(name, text);
        else headers.put(BINARY_HEADER + name, Base64.getEncoder().encodeToString(value));
    }

    /** Returns the texts and the binary values among the headers of a message. */
    public static Map<String, byte[]> headersOf(MessageProperties properties) {
        var headers = HashMap.<String, byte[]>newHashMap(properties.headers().size());
        properties.headers().forEach((name, value) -> {
            if (value instanceof byte[] bytes) headers.put(name, bytes.clone());
            else if (value instanceof String text && name.startsWith(BINARY_HEADER))
                headers.put(
                        name.substring(BINARY_HEADER.length()),
                        Base64.getDecoder().decode(text));
            else if (value instanceof String text) headers.put(name, text.getBytes(UTF_8));
        });
        return headers;
    }
}
