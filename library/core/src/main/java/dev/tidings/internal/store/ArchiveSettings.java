package dev.tidings.internal.store;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.time.Duration;
import java.util.List;

/**
 * @param withoutBodies the names of the types of which only the ids are kept
 * @param mostBytes the limit of its disk space
 */
public record ArchiveSettings(Duration retention, List<String> withoutBodies, long mostBytes) {

    public static final ArchiveSettings DEFAULT = new ArchiveSettings(Duration.ofDays(7), List.of(), 2L << 30);

    public ArchiveSettings {
        if (retention.toDays() < 1 || retention.toDays() > 365)
            throw new ConfigurationException("The archive's retention is " + retention + "; it must be 1 to 365 days.");
        withoutBodies = List.copyOf(withoutBodies);
    }

    /** Returns settings without a limit of the size, because a person has chosen the time. */
    public ArchiveSettings keeping(Duration time) {
        return new ArchiveSettings(time, withoutBodies, Long.MAX_VALUE);
    }

    public ArchiveSettings withoutBodiesOf(List<String> types) {
        return new ArchiveSettings(retention, types, mostBytes);
    }

    /** A misspelt name would keep the bodies that it should exclude. */
    public void requireKnown(MessageTypes types) {
        for (var name : withoutBodies)
            if (types.named(name) == null)
                throw new ConfigurationException("The archive should keep no bodies of '" + LogText.of(name)
                        + "', but this service has no such type. Use one of "
                        + types.all().stream().map(MessageType::name).sorted().toList() + ".");
    }
}
