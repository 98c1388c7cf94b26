package dev.tidings.benchmarks.contender;

import java.util.Locale;

/**
 * The load on an event store.
 *
 * @param writers number of threads, each with one transaction at a time
 * @param events number of events in a transaction
 * @param streams number of streams, chosen at random; 0 for a new stream each time
 */
public record Appending(int writers, int events, int streams) {

    /** Each event store has this many connections for writers. */
    public static final int MOST_WRITERS = 32;

    public static final Appending USUAL = new Appending(8, 1, 1_000);

    /** Returns the description for the report. */
    public String text() {
        return String.format(
                Locale.ROOT,
                "%d %s, %d %s each, %s",
                writers,
                writers == 1 ? "writer" : "writers",
                events,
                events == 1 ? "event" : "events",
                switch (streams) {
                    case 0 -> "a new stream each time";
                    case 1 -> "all to one stream";
                    default -> String.format(Locale.ROOT, "%,d streams", streams);
                });
    }

    String words() {
        return writers + " " + events + " " + streams;
    }

    /** Parses the result of {@link #words()}, which starts at this index. */
    static Appending of(String[] words, int at) {
        return new Appending(
                Integer.parseInt(words[at]), Integer.parseInt(words[at + 1]), Integer.parseInt(words[at + 2]));
    }
}
