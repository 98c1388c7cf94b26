package dev.tidings.console.web;

import java.util.Locale;

/** The colour of a badge, a figure or a notice. A word or an icon always says the same. */
public enum Tone {
    NEUTRAL,
    OK,
    INFO,
    WARNING,
    ERROR;

    /** Returns the class that sets the CSS variables {@code --tone}, {@code --tone-soft} and {@code --tone-line}. */
    public String css() {
        return "tone-" + word();
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
