package dev.tidings.operations.job;

import java.util.Locale;

/** The change that a job makes to each of its dead letters. */
public enum Verb {
    REPLAY,
    DISCARD;

    /** @throws IllegalArgumentException if the word is neither {@code replay} nor {@code discard} */
    public static Verb of(String word) {
        for (var verb : values()) if (verb.word().equals(word)) return verb;
        throw new IllegalArgumentException("The verb must be replay or discard.");
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the verb of the command line, which the audit trail uses too. */
    public String command() {
        return "dlq " + word();
    }
}
