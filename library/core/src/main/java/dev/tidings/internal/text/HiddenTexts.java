package dev.tidings.internal.text;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the values of messages out of the texts of failures. Each log line, span and reason passes {@link #without}. The
 * exception itself stays unchanged, because its type decides what follows. Thread-safe.
 */
public final class HiddenTexts {

    private static final String PERSONAL = "(personal)";
    private static final String VALUE = "*";
    private static final int DEEPEST_CAUSE = 20;

    /** Shorter texts identify nobody, and would garble line numbers. */
    private static final int SHORTEST = 3;

    /** Bounds the texts of an exception that is thrown again and again. */
    private static final int MOST_EARLIER = 100_000;

    /** The driver prints the parameters of a failed batch in forms of its own. */
    private static final Pattern BATCH = Pattern.compile("(Batch entry \\d+) .*? (was aborted:)", Pattern.DOTALL);

    private static final Pattern QUOTED = Pattern.compile("(?<=\")[^\"\\n]++(?=\")|(?<=')[^'\\n]++(?=')");

    /** Each hidden text with its replacement. */
    private static final Map<Failure, Map<String, String>> BY_FAILURE = new ConcurrentHashMap<>();

    private static final ReferenceQueue<Throwable> COLLECTED = new ReferenceQueue<>();

    private HiddenTexts() {}

    /** A weak key by identity. A {@code WeakHashMap} would use the {@code equals} of the application's exception. */
    private static final class Failure extends WeakReference<Throwable> {

        private final int hash;

        Failure(Throwable failure, @Nullable ReferenceQueue<Throwable> queue) {
            super(failure, queue);
            this.hash = System.identityHashCode(failure);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            if (this == other) return true;
            var failure = get();
            return failure != null && other instanceof Failure key && key.refersTo(failure);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /** Notes personal texts, which no description of this failure may contain. */
    public static void hide(Throwable failure, Set<String> texts) {
        hide(failure, texts, PERSONAL);
    }

    /**
     * Notes data whose values only those may see who may read bodies.
     *
     * @param subject stays, because everybody sees it beside the failure
     */
    public static void hideData(Throwable failure, Object data, @Nullable String subject) {
        var values = DataValues.in(data);
        values.remove(subject);
        hide(failure, values, VALUE);
    }

    private static void hide(Throwable failure, Set<String> texts, String instead) {
        forgetCollected();
        var hidden = BY_FAILURE.computeIfAbsent(new Failure(failure, COLLECTED), any -> new ConcurrentHashMap<>());
        if (hidden.size() > MOST_EARLIER) hidden.clear();
        for (var text : texts)
            if (text.length() >= SHORTEST)
                for (var form : formsOf(text)) hidden.merge(form, instead, HiddenTexts::stricter);
    }

    /** As a handler may pass it on: normalized, or within SQL, JSON or a URL. */
    private static List<String> formsOf(String text) {
        return List.of(
                text,
                text.toLowerCase(Locale.ROOT),
                text.toUpperCase(Locale.ROOT),
                text.replace("'", "''"),
                text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\r", "\\r")
                        .replace("\n", "\\n"),
                URLEncoder.encode(text, StandardCharsets.UTF_8));
    }

    private static String stricter(String one, String other) {
        return one.equals(PERSONAL) ? one : other;
    }

    private static void forgetCollected() {
        while (COLLECTED.poll() instanceof Failure gone) BY_FAILURE.remove(gone);
    }

    /** Returns a description of a failure without the hidden texts of the failure and its causes. */
    public static String without(Throwable failure, String description) {
        var causes = causesOf(failure);
        return without(hiddenIn(causes), withoutRows(causes, description));
    }

    /** Returns a description for those who may read bodies. Tidings stores it without encryption. */
    public static String withoutPersonal(Throwable failure, String description) {
        var hidden = hiddenIn(causesOf(failure));
        hidden.values().removeIf(VALUE::equals);
        return without(hidden, description);
    }

    /** After its first line, an error of PostgreSQL quotes rows and keys, and cuts long values. */
    private static String withoutRows(List<Throwable> causes, String description) {
        var message = causes.getLast() instanceof SQLException root ? root.getMessage() : null;
        int end = message == null ? -1 : message.indexOf("\n  ");
        return message == null || end < 0 ? description : description.replace(message.substring(end), "");
    }

    @SuppressWarnings("CatchingUnchecked") // an exception's own getCause may throw anything
    private static List<Throwable> causesOf(Throwable failure) {
        var causes = new ArrayList<Throwable>();
        try {
            for (var cause = failure; cause != null && causes.size() < DEEPEST_CAUSE; cause = cause.getCause())
                causes.add(cause);
            return causes;
        } catch (Throwable e) {
            return causes;
        }
    }

    private static Map<String, String> hiddenIn(List<Throwable> causes) {
        forgetCollected();
        var hidden = new HashMap<String, String>();
        for (var cause : causes)
            BY_FAILURE
                    .getOrDefault(new Failure(cause, null), Map.of())
                    .forEach((text, instead) -> hidden.merge(text, instead, HiddenTexts::stricter));
        return hidden;
    }

    private static String without(Map<String, String> hidden, String description) {
        if (hidden.isEmpty()) return description;
        var longestFirst = hidden.entrySet().stream()
                .filter(each -> description.contains(each.getKey()))
                .sorted(Comparator.comparingInt(each -> -each.getKey().length()))
                .toList();
        var rest = BATCH.matcher(description).replaceAll("$1 $2");
        for (var each : longestFirst) rest = without(each.getKey(), each.getValue(), rest);
        return withoutQuotedParts(hidden.keySet(), rest);
    }

    /** A parser quotes its input, which may be a value without its spaces, or a piece of it. */
    private static String withoutQuotedParts(Set<String> hidden, String description) {
        if (!QUOTED.matcher(description).find()) return description;
        var all = hidden.stream().map(HiddenTexts::lettersOf).distinct().collect(Collectors.joining(" "));
        return QUOTED.matcher(description).replaceAll(quoted -> {
            var letters = lettersOf(quoted.group());
            return letters.length() > SHORTEST && all.contains(letters)
                    ? VALUE
                    : Matcher.quoteReplacement(quoted.group());
        });
    }

    private static String lettersOf(String text) {
        var letters = new StringBuilder();
        text.codePoints()
                .filter(Character::isLetterOrDigit)
                .map(Character::toLowerCase)
                .forEach(letters::appendCodePoint);
        return letters.toString();
    }

    /** Replaces whole words only: the name Ada leaves an Adapter alone. */
    private static String without(String text, String instead, String description) {
        var rest = new StringBuilder();
        int copied = 0;
        for (int at = description.indexOf(text); at >= 0; at = description.indexOf(text, Math.max(at + 1, copied))) {
            if (isInWord(description, at) || isInWord(description, at + text.length())) continue;
            rest.append(description, copied, at).append(instead);
            copied = at + text.length();
        }
        return copied == 0
                ? description
                : rest.append(description, copied, description.length()).toString();
    }

    /** Looks at ASCII only, because some scripts have no spaces between words. */
    private static boolean isInWord(String description, int at) {
        return at > 0
                && at < description.length()
                && isOfWord(description.charAt(at - 1))
                && isOfWord(description.charAt(at));
    }

    private static boolean isOfWord(char c) {
        return c < 128 && Character.isLetterOrDigit(c);
    }
}
