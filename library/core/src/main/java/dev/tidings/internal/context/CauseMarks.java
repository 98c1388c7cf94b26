package dev.tidings.internal.context;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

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

    private final @Nullable String queue;

    /** The id of the handled message; null for a list. */
    private final @Nullable String cause;

    /** The latest last. */
    private List<String> marks;

    private CauseMarks(@Nullable String queue, @Nullable String cause, List<String> marks) {
        this.queue = queue;
        this.cause = cause;
        this.marks = marks;
    }

    /** Returns the id of the handled message, also in work after its commit, which has no correlation. */
    public static @Nullable String cause() {
        var current = WorkContext.find(CauseMarks.class);
        return current == null ? null : current.cause;
    }

    /** Returns the queue of the running handler, or null. */
    public static @Nullable String queue() {
        var current = WorkContext.find(CauseMarks.class);
        return current == null ? null : current.queue;
    }

    public static String markOf(String handler) {
        var checksum = new CRC32();
        checksum.update(handler.getBytes(UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    /** Runs work whose messages also get the marks of these causes. */
    public static <R extends @Nullable Object> R around(
            @Nullable String queue, List<? extends Message<?>> causes, Callable<R> work) throws Exception {
        var inner = new CauseMarks(queue, causes.size() == 1 ? causes.getFirst().id() : null, currentMarks());
        for (var cause : causes) on(cause).forEach(inner::append);
        return WorkContext.with(inner, work::call);
    }

    /** Adds a mark until {@link #around} ends, so that callbacks at the commit have it too. */
    public static void add(String mark) {
        requireNonNull(WorkContext.find(CauseMarks.class), "no handler runs").append(mark);
    }

    private void append(String mark) {
        if (!marks.contains(mark))
            marks = Stream.concat(marks.stream().skip(marks.size() < MOST ? 0 : 1), Stream.of(mark))
                    .toList();
    }

    private static List<String> currentMarks() {
        var current = WorkContext.find(CauseMarks.class);
        return current == null ? List.of() : current.marks;
    }

    public static List<String> on(Message<?> message) {
        var text = message.extensions().get(EXTENSION);
        return text == null
                ? List.of()
                : Stream.of(text.split(" ", -1)).filter(MARK.asMatchPredicate()).toList();
    }

    /** Returns the options with the current marks, if they have room for another extension. */
    public static PublishOptions onto(PublishOptions options) {
        var marks = currentMarks();
        if (marks.isEmpty() || options.extensions().size() >= AttributeRules.MOST_EXTENSIONS) return options;
        return options.extension(EXTENSION, String.join(" ", marks));
    }
}
