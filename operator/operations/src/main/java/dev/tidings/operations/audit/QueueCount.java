package dev.tidings.operations.audit;

import dev.tidings.operations.text.Sentences;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The result of an audit for one queue. Only that audit changes it. */
public final class QueueCount {

    /** The number of missing messages, and of lost ones, that a result names. */
    static final int MOST_NAMED = 1_000;

    private final String service;
    private final String queue;
    private final List<String> gaps;
    private final Map<Fate, Long> counts = new EnumMap<>(Fate.class);
    private final List<Named> missing = new ArrayList<>();
    private final List<Named> lost = new ArrayList<>();
    private long lostCount;

    /** A message for people. The inbox has neither type nor subject, so those of a lost one come from the history. */
    public record Named(
            String source,
            String id,
            Instant time,
            @Nullable String type,
            @Nullable String subject) {}

    QueueCount(Subscriber subscriber, List<String> gaps) {
        this.service = subscriber.service().name();
        this.queue = subscriber.queue();
        this.gaps = gaps;
    }

    void add(Fate fate, long count) {
        counts.merge(fate, count, Long::sum);
    }

    void add(Fate fate, Archived message) {
        if (fate == Fate.BEFORE_BINDING && message.address().isCommand()) return;
        add(fate, 1);
        if (fate == Fate.MISSING && missing.size() < MOST_NAMED)
            missing.add(new Named(
                    message.source(),
                    message.id(),
                    message.time(),
                    message.address().type(),
                    message.subject()));
    }

    void doubtEarlierEvents() {
        var earlier = counts.remove(Fate.BEFORE_BINDING);
        if (earlier != null) add(Fate.UNRECORDED, earlier);
    }

    /** @param named null if enough have their names */
    void addLost(@Nullable Named named) {
        lostCount++;
        if (named != null) lost.add(named);
    }

    public String service() {
        return service;
    }

    public String queue() {
        return queue;
    }

    public long of(Fate.Column column) {
        return counts.entrySet().stream()
                .filter(each -> each.getKey().isIn(column))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    public List<Named> missing() {
        return List.copyOf(missing);
    }

    /** Returns the number of messages that the queue has got, and that their publisher no longer knows. */
    public long lostCount() {
        return lostCount;
    }

    public List<Named> lost() {
        return List.copyOf(lost);
    }

    /** Returns whether the queue has lost messages, or may have while nobody reads it. */
    public boolean mayNeedRepair() {
        return counts.containsKey(Fate.MISSING) || counts.containsKey(Fate.UNREAD);
    }

    /** Returns a sentence for each thing that the audit cannot know. */
    public List<String> doubts() {
        var all = new ArrayList<>(gaps);
        counts.forEach((fate, count) -> {
            if (fate.isIn(Fate.Column.UNKNOWN)) all.add(Sentences.count(count, "message") + ": " + fate.reason() + ".");
        });
        return all;
    }

    /** Returns the doubts, and a sentence about the events that are not counted. */
    public List<String> remarks() {
        var all = new ArrayList<>(doubts());
        var earlier = counts.get(Fate.BEFORE_BINDING);
        if (earlier != null)
            all.add(
                    Sentences.count(earlier, "event")
                            + " from before the queue was bound: not counted. If it had its handler before a restore, repair it with --since.");
        return all;
    }

    ObjectNode json() {
        var json = JsonNodeFactory.instance.objectNode().put("service", service).put("queue", queue);
        for (var column : Fate.Column.values())
            json.put(
                    column == Fate.Column.UNDER_WAY ? "underWay" : column.name().toLowerCase(Locale.ROOT), of(column));
        json.put("lostByPublisher", lostCount).put("beforeBinding", counts.getOrDefault(Fate.BEFORE_BINDING, 0L));
        doubts().forEach(json.putArray("doubts")::add);
        addAll(json.putArray("missingMessages"), missing);
        addAll(json.putArray("lostMessages"), lost);
        return json;
    }

    private static void addAll(ArrayNode array, List<Named> messages) {
        for (var each : messages)
            array.addObject()
                    .put("source", each.source())
                    .put("id", each.id())
                    .put("time", each.time().toString())
                    .put("type", each.type())
                    .put("subject", each.subject());
    }
}
