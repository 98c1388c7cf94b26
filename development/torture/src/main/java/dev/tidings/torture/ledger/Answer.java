package dev.tidings.torture.ledger;

/** The driver's knowledge about a transfer. */
public enum Answer {
    /** The transfer was committed. */
    ACKNOWLEDGED,
    /** The transfer was not committed and never will be. */
    REFUSED,
    /** There was no answer, or none that tells the outcome. */
    UNKNOWN
}
