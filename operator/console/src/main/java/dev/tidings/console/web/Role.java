package dev.tidings.console.web;

import java.util.Locale;

/** The rights of a user. Each role includes the ones before it. */
public enum Role {
    /** Sees counts, lists and findings. */
    VIEWER,
    /** Also sees bodies, headers, stack traces, the state of sagas and the data of events. */
    READER,
    /** Also changes things. */
    OPERATOR;

    public boolean includes(Role other) {
        return compareTo(other) >= 0;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
