package dev.tidings.kafka.internal.registry;

import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.registry.Section.Form;
import dev.tidings.spi.Topology;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of entry in the registry, and the only place that knows their texts.
 *
 * <p>Keys and values are words with spaces between them. Releases share this format, and ignore unknown keys:
 *
 * <pre>
 * topic TOPIC TOPIC-ID                        the number of partitions that publishers use
 * foreign TOPIC TOPIC-ID                      some publisher does not know that number
 * grown TOPIC NUMBER                          the time at which Tidings has left this number of partitions
 * keys TOPIC                                  the type of its keys, the service that may change it, and the time of the change
 * home TOPIC TOPIC-ID                         the id of its cluster, and that of the shared topic if one is used
 * queue QUEUE
 * owner QUEUE                                 the application that owns it
 * binding TOPIC QUEUE PATTERN
 * start QUEUE TOPIC                           TOPIC-ID, and the first offset of each partition
 * offset QUEUE TOPIC PARTITION                TOPIC-ID, a copy of the committed offset, its time, and "last" or "open"
 * offset QUEUE TOPIC PARTITION bookmark       TOPIC-ID, an offset, and the time and the checksum of the record before it
 * mirrored QUEUE TOPIC                        TOPIC-ID; the commits for the original topic count there
 * unbound QUEUE TOPIC                         the group may have commits from a former start
 * lost QUEUE TOPIC PARTITION OFFSET           the number of lost records, 0 if unknown
 * compacted QUEUE                             the topics whose compaction is meant
 * original QUEUE                              only in a table: "here", or the id of the shared topic that it copies
 * temporary ADDRESS                           the time of renewal, the topic for replies, and pairs of TOPIC PATTERN
 * </pre>
 */
public final class StoredForm {

    /** The value of an entry that says all by its key. */
    public enum Mark {
        SET
    }

    /** A topic as it was created. One with the same name may replace it. */
    public record TopicId(String name, String id) {
        public static TopicId of(Topic topic) {
            return new TopicId(topic.name(), topic.id());
        }
    }

    /** @param changedAt milliseconds since 1970; 0 if the topic was empty */
    public record KeyType(String type, String service, long changedAt) {}

    /** @param sharedTopic its id; empty if none is used */
    public record Home(String cluster, String sharedTopic) {

        /** Returns whether this says all that the other does. */
        boolean includes(Home other) {
            return cluster.equals(other.cluster)
                    && (other.sharedTopic.isEmpty() || sharedTopic.equals(other.sharedTopic));
        }
    }

    /** @param offsets by partition */
    record Start(String topicId, List<Long> offsets) {}

    /**
     * @param time null if an operator or a member of preview 4 has written it
     * @param isLast whether its member has left, and has delivered no record from the offset on
     */
    record Offset(String topicId, long offset, @Nullable Instant time, boolean isLast) {}

    /** @param print tells the record before the offset */
    public record Bookmark(String topicId, long offset, Print print) {}

    /** @param time in milliseconds since 1970 */
    public record Print(long time, long checksum) {}

    /** @param offset of the first lost record; -1 if the topic was deleted and created again */
    public record Gap(TopicPartition partition, long offset) {}

    /** A pattern, and the topic or the queue that it belongs to. */
    record Bound(String owner, String pattern) {}

    /** @param bindings by topic */
    record Temporary(Instant renewedAt, String topic, List<Bound> bindings) {}

    private static final Form<String> TEXT = new Form<>(text -> text, text -> text);
    private static final Form<Mark> MARK = new Form<>(text -> Mark.SET, mark -> "");
    private static final Form<Integer> COUNT = new Form<>(Integer::valueOf, String::valueOf);
    private static final Form<Long> NUMBER = new Form<>(Long::valueOf, String::valueOf);
    private static final Form<TopicId> TOPIC_ID =
            ofWords(words -> new TopicId(words.get(0), words.get(1)), topic -> List.of(topic.name(), topic.id()));

    static final Section<TopicId, Integer> SIZES = new Section<>("topic", TOPIC_ID, COUNT);
    public static final Section<TopicId, Mark> FOREIGN = new Section<>("foreign", TOPIC_ID, MARK);
    static final Section<String, Mark> QUEUES = new Section<>("queue", TEXT, MARK);
    public static final Section<String, String> OWNERS = new Section<>("owner", TEXT, TEXT);
    static final Section<String, String> ORIGINALS = new Section<>("original", TEXT, TEXT);

    public static final Section<String, List<String>> COMPACTED = new Section<>(
            "compacted", TEXT, new Form<>(text -> text.isEmpty() ? List.of() : words(text), StoredForm::text));

    public static final Section<String, KeyType> KEY_TYPES = new Section<>(
            "keys",
            TEXT,
            ofWords(
                    words -> new KeyType(words.get(0), words.get(1), Long.parseLong(words.get(2))),
                    keys -> List.of(keys.type(), keys.service(), keys.changedAt())));

    static final Section<TopicId, Home> HOMES = new Section<>(
            "home",
            TOPIC_ID,
            ofWords(
                    words -> new Home(words.get(0), words.get(1)),
                    home -> List.of(home.cluster(), home.sharedTopic())));

    static final Section<Topology.Binding, Mark> BINDINGS = new Section<>(
            "binding",
            ofWords(
                    words -> new Topology.Binding(words.get(0), text(words.subList(2, words.size())), words.get(1)),
                    each -> List.of(each.exchange(), each.queue(), each.pattern())),
            MARK);

