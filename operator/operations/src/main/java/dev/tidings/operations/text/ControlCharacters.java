package dev.tidings.operations.text;

import dev.tidings.internal.text.Escapes;

/** Characters in text from outside that would steer a terminal, or hide other text. */
public final class ControlCharacters {

    private ControlCharacters() {}

    /** Replaces controls with a question mark, line ends too. Shows the others as escapes. */
    public static String replaced(String text) {
        return Escapes.shown(text.replaceAll("\\p{Cc}", "?"));
    }
}
