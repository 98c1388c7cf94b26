package dev.tidings.internal.context;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.AttributeRules;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The marks by which a handler recognises the messages that it has caused. Each handler passes them on, from its message
 * to those that its thread publishes. Unlike a {@link Propagation}, they do not limit batches. Thread-safe.
 */
public final class CauseMarks {
    private static final String EXTENSION = "tidingsvia";
    private static final int MOST = 32;
    private static final Pattern MARK = Pattern.compile("[0-9a-f]{8}");

    /** The latest last; null for none. */
    private static final ThreadLocal<@Nullable List<String>> CURRENT = new ThreadLocal<>();

    /** The id of the message that the thread handles; null for none, and for a list. */
    private static final ThreadLocal<@Nullable String> CAUSE = new ThreadLocal<>();

    private CauseMarks() {}

    /** Returns the id of the handled message, also in work after its commit, which has no correlation. */
    public static @Nullable String cause() {
        return CAUSE.get();
    }

    public static String markOf(String handler) {
        var checksum = new CRC32();
        checksum.update(handler.getBytes(UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    /** Runs work whose messages also get the marks of these causes. */
    public static <R extends @Nullable Object> R around(List<? extends Message<?>> causes, Callable<R> work)
            throws Exception {
        var outer = CURRENT.get();
        var outerCause = CAUSE.get();
        try {
            CAUSE.set(causes.size() == 1 ? causes.getFirst().id() : null);
            for (var cause : causes) on(cause).forEach(CauseMarks::add);
            return work.call();
        } finally {
            CURRENT.set(outer);
            CAUSE.set(outerCause);
        }
    }

    /** Adds a mark until {@link #around} ends, so that callbacks at the commit have it too. */
    public static void add(String mark) {
        var before = CURRENT.get();
        if (before == null) CURRENT.set(List.of(mark));
        else if (!before.contains(mark))
            CURRENT.set(Stream.concat(before.stream().skip(before.size() < MOST ? 0 : 1), Stream.of(mark))
                    .toList());
    }

    public static List<String> on(Message<?> message) {
        var text = message.extensions().get(EXTENSION);
        return text == null
                ? List.of()
                : Stream.of(text.split(" ", -1)).filter(MARK.asMatchPredicate()).toList();
    }

    /** Returns the options with the current marks, if they have room for another extension. */
    public static PublishOptions onto(PublishOptions options) {
        var marks = CURRENT.get();
        if (marks == null || options.extensions().size() >= AttributeRules.MOST_EXTENSIONS) return options;
        return options.extension(EXTENSION, String.join(" ", marks));
    }
}
