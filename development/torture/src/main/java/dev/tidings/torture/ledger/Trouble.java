package dev.tidings.torture.ledger;

/** A problem that a transfer causes on purpose. */
public enum Trouble {
    NONE,
    /** Asks for more money than there is. It must be refused without an effect. */
    TOO_MUCH,
    /** The first attempt to book it fails. */
    STUMBLES,
    /** Booking fails until an operator repairs the cause and replays the message. */
    POISON,
    /** Booking always fails, and an operator discards the message. */
    HOPELESS,
    /** Kills the process that books it. */
    KILLS,
    /** Schedules a reminder for one second later. */
    REMINDED;

    /** Returns whether the transfer ends as a discarded dead letter. */
    public boolean isGivenUp() {
        return this == HOPELESS || this == KILLS;
    }
}
