package dev.tidings.internal.store;

import dev.tidings.AttributeRules;
import dev.tidings.MessageProperties;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The header by which an event names its predecessors (ADR 56). The function {@code outbox_link_event} in PostgreSQL
 * writes the same text.
 *
 * @param earlier the subject's last event on each route, the newest first
 */
public record EventLink(String subject, Entry own, List<Entry> earlier) {

    public static final String HEADER = "tidings-link";

    /** The number of routes that a link keeps. */
    public static final int MOST_ROUTES = 16;

    private static final String UNORDERED = "unordered ";
    private static final int WORDS_OF_ENTRY = 4;

    /** In the year 5138. The database cannot compare times that are much later. */
    private static final long LATEST_STAMP = 100_000_000_000_000_000L;

    /** @param stamp the publisher's database time in microseconds. It rises within a subject */
    public record Entry(long stamp, String id, String exchange, String routingKey) {

        public boolean hasRouteOf(Entry other) {
            return exchange.equals(other.exchange) && routingKey.equals(other.routingKey);
        }

        public Instant time() {
            return Instant.EPOCH.plus(stamp, ChronoUnit.MICROS);
        }
    }

    public static long stampOf(Instant time) {
        return time.getEpochSecond() * 1_000_000 + time.getNano() / 1_000;
    }

    /** Returns null if there is no link, if it is malformed, or if a peer has copied it from another message. */
    public static @Nullable EventLink in(MessageProperties properties) {
        var text = properties.text(HEADER);
        var link = text == null ? null : parse(text.split(" ", 2 + (MOST_ROUTES + 1) * WORDS_OF_ENTRY));
        return link != null && link.own.id.equals(properties.messageId()) ? link : null;
    }

    private static @Nullable EventLink parse(String[] words) {
        if (words.length == 1 || words.length % WORDS_OF_ENTRY != 1) return null;
        var entries = new ArrayList<Entry>();
        long above = LATEST_STAMP;
        for (int i = 1; i < words.length; i += WORDS_OF_ENTRY) {
            long stamp = stampIn(words[i]);
            var id = textOf(words[i + 1]);
            if (stamp <= 0 || stamp >= above || !AttributeRules.isSubject(id)) return null;
            entries.add(new Entry(stamp, id, textOf(words[i + 2]), textOf(words[i + 3])));
            above = stamp;
        }
        var subject = textOf(words[0]);
        return AttributeRules.isSubject(subject)
                ? new EventLink(subject, entries.getFirst(), entries.subList(1, entries.size()))
                : null;
    }

    private static long stampIn(String word) {
        try {
            return Long.parseLong(word);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Returns the value of the header for an event that has a subject, and needs no order. */
    public static String unordered(String id) {
        return UNORDERED + wordOf(id);
    }

    public static boolean isUnordered(MessageProperties properties) {
        var id = properties.messageId();
        var text = properties.text(HEADER);
        return id != null && text != null && text.equals(unordered(id));
    }

    /** Returns the link of the subject's next event. Its stamp is raised above that of this one. */
    public EventLink followedBy(Entry next) {
        return new EventLink(
                subject,
                new Entry(Math.max(next.stamp, own.stamp + 1), next.id, next.exchange, next.routingKey),
                Stream.concat(Stream.of(own), earlier.stream().filter(each -> !each.hasRouteOf(own)))
                        .limit(MOST_ROUTES)
                        .toList());
    }

    public String text() {
        var words = new StringJoiner(" ").add(wordOf(subject));
        Stream.concat(Stream.of(own), earlier.stream())
                .forEach(each -> words.add(Long.toString(each.stamp))
                        .add(wordOf(each.id))
                        .add(wordOf(each.exchange))
                        .add(wordOf(each.routingKey)));
        return words.toString();
    }

    private static String wordOf(String text) {
        return text.replace("%", "%25").replace(" ", "%20");
    }

    private static String textOf(String word) {
        return word.replace("%20", " ").replace("%25", "%");
    }
}
