package dev.tidings.internal.text;

import java.util.HexFormat;

/** Makes characters visible that hide themselves, or that change the direction of the text around them. */
public final class Escapes {
    private static final int NON_JOINER = 0x200c;
    private static final int JOINER = 0x200d;

    private Escapes() {}

    /** Writes each such character as a JSON escape, so JSON keeps its value. Tabs and line ends stay. */
    public static String shown(String text) {
        if (text.codePoints().noneMatch(Escapes::isHidden)) return text;
        var shown = new StringBuilder();
        text.codePoints().forEach(each -> {
            if (isHidden(each)) shown.append(escape(each));
            else shown.appendCodePoint(each);
        });
        return shown.toString();
    }

    /**
     * Takes back the escapes that {@link #shown} has added to a text, after a person has edited it. An escape stays if
     * the original had it too.
     */
    public static String restored(String edited, String original) {
        var restored = edited;
        for (int hidden :
                original.codePoints().filter(Escapes::isHidden).distinct().toArray())
            // JSON allows the characters below the space only as escapes.
            if (hidden > ' ' && !original.contains(escape(hidden)))
                restored = restored.replace(escape(hidden), Character.toString(hidden));
        return restored;
    }

    private static boolean isHidden(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL -> character != '\t' && character != '\n' && character != '\r';
            // Emoji, Persian and Indic scripts need the joiners.
            case Character.FORMAT -> character != JOINER && character != NON_JOINER;
            case Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }

    private static String escape(int character) {
        var escape = new StringBuilder();
        for (char unit : Character.toChars(character))
            escape.append("\\u").append(HexFormat.of().toHexDigits(unit));
        return escape.toString();
    }
}
