package dev.tidings.cli.text;

import dev.tidings.internal.text.Escapes;
import dev.tidings.operations.text.ControlCharacters;
import org.jspecify.annotations.Nullable;

/** Text from outside, made safe for a terminal. */
public final class Printable {

    private Printable() {}

    /** Replaces control characters, including line ends. */
    public static String of(String text) {
        return ControlCharacters.replaced(text);
    }

    public static String orDash(@Nullable String text) {
        return text == null ? "-" : of(text);
    }

    /** Replaces control characters except line ends and tabs. */
    public static String lines(String text) {
        return Escapes.shown(text.replaceAll("[\\p{Cc}&&[^\\n\\t]]", "?"));
    }
}
