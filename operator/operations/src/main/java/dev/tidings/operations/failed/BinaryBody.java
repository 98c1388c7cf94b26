package dev.tidings.operations.failed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.MessageProperties;
import dev.tidings.internal.codec.CodedBody;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/** What people can learn of a binary body without its schema. */
public final class BinaryBody {

    private static final int IN_A_LINE = 16;
    private static final Pattern TEXT = Pattern.compile("[\\p{L}\\p{N}\\p{Punct} ]{3,}");

    private BinaryBody() {}

    /** Returns a dump of the first bytes. The body of a codec also gets the id of its schema, and the texts in it. */
    public static String preview(byte[] body, MessageProperties properties) {
        int end = Math.min(body.length, BodyPreview.DUMPED);
        if (!CodedBody.isIn(properties)) return dump(body, end);
        var texts = TEXT.matcher(new String(body, 0, end, UTF_8))
                .results()
                .map(each -> '"' + each.group() + '"')
                .toList();
        return schemaOf(body, properties) + (texts.isEmpty() ? "" : "Texts: " + String.join(", ", texts) + "\n") + "\n"
                + dump(body, end);
    }

    /** The serializers of registries usually begin a body with a zero and the id. Protobuf itself never begins so. */
    private static String schemaOf(byte[] body, MessageProperties properties) {
        for (var header : CodedBody.headersOf(properties).entrySet())
            if (header.getKey().matches("apicurio\\.value\\.(global|content)Id")
                    && header.getValue().length == Long.BYTES)
                return "Schema id: " + ByteBuffer.wrap(header.getValue()).getLong() + ", from " + header.getKey()
                        + "\n";
        if (body.length < 1 + Integer.BYTES || body[0] != 0)
            return "The body names no schema. Its id may be in a header.\n";
        return "Schema id: " + ByteBuffer.wrap(body).getInt(1) + ", if the body has Confluent's framing\n";
    }

    private static String dump(byte[] body, int end) {
        var dump = new StringBuilder();
        for (int from = 0; from < end; from += IN_A_LINE) {
            int to = Math.min(end, from + IN_A_LINE);
            dump.append(String.format(
                    Locale.ROOT, "%04x  %-49s", from, HexFormat.ofDelimiter(" ").formatHex(body, from, to)));
            for (int i = from; i < to; i++) dump.append(body[i] >= ' ' && body[i] <= '~' ? (char) body[i] : '.');
            dump.append('\n');
        }
        return dump.toString();
    }
}
