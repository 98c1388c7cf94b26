package dev.tidings.json.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Turns the bytes of a body or of a file into text. */
public final class JsonBytes {

    private static final Pattern CHARSET = Pattern.compile("(?i); *charset=([^;]*)");

    private JsonBytes() {}

    /** @throws IllegalArgumentException with the declared name as its message, if Java does not know that charset */
    public static Charset charsetOf(@Nullable String contentType) {
        if (contentType == null || contentType.endsWith("; charset=UTF-8")) return UTF_8;
        var declared = CHARSET.matcher(contentType);
        var charset = declared.find()
                ? Charset.forName(declared.group(1).replace("\"", "").strip())
                : UTF_8;
        return charset.equals(US_ASCII) ? UTF_8 : charset;
    }

    /**
     * Returns a file's text without a byte order mark. Jackson detects UTF-16 and UTF-32, and reads them through a reader.
     *
     * @throws IllegalArgumentException whose message continues a sentence that begins with the file's name
     */
    public static String textOf(byte[] file) {
        try (var parser = JsonMapper.shared().createParser(file)) {
            if (parser.streamReadInputSource() instanceof Reader reader) return reader.readAllAsString();
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(file)).toString().replaceFirst("^\uFEFF", "");
        } catch (IOException | JacksonException e) {
            throw new IllegalArgumentException("has an unknown encoding. Save it as UTF-8.", e);
        }
    }
}
