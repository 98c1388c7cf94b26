package dev.tidings.spi;

/**
 * A description of the data that an application accepts. It tells publishers which subscribers a change breaks. Module
 * {@code tidings-contracts} has the implementation. Thread-safe.
 */
@FunctionalInterface
public interface MessageContracts {

    /**
     * Returns the contract of a type in the text form of {@code tidings contracts}.
     *
     * @param format the application's format
     */
    String describe(MessageType type, MessageFormat format);
}
