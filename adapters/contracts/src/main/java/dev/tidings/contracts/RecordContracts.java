package dev.tidings.contracts;

import dev.tidings.spi.MessageContracts;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;

/**
 * Announcements of the messages that the application reads, with contracts from its records: {@code
 * Tidings.builder().announceContracts(new RecordContracts())}. Thread-safe.
 */
public final class RecordContracts implements MessageContracts {

    @Override
    public String describe(MessageType type, MessageFormat format) {
        return Contract.of(type, format).sealed();
    }
}
