package dev.tidings.internal.store;

/** The state of a message, as far as the inbox remembers. */
public enum DeduplicationResult {
    /** The message has not taken effect. Another instance may be handling it. */
    UNSEEN,
    /** The message has taken effect. */
    SEEN,
    /** The message came before, and waits for its next attempt or for a person. */
    WAITING,
    /** The message is older than the inbox remembers. */
    FORGOTTEN,
    /** The message is new, but an earlier one of its subject waits for its next attempt or for a person. */
    BLOCKED,

    /** The message is new, but its predecessor has not taken effect. */
    EARLY
}
