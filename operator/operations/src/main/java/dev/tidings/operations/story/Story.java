package dev.tidings.operations.story;

import dev.tidings.internal.store.MessageHistory.Entry;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.postgres.internal.monitoring.Unfinished;
import dev.tidings.saga.Sagas.SagaView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Related messages, with their history. */
public final class Story {

    /** Limits the history of one story. */
    private static final int LONGEST = 1_000;

    private final List<Told<Entry>> history = new ArrayList<>();
    private final List<Told<Unfinished>> unfinished = new ArrayList<>();
    private final List<Told<SagaView>> sagas = new ArrayList<>();

    private Story() {}

    /** One fact, with the schema of the service that knows it. */
    public record Told<T>(String schema, T fact) {}

    /**
     * Searches for an id, then for everything with the same correlation id.
     *
     * @param id of a message, a correlation, a subject or a saga's business key
     */
    public static Story about(String id, List<StoreInspection> stores) {
        var found = about(List.of(id), stores);
        if (found.isEmpty() && !usualSpelling(id).equals(id)) return about(usualSpelling(id), stores);
        var correlations = found.correlations();
        return correlations.isEmpty() ? found : about(correlations, stores);
    }

    /** Returns a pasted id without spaces at its ends, and a UUID in lower case. */
    public static String usualSpelling(String pasted) {
        var id = pasted.strip();
        return ServiceSearch.AN_ID.matcher(id).matches() ? id.toLowerCase(Locale.ROOT) : id;
    }

    /** Returns the story of facts that a search has found. */
    static Story of(List<Told<Entry>> history, List<Told<Unfinished>> unfinished) {
        var story = new Story();
        story.history.addAll(history);
        story.unfinished.addAll(unfinished);
        return story;
    }

    private static Story about(Collection<String> ids, List<StoreInspection> stores) {
        var story = new Story();
        for (var store : stores) {
            var schema = store.schema();
            store.history().find(ids, LONGEST).forEach(each -> story.history.add(new Told<>(schema, each)));
            store.unfinished(ids).forEach(each -> story.unfinished.add(new Told<>(schema, each)));
            store.sagasAbout(ids).forEach(each -> story.sagas.add(new Told<>(schema, each)));
        }
        return story;
    }

    private Set<String> correlations() {
        var all = new LinkedHashSet<String>();
        for (var each : history)
            add(all, each.fact().correlationId(), each.fact().messageId());
        for (var each : unfinished)
            add(all, each.fact().correlationId(), each.fact().messageId());
        for (var each : sagas) all.add(each.fact().correlationId());
        return all;
    }

    private static void add(Set<String> all, @Nullable String correlation, String message) {
        all.add(correlation == null ? message : correlation);
    }

    public boolean isEmpty() {
        return history.isEmpty() && unfinished.isEmpty() && sagas.isEmpty();
    }

    public List<Told<SagaView>> sagas() {
        return sagas;
    }

    /** Returns the messages in the order of their first events. */
    public List<Chapter> chapters() {
        var events = new LinkedHashMap<String, List<Told<Entry>>>();
        history.stream()
                .sorted(Comparator.comparing(each -> each.fact().at()))
                .forEach(each -> events.computeIfAbsent(each.fact().messageId(), id -> new ArrayList<>())
                        .add(each));
        for (var each : unfinished) events.computeIfAbsent(each.fact().messageId(), id -> new ArrayList<>());
        return events.entrySet().stream()
                .map(each -> new Chapter(each.getKey(), each.getValue(), ofMessage(each.getKey())))
                .sorted(Comparator.comparing(Chapter::began))
                .toList();
    }

    private List<Told<Unfinished>> ofMessage(String id) {
        return unfinished.stream()
                .filter(each -> each.fact().messageId().equals(id))
                .toList();
    }

    public record Chapter(String id, List<Told<Entry>> events, List<Told<Unfinished>> unfinished) {

        public Instant began() {
            return Stream.concat(
                            events.stream().map(each -> each.fact().at()),
                            unfinished.stream().map(each -> each.fact().since()))
                    .min(Comparator.naturalOrder())
                    .orElse(Instant.EPOCH);
        }

        @Nullable
        public String type() {
            return first(Entry::type, Unfinished::type);
        }

        @Nullable
        public String subject() {
            return first(Entry::subject, Unfinished::subject);
        }

        @Nullable
        public String causationId() {
            return first(Entry::causationId, each -> null);
        }

        private interface Part<T> {
            @Nullable
            String of(T fact);
        }

        private @Nullable String first(Part<Entry> ofEvent, Part<Unfinished> ofUnfinished) {
            for (var each : events) if (ofEvent.of(each.fact()) != null) return ofEvent.of(each.fact());
            for (var each : unfinished) if (ofUnfinished.of(each.fact()) != null) return ofUnfinished.of(each.fact());
            return null;
        }
    }

    /** Groups the messages by the message that caused them. Messages without a known cause are under null. */
    public static Map<@Nullable String, List<Chapter>> byCause(List<Chapter> chapters) {
        var known = new LinkedHashSet<String>();
        for (var chapter : chapters) known.add(chapter.id());
        var byCause = new LinkedHashMap<@Nullable String, List<Chapter>>();
        for (var chapter : chapters) {
            var cause = chapter.causationId();
            byCause.computeIfAbsent(known.contains(cause) ? cause : null, id -> new ArrayList<>())
                    .add(chapter);
        }
        return byCause;
    }
}
