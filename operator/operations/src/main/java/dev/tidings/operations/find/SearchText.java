package dev.tidings.operations.find;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.operations.text.StorableText;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The text that a person looks for. Case does not matter, and no character has a special meaning. */
public final class SearchText {

    public static final int LONGEST = 1_000;

    /** An excerpt has so many characters on each side of the text. */
    private static final int CONTEXT = 40;

    private static final Pattern PASTED_SPACE =
            Pattern.compile("^[\\s\\p{Z}\\p{Cf}]++|(?<![\\s\\p{Z}\\p{Cf}])[\\s\\p{Z}\\p{Cf}]++$");
    private static final Pattern JSON_ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|[\"\\\\/nrt])");

    private final String text;
    private final String folded;

    /** @throws IllegalArgumentException if the text is blank, too long, or has a NUL */
    public SearchText(String typed) {
        this.text = PASTED_SPACE.matcher(typed).replaceAll("");
        if (text.isEmpty() || text.length() > LONGEST || text.indexOf('\0') >= 0)
            throw new IllegalArgumentException("A search needs 1 to " + LONGEST + " characters, and no NUL.");
        this.folded = fold(text);
    }

    /** Returns the spellings to look up, because an index knows only one case. */
    String[] spellings() {
        return Stream.of(text, text.toLowerCase(Locale.ROOT), text.toUpperCase(Locale.ROOT))
                .distinct()
                .toArray(String[]::new);
    }

    /** Returns the number of a failed message, from {@code 17} or {@code #17}; null for another text. */
    @Nullable
    Long number() {
        return text.matches("#?\\d{1,18}") ? Long.valueOf(text.replace("#", "")) : null;
    }

    /** Returns the 32 digits of the lowest UUID that begins with the text; null if none does. */
    @Nullable
    String lowestUuid() {
        var digits = text.replace("-", "");
        return digits.matches("\\p{XDigit}{1,32}") ? digits + "0".repeat(32 - digits.length()) : null;
    }

    /**
     * Returns a pattern for LIKE with which the database sorts out most rows. {@link #excerpt} decides about the rest.
     * The pattern keeps only characters that are the same in LIKE, in JSON and in each locale.
     */
    String roughPattern() {
        var start = text.substring(0, Math.min(text.length(), 64));
        return "%" + start.replaceAll("[^A-Za-z0-9 .,:@#=+-]+", "%").toLowerCase(Locale.ROOT) + "%";
    }

    boolean isWhole(String value) {
        return text.equalsIgnoreCase(value);
    }

    /** Returns the text with its surroundings; null if the value has it neither plainly nor with JSON's escapes. */
    @Nullable
    String excerpt(String value) {
        var plain = around(value);
        return plain != null || value.indexOf('\\') < 0 ? plain : around(unescaped(value));
    }

    private @Nullable String around(String value) {
        int at = fold(value).indexOf(folded);
        if (at < 0) return null;
        int from = Math.max(0, at - CONTEXT);
        int to = Math.min(value.length(), at + folded.length() + CONTEXT);
        return (from > 0 ? "…" : "")
                + StorableText.replaced(value.substring(from, to)).replaceAll("\\s+", " ")
                + (to < value.length() ? "…" : "");
    }

    /** Returns the text of a body. A body that is not UTF-8 gives one line for each likely charset. */
    static String decoded(byte[] body) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString().replace("\0", "");
        } catch (CharacterCodingException e) {
            // Without its zero bytes, Latin text in UTF-16 is ISO 8859-1.
            return (new String(body, UTF_8) + "\n" + new String(body, ISO_8859_1)).replace("\0", "");
        }
    }

    private static String unescaped(String json) {
        return JSON_ESCAPE
                .matcher(json)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        switch (escape.group(1).charAt(0)) {
                            case 'u' ->
                                Character.toString(
                                        Integer.parseInt(escape.group(1).substring(1), 16));
                            case 'n' -> "\n";
                            case 'r' -> "\r";
                            case 't' -> "\t";
                            default -> escape.group(1);
                        }));
    }

    /** Keeps each character at its position, which {@link String#toLowerCase} does not. */
    private static String fold(String value) {
        var letters = value.toCharArray();
        for (int i = 0; i < letters.length; i++) letters[i] = Character.toLowerCase(Character.toUpperCase(letters[i]));
        return new String(letters);
    }

    @Override
    public String toString() {
        return text;
    }
}
