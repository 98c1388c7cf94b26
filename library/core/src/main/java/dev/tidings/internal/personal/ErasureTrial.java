package dev.tidings.internal.personal;

import dev.tidings.Personal;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.PersonalCipher;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the first personal value of each record without its key, and warns if the record refuses it. It does not refuse
 * the value: the application works until it erases, and a corrected record reads the stored data. Thread-safe.
 */
final class ErasureTrial {

    private static final Logger log = LoggerFactory.getLogger(Personal.class);

    private final MessageFormat withoutKeys;
    private final Set<Class<?>> tried = ConcurrentHashMap.newKeySet();

    ErasureTrial(MessageFormat withoutKeys) {
        this.withoutKeys = withoutKeys;
    }

    /** @param writer knows the keys already, because the data has just been written */
    void run(Record data, Supplier<MessageFormat> writer) {
        var type = data.getClass();
        if (tried.contains(type)) return;
        try {
            var text = writer.get().encodeData(data);
            if (text.contains(PersonalCipher.MARK) && tried.add(type)) withoutKeys.decodeData(text, type);
        } catch (InvalidMessageException e) {
            log.warn("record will be unreadable after an erasure, type={}: {}", type.getName(), LogText.of(e));
        } catch (RuntimeException e) {
            tried.add(type); // a message that this application can write, but never reads
        }
    }
}
