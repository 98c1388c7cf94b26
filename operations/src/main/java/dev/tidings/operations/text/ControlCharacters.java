package dev.tidings.operations.text;

/** Characters in text from outside that would steer a terminal, or hide other text. */
public final class ControlCharacters {

    private ControlCharacters() {}

    /** Replaces each of them with a question mark, line ends too. */
    public static String replaced(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}]", "?");
    }
}
