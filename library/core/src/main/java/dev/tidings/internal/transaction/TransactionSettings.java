package dev.tidings.internal.transaction;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a handler declares for its transaction.
 *
 * @param isolation the level in SQL; null for the default
 * @param timeout null for that of the subscription
 */
public record TransactionSettings(
        @Nullable String isolation, @Nullable Duration timeout) {

    public static final TransactionSettings DEFAULT = new TransactionSettings(null, null);

    /** A handler with such settings. */
    public interface Declared {
        TransactionSettings transactionSettings();
    }
}
