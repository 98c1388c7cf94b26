package dev.tidings.internal.store;

/**
 * The place of a stored message among those of its subject. They follow each other by stamp, and then by arrival.
 *
 * @param publisher the source whose later messages wait for this one; empty for all sources
 * @param stamp that of its {@link EventLink}. Without a link it is 0, and the store puts the message last
 */
public record ChainPlace(String publisher, long stamp) {

    /** Behind all stored messages of the subject, and before all later ones. */
    public static final ChainPlace LAST = new ChainPlace("", 0);
}
