package dev.tidings.operations.failed;

import dev.tidings.MessageProperties;
import dev.tidings.internal.text.Escapes;
import dev.tidings.operations.text.JsonSyntax;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A body as the text of an editor, and back. Nothing parses and prints it, so bytes that nobody edited stay identical:
 * numbers, escapes, the order of keys, white space, line ends and a byte order mark.
 */
public final class EditableBody {

    private static final String MARK = "\uFEFF";
    private static final String BY_FILE = " Download it, and replay the corrected file with dlq replay --body.";

    private final MessageProperties properties;
    private final Charset charset;
    private final String stored;

    private EditableBody(MessageProperties properties, Charset charset, String stored) {
        this.properties = properties;
        this.charset = charset;
        this.stored = stored;
    }

    /** @throws IllegalArgumentException if a text field cannot hold the body exactly; says why */
    public static EditableBody of(Letter.Content content) {
        if (!content.body().isWhole() || !content.current().isWhole())
            throw new IllegalArgumentException("The body is larger than 64 KiB." + BY_FILE);
        var properties = content.properties();
        try {
            BodyText.body("", properties);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("The body cannot be replaced: " + e.getMessage(), e);
        }
        var charset = BodyText.charsetOf(properties);
        var bytes = content.current().start();
        var text = new String(bytes, charset);
        if (!Arrays.equals(text.getBytes(charset), bytes))
            throw new IllegalArgumentException(
                    "The body is not text in " + charset.name() + ", so an edit would change other bytes." + BY_FILE);
        if (text.indexOf('\0') >= 0)
            throw new IllegalArgumentException(
                    "The body has a NUL character, which a text field cannot hold." + BY_FILE);
        return new EditableBody(properties, charset, text);
    }

    /** Returns why the body cannot be edited as text, or null if it can. */
    public static @Nullable String obstacle(Letter.Content content) {
        try {
            of(content);
            return null;
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }

    /** Returns the text with line feeds, with escapes for hidden characters, and without a byte order mark. */
    public String text() {
        return Escapes.shown(LineEnds.asLineFeeds(unmarked(stored)));
    }

    /**
     * Returns the new body; empty if the text is unchanged.
     *
     * @throws IllegalArgumentException if the service could not read the text; says why
     */
    Optional<byte[]> with(String typed) {
        var text = LineEnds.asLineFeeds(typed);
        if (text.equals(text()) || unmarked(text).equals(text())) return Optional.empty();
        text = Escapes.restored(unmarked(text), unmarked(stored));
        if (text.length() > BodyPreview.LONGEST) throw tooLarge();
        var fault = JsonSyntax.fault(text);
        if (fault != null) throw new IllegalArgumentException("The text is not JSON, " + fault);
        if (!charset.newEncoder().canEncode(text))
            throw new IllegalArgumentException(
                    "The text has a character that " + charset.name() + " cannot hold. Write it as a JSON escape.");
        var restored = new LineEnds(unmarked(stored)).restoredIn(text);
        var body = BodyText.body(stored.startsWith(MARK) ? MARK + restored : restored, properties);
        if (body.length > BodyPreview.LONGEST) throw tooLarge();
        return Optional.of(body);
    }

    private static IllegalArgumentException tooLarge() {
        return new IllegalArgumentException(
                "The text is larger than 64 KiB. Save it in a file, and use dlq replay --body.");
    }

    private static String unmarked(String text) {
        return text.startsWith(MARK) ? text.substring(1) : text;
    }
}
