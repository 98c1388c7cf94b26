package dev.tidings.operations.audit;

/** The state of a message for one queue. */
public enum Fate {
    HANDLED("handled", ""),
    PARKED("dead letter", ""),
    DISCARDED("discarded", ""),
    /** It waits in the subscriber's store, on the broker, or for healing. */
    UNDER_WAY("under way", ""),
    MISSING("missing", "the queue has lost it, and waits for a person. See tidings audit"),
    NOT_HEALED("unknown", "the queue does not heal, so nothing shows what has become of it"),
    FORGOTTEN("unknown", "it is older than the inbox remembers"),
    NOT_OWED("from before its binding", "");

    private final String word;
    private final String reason;

    Fate(String word, String reason) {
        this.word = word;
        this.reason = reason;
    }

    String word() {
        return word;
    }

    /** Returns more words on the state; empty if it needs none. */
    String reason() {
        return reason;
    }
}
