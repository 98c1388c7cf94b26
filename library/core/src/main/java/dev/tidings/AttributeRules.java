package dev.tidings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the attributes of a message. Tidings checks them when it publishes and when it reads, so every
 * published message can be read.
 */
public final class AttributeRules {

    /**
     * The CloudEvents attributes that {@link Message} has as components. An extension cannot have one of these names.
     */
    public static final Set<String> RESERVED = Set.of(
            "specversion",
            "id",
            "source",
            "type",
            "time",
            "subject",
            "dataschema",
            "datacontenttype",
            "correlationid",
            "causationid",
            "data",
            "data_base64");

    /** The largest number of extensions of one message, not counting the two of the trace context. */
    public static final int MOST_EXTENSIONS = 32;

    /** Short enough for a database index. */
    private static final int LONGEST_SUBJECT = 255;

    /** In bytes. Source and id together are a key of tables. */
    private static final int LONGEST_SOURCE = 1024;

    private static final int MOST_BYTES_OF_A_CHAR = 3;

    private static final int LONGEST_EXTENSION = 1024;
    private static final int LONGEST_EXTENSION_NAME = 20;

    /** A year has four digits in RFC 3339. */
    private static final Instant FIRST = Instant.parse("0000-01-01T00:00:00Z");

    private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999999999Z");

    private AttributeRules() {}

    /** Returns whether a subject is valid: 1 to 255 characters without control characters or unpaired surrogates. */
    public static boolean isSubject(String subject) {
        return !subject.isEmpty() && subject.length() <= LONGEST_SUBJECT && isText(subject);
    }

    /** Returns whether a source is valid: at most 1,024 bytes of UTF-8. */
    public static boolean isSource(URI source) {
        var text = source.toString();
        return text.length() <= LONGEST_SOURCE / MOST_BYTES_OF_A_CHAR || text.getBytes(UTF_8).length <= LONGEST_SOURCE;
    }

    /** Returns whether a time is valid: within the years 0 to 9999. */
    public static boolean isTime(Instant time) {
        return !time.isBefore(FIRST) && !time.isAfter(LAST);
    }

    /**
     * Returns whether an extension can have this name: 1 to 20 lower-case letters or digits, and not {@link #RESERVED}.
     */
    public static boolean isExtensionName(String name) {
        if (name.isEmpty() || name.length() > LONGEST_EXTENSION_NAME) return false;
        for (int i = 0; i < name.length(); i++) if (!isLowerCaseOrDigit(name.charAt(i))) return false;
        return !RESERVED.contains(name);
    }

    /**
     * Returns whether an extension can have this value: at most 1,024 characters, without control characters or
     * unpaired surrogates.
     */
    public static boolean isExtensionValue(String value) {
        return value.length() <= LONGEST_EXTENSION && isText(value);
    }

    /** Returns whether an extension belongs to the trace context. */
    public static boolean isTrace(String name) {
        return name.equals(Correlation.TRACEPARENT) || name.equals(Correlation.TRACESTATE);
    }

    /**
     * @throws IllegalArgumentException if a rule is broken; the text names the type and the attribute, never the value
     */
    static void require(
            String type,
            String id,
            URI source,
            Instant time,
            @Nullable String subject,
            String correlationId,
            @Nullable String causationId,
            Map<String, String> extensions) {
        require(Correlation.isValidId(id), type, "the id must be 1 to 255 visible ASCII characters");
        require(isSource(source), type, "the source must be at most 1,024 bytes long");
        require(isTime(time), type, "the time must be within the years 0 to 9999");
        require(
                subject == null || isSubject(subject),
                type,
                "the subject must be 1 to 255 characters without control characters or unpaired surrogates;"
                        + " null means no subject");
        require(
                id.equals(correlationId) || Correlation.isValidId(correlationId),
                type,
                "the correlation id must be 1 to 255 visible ASCII characters");
        require(
                causationId == null || Correlation.isValidId(causationId),
                type,
                "the causation id must be 1 to 255 visible ASCII characters");
        if (!extensions.isEmpty()) requireExtensions(type, extensions);
    }

    private static void requireExtensions(String type, Map<String, String> extensions) {
        int carried = 0;
        for (var extension : extensions.entrySet()) {
            var name = extension.getKey();
            require(
                    isExtensionName(name),
                    type,
                    "an extension's name must be 1 to 20 lower-case letters or digits, and not reserved");
            if (!isExtensionValue(extension.getValue()))
                throw new IllegalArgumentException(type + ": the extension " + name
                        + " must be up to 1024 characters without control characters or unpaired surrogates");
            if (!isTrace(name)) carried++;
        }
        require(carried <= MOST_EXTENSIONS, type, "a message can have at most " + MOST_EXTENSIONS + " extensions");
    }

    private static void require(boolean holds, String type, String rule) {
        if (!holds) throw new IllegalArgumentException(type + ": " + rule);
    }

    private static boolean isLowerCaseOrDigit(char c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
    }

    /** An unpaired surrogate has no form in UTF-8: the reader would get another text. */
    private static boolean isText(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= ' ' && c <= '~') continue; // almost every text is ASCII
            if (Character.isISOControl(c)) return false;
            if (!Character.isSurrogate(c)) continue;
            if (i + 1 == text.length() || !Character.isSurrogatePair(c, text.charAt(++i))) return false;
        }
        return true;
    }
}
