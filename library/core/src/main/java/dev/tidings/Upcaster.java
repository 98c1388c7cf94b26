package dev.tidings;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A change to the data of older messages, so that the current record can read them. Old messages wait in queues,
 * outboxes, retries and dead letters for longer than a deployment takes.
 *
 * <p>Give it to the format: {@code CloudEventsJson.format().upcasting(List.of(…))}. In Spring, declare it as a bean.
 * Several upcasters for one type run from the oldest version to the latest. Must be thread-safe.
 *
 * @param type the name on the wire, such as {@code user.created}
 * @param version the version of the data after the change. Messages of this version or of a later one stay as they are
 * @param change changes the data in place. The data are as in JSON: texts, numbers, booleans, null, lists, and maps
 *     with texts as keys. If this throws an exception, the message becomes a dead letter
 * @param unversioned what holds for a message without a version, as other programs send it
 */
public record Upcaster(String type, String version, Consumer<Map<String, Object>> change, Unversioned unversioned) {

    /** The age of messages without a version, compared with the version of an upcaster. */
    public enum Unversioned {
        /** A message becomes a dead letter if the change would alter its data, or fails. The default. */
        UNKNOWN,
        /** The change runs. */
        OLDER,
        /** The message stays as it is. */
        CURRENT
    }

    private static final Pattern VERSION = Pattern.compile("\\d{1,9}\\.\\d{1,9}\\.\\d{1,9}");

    public Upcaster {
        requireNonNull(type, "type");
        requireNonNull(change, "change");
        requireNonNull(unversioned, "unversioned");
        if (!VERSION.matcher(version).matches())
            throw new ConfigurationException("Upcaster of " + type + " has the malformed version '" + version
                    + "'. A version is 1.2.0, for example.");
    }

    public Upcaster(String type, String version, Consumer<Map<String, Object>> change) {
        this(type, version, change, Unversioned.UNKNOWN);
    }

    /** Returns an upcaster that takes messages without a version for older or for current ones. */
    public Upcaster unversioned(Unversioned age) {
        return new Upcaster(type, version, change, age);
    }

    /** Returns an upcaster from all earlier versions to this one. */
    public static Upcaster to(String type, String version, Consumer<Map<String, Object>> change) {
        return new Upcaster(type, version, change);
    }
}
