package dev.tidings.torture.ledger;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The places where a transfer takes effect. */
public enum Hop {
    /** In the producer's transaction, which publishes {@code transfer.accepted}. */
    ACCEPTED,
    /** In the producers' projection of the event that this transaction appends. */
    PROJECTED,
    /** In the ordered subscription to {@code transfer.accepted}, whose transaction sends {@code receipt.write}. */
    BOOKED,
    /** In a second subscription to the same event, in batches and without order. */
    AUDITED,
    /** In the ordered subscription to {@code receipt.write}. */
    RECEIPTED,
    /** In the subscription to the scheduled reminder. */
    REMINDED,
    /** In the subscription to the producer's note, which has the id of the transfer. */
    NOTED_BEFORE,
    /** In the same subscription, for the consumer's note. Id and time are the same, but the source differs. */
    NOTED_AFTER,
    /** In the producers' own subscription to {@code transfer.accepted}, without order. */
    SCREENED,
    /** In their ordered subscription to the same event. */
    JOURNALED;

    /** Returns the hops of a run in which the producers subscribe to nothing. */
    public static Set<Hop> withoutOwnSubscriptions() {
        return EnumSet.complementOf(EnumSet.of(SCREENED, JOURNALED));
    }

    /** Returns the name in the tables. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Hop of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Returns whether the effects of an account must keep their order at this hop. */
    public boolean isOrdered() {
        return this == ACCEPTED || this == PROJECTED || this == BOOKED || this == RECEIPTED || this == JOURNALED;
    }

    /** Returns how many effects an accepted transfer must have at this hop. */
    public int expected(Trouble trouble) {
        return switch (this) {
            case ACCEPTED, PROJECTED, AUDITED, SCREENED, JOURNALED -> 1;
            case BOOKED, RECEIPTED -> trouble.isGivenUp() ? 0 : 1;
            case REMINDED, NOTED_BEFORE, NOTED_AFTER -> trouble == Trouble.REMINDED ? 1 : 0;
        };
    }
}