    static final Section<String, Temporary> TEMPORARIES =
            new Section<>("temporary", TEXT, ofWords(StoredForm::temporaryOf, StoredForm::wordsOf));

    private static final Form<Bound> BOUND = ofWords(
            words -> new Bound(words.get(0), text(words.subList(1, words.size()))),
            each -> List.of(each.owner(), each.pattern()));

    private static final Form<Start> START = ofWords(
            words -> new Start(
                    words.getFirst(), words.stream().skip(1).map(Long::valueOf).toList()),
            start -> Stream.concat(Stream.of(start.topicId()), start.offsets().stream())
                    .toList());

    private static final Form<Offset> OFFSET = ofWords(
            words -> words.size() < 4
                    ? new Offset(words.get(0), Long.parseLong(words.get(1)), null, false)
                    : new Offset(
                            words.get(0),
                            Long.parseLong(words.get(1)),
                            Instant.parse(words.get(2)),
                            words.get(3).equals("last")),
            copy -> copy.time() == null
                    ? List.of(copy.topicId(), copy.offset())
                    : List.of(copy.topicId(), copy.offset(), copy.time(), copy.isLast() ? "last" : "open"));

    private static final Form<Bookmark> BOOKMARK = ofWords(
            words -> new Bookmark(
                    words.get(0),
                    Long.parseLong(words.get(1)),
                    new Print(Long.parseLong(words.get(2)), Long.parseLong(words.get(3)))),
            mark -> List.of(
                    mark.topicId(),
                    mark.offset(),
                    mark.print().time(),
                    mark.print().checksum()));

    private static final Form<Gap> GAP = ofWords(
            words -> new Gap(
                    new TopicPartition(words.get(0), Integer.parseInt(words.get(1))), Long.parseLong(words.get(2))),
            gap -> List.of(gap.partition().topic(), gap.partition().partition(), gap.offset()));

    private static final Set<String> ABOUT_A_QUEUE =
            Set.of("queue", "owner", "start", "offset", "unbound", "lost", "mirrored", "compacted");

    private StoredForm() {}

    /** By the id of the topic. */
    static Section<String, Integer> sizesOf(String topic) {
        return new Section<>("topic " + topic, TEXT, COUNT);
    }

    /** For each former number of partitions, its end in milliseconds since 1970. */
    public static Section<Integer, Long> formerSizesOf(String topic) {
        return new Section<>("grown " + topic, COUNT, NUMBER);
    }

    /** The owner of each pattern is a queue. */
    static Section<Bound, Mark> bindingsOn(String topic) {
        return new Section<>("binding " + topic, BOUND, MARK);
    }

    static Section<String, Mark> patternsOf(String queue, String topic) {
        return new Section<>("binding " + topic + " " + queue, TEXT, MARK);
    }

    /** By topic, like the next two. */
    static Section<String, Start> startsOf(String queue) {
        return new Section<>("start " + queue, TEXT, START);
    }

    static Section<String, String> mirrorsOf(String queue) {
        return new Section<>("mirrored " + queue, TEXT, TEXT);
    }

    static Section<String, Mark> unboundFrom(String queue) {
        return new Section<>("unbound " + queue, TEXT, MARK);
    }

    /** By partition. The bookmarks share its words, so it can be removed as a whole, but not listed. */
    static Section<Integer, Offset> offsetsOf(String queue, String topic) {
        return new Section<>("offset " + queue + " " + topic, COUNT, OFFSET);
    }

    public static Section<Integer, Bookmark> bookmarksOf(String queue, String topic) {
        var partition = ofWords(words -> Integer.valueOf(words.getFirst()), each -> List.of(each, "bookmark"));
        return new Section<>("offset " + queue + " " + topic, partition, BOOKMARK);
    }

    static Section<Gap, Long> lossesOf(String queue) {
        return new Section<>("lost " + queue, GAP, NUMBER);
    }

    /**
     * Returns whether an entry goes with some queues when they change their place.
     *
     * @param ownTopics those that only these queues have
     * @param topics all that they read
     */
    static boolean isAbout(String key, Set<String> queues, Set<String> ownTopics, Set<String> topics) {
        var words = (key + "  ").split(" ", 4);
        return switch (words[0]) {
            case "binding" -> queues.contains(words[2]);
            case "topic" -> ownTopics.contains(words[1]);
            case "home" -> topics.contains(words[1]);
            default -> ABOUT_A_QUEUE.contains(words[0]) && queues.contains(words[1]);
        };
    }

    private static Temporary temporaryOf(List<String> words) {
        var bindings = new ArrayList<Bound>();
        for (int i = 2; i + 1 < words.size(); i += 2) bindings.add(new Bound(words.get(i), words.get(i + 1)));
        return new Temporary(Instant.parse(words.get(0)), words.get(1), bindings);
    }

    private static List<?> wordsOf(Temporary queue) {
        var words = new ArrayList<Object>(List.of(queue.renewedAt(), queue.topic()));
        for (var each : queue.bindings()) words.addAll(List.of(each.owner(), each.pattern()));
        return words;
    }

    private static <T> Form<T> ofWords(Function<List<String>, T> read, Function<T, List<?>> write) {
        return new Form<>(text -> read.apply(words(text)), value -> text(write.apply(value)));
    }

    private static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }

    private static String text(List<?> words) {
        return words.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }
}
