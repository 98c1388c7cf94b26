package dev.tidings.operations.audit;

import dev.tidings.internal.store.ArchiveRecords.Evidence;
import dev.tidings.operations.text.Sentences;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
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
    private final List<Named> differing = new ArrayList<>();
    private final Map<String, Long> lostBySource = new HashMap<>();
    private final Map<String, Long> unsettled = new HashMap<>();
    private final Map<String, Long> beforeBinding = new HashMap<>();
    private final Instant at;
    private final boolean isWithInbox;
    private final Map<String, Long> unrecorded = new HashMap<>();
    private long lostCount;
    private long differingCount;
    private long uncompared;
    private long settled;
    private @Nullable Instant firstOnBroker;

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
        this.isWithInbox =
                subscriber.state().evidence() != null && subscriber.state().evidence() != Evidence.NONE;
        this.at = subscriber.state().at();
    }

    void add(Fate fate, long count) {
        counts.merge(fate, count, Long::sum);
    }

    void add(Fate fate, Archived message) {
        add(fate, 1);
        if (fate == Fate.UNRECORDED) unrecorded.merge(Subscriber.BEFORE_BINDING + message.source(), 1L, Long::sum);
        if (fate == Fate.BEFORE_BINDING) beforeBinding.merge(message.source(), 1L, Long::sum);
        if ((fate == Fate.ON_BROKER || fate == Fate.QUEUE_LOST)
                && (firstOnBroker == null || message.createdAt().isBefore(firstOnBroker)))
            firstOnBroker = message.createdAt();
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
        beforeBinding.forEach(
                (source, count) -> unrecorded.merge(Subscriber.BEFORE_BINDING + source, count, Long::sum));
    }

    /** @param named null if enough have their names */
    void addLost(String source, @Nullable Named named) {
        lostCount++;
        if (named != null) lost.add(named);
        addLoss(source);
    }

    void addDiffering(String source, Named named) {
        if (differingCount++ < MOST_NAMED) differing.add(named);
        addLoss(source);
    }

    private void addLoss(String source) {
        lostBySource.merge(source, 1L, Long::sum);
        unsettled.merge(source, 1L, Long::sum);
    }

    void addUncompared(String source) {
        uncompared++;
        unsettled.merge(source, 1L, Long::sum);
    }

    void addSettled() {
        settled++;
    }

    /** Returns the number of lost and differing messages of a publisher. */
    long lossesOf(String source) {
        return lostBySource.getOrDefault(source, 0L);
    }

    /** Returns by publisher the number of messages that a person can settle. */
    Map<String, Long> unsettled() {
        return unsettled;
    }

    /** Returns the same for the events that the queue may have had a handler for. */
    Map<String, Long> unrecorded() {
        return unrecorded;
    }

    /** Returns the time of the audit in the queue's database. */
    Instant at() {
        return at;
    }

    @Nullable
    Instant firstOnBroker() {
        return firstOnBroker;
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

    /** Returns the number of messages that the publisher has published again with other data, which the queue has skipped. */
    public long differingCount() {
        return differingCount;
    }

    public List<Named> differing() {
        return List.copyOf(differing);
    }

    /** Returns whether its store has messages. After a restore, some may have taken effect before. */
    public boolean hasStored() {
        return isWithInbox && (counts.containsKey(Fate.PARKED) || counts.containsKey(Fate.STORED));
    }

    /** Returns whether the queue has lost messages, or may have while nobody reads it. */
    public boolean mayNeedRepair() {
        return counts.containsKey(Fate.MISSING)
                || counts.containsKey(Fate.UNREAD)
                || counts.containsKey(Fate.QUEUE_LOST);
    }

    /** Returns a sentence for each thing that the audit cannot know. */
    public List<String> doubts() {
        var all = new ArrayList<>(gaps);
        counts.forEach((fate, count) -> {
            if (fate.isIn(Fate.Column.UNKNOWN)) all.add(Sentences.count(count, "message") + ": " + fate.reason() + ".");
        });
        if (uncompared > 0)
            all.add(
                    Sentences.count(uncompared, "message")
                            + ": handled before a restore of their publisher, which has sent them again. The two copies cannot be compared. Check the data, and run: tidings archive settle.");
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
        if (settled > 0)
            all.add(Sentences.count(settled, "message") + " that their publisher has lost: settled by a person.");
        return all;
    }

    ObjectNode json() {
        var json = JsonNodeFactory.instance.objectNode().put("service", service).put("queue", queue);
        for (var column : Fate.Column.values())
            json.put(
                    column == Fate.Column.UNDER_WAY ? "underWay" : column.name().toLowerCase(Locale.ROOT), of(column));
        json.put("lostByPublisher", lostCount).put("beforeBinding", counts.getOrDefault(Fate.BEFORE_BINDING, 0L));
        json.put("differing", differingCount).put("settled", settled);
        doubts().forEach(json.putArray("doubts")::add);
        addAll(json.putArray("missingMessages"), missing);
        addAll(json.putArray("lostMessages"), lost);
        addAll(json.putArray("differingMessages"), differing);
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
