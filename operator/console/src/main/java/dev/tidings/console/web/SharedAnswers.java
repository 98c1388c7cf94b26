package dev.tidings.console.web;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The latest answers for pages that poll. The longer an answer took, the longer it serves all polls of its address. A
 * person who loads the page always gets a new one. Thread-safe.
 */
final class SharedAnswers {

    /** An answer serves this many times as long as it took, so an address costs about 0.5% of one CPU. */
    private static final int REST = 200;

    private static final Duration LONGEST = Duration.ofSeconds(50);
    private static final int MOST_ADDRESSES = 32;

    private final InstantSource clock;

    // This object guards these.
    private final SequencedMap<String, Kept> kept = new LinkedHashMap<>();
    private long actions;

    private record Kept(Object answer, Instant begun, Instant until) {}

    SharedAnswers(InstantSource clock) {
        this.clock = clock;
    }

    /** @param question the same for each call with this address */
    @SuppressWarnings("unchecked") // so the answer has its type
    <T> T of(String address, boolean isPoll, Supplier<T> question) {
        long known;
        synchronized (this) {
            var shared = isPoll ? shared(address) : null;
            if (shared != null) return (T) shared;
            known = actions;
        }
        var begun = clock.instant();
        var answer = question.get();
        var now = clock.instant();
        var rest = Duration.between(begun, now).multipliedBy(REST);
        keep(address, new Kept(answer, begun, now.plus(rest.compareTo(LONGEST) < 0 ? rest : LONGEST)), known);
        return answer;
    }

    /** Returns null to the first poll after an answer's time. The others get the old answer while that one asks. */
    private @Nullable Object shared(String address) {
        var last = kept.get(address);
        var now = clock.instant();
        if (last == null || now.isBefore(last.begun())) return null;
        if (now.isBefore(last.until())) return last.answer();
        if (now.isBefore(last.begun().plus(LONGEST.multipliedBy(2))))
            kept.put(address, new Kept(last.answer(), last.begun(), now.plus(Duration.ofSeconds(2))));
        return null;
    }

    private synchronized void keep(String address, Kept answer, long known) {
        if (known != actions) return;
        kept.putLast(address, answer);
        if (kept.size() > MOST_ADDRESSES) kept.pollFirstEntry();
    }

    /** Notes an action, whose effect the next poll must show. */
    synchronized void outdate() {
        actions++;
        kept.clear();
    }
}
