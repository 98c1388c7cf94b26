package dev.tidings.internal.personal;

import dev.tidings.Message;
import dev.tidings.internal.context.WorkContext;
import dev.tidings.internal.text.DataValues;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.PersonalCipher;
import java.net.URI;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Refuses a message whose reader would take a personal value of another service for an erased one. Thread-safe.
 *
 * @param source that of this service. Its own values lack a key only after an erasure
 * @param expected the types for which the application wants that
 */
public record UnreadValues(URI source, Set<String> expected) {

    private static final class Reading {
        boolean hasErased;
    }

    /** A format calls this when it reads an encrypted value as erased. */
    public static void readAsErased() {
        var reading = WorkContext.find(Reading.class);
        if (reading != null) reading.hasErased = true;
    }

    /** @throws InvalidMessageException if the data has such a value */
    Message<?> refusedIn(Supplier<Message<?>> decode) {
        var reading = new Reading();
        Message<?> message = WorkContext.<Message<?>, RuntimeException>with(reading, decode::get);
        if (message.source().equals(source) || expected.contains(message.type())) return message;
        if (!reading.hasErased && (message.data() instanceof Record || !hasCiphertext(message.data()))) return message;
        var type = LogText.of(message.type());
        throw new InvalidMessageException(
                Reason.INVALID_DATA,
                "it has personal data, and only " + LogText.of(message.source().toString())
                        + " has the key. Remove that member from this service's class, or let the publisher send it without"
                        + " @Personal. To read it as erased, add " + type
                        + " to tidings.personal-data.expect-erased, or to"
                        + " expectErased(…) in plain Java");
    }

    /** The mapper of an event class takes an encrypted value for a text. */
    private static boolean hasCiphertext(Object data) {
        return DataValues.in(data).stream()
                .anyMatch(text -> PersonalCipher.isEncrypted(text) && EncryptedValue.of(text) != null);
    }
}
