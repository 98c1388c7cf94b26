package dev.tidings.contracts;

/** The size of a change, which decides the next version of a contract. */
public enum Change {
    /** The contract is the same. */
    NONE,
    /** Nothing has changed on the wire. */
    PATCH,
    /** Old readers read new messages, and new readers read old ones. */
    MINOR,
    /** Old readers read new messages. New readers need an upcaster for old ones. */
    MINOR_WITH_UPCASTER,
    /** Old readers cannot read new messages. The type gets a new name, beside the old one. */
    MAJOR
}
