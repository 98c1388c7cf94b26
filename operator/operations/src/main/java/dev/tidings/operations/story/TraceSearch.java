package dev.tidings.operations.story;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.internal.store.MessageHistory.Entry;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.operations.saga.SagaSummary;
import dev.tidings.operations.story.ServiceSearch.Named;
import dev.tidings.operations.story.Story.Told;
import dev.tidings.operations.story.Trace.Gap;
import dev.tidings.operations.story.Trace.Letter;
import dev.tidings.operations.story.Trace.Reach;
import dev.tidings.postgres.internal.inspection.EventInspection.Stream;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A bounded search for any id, subject or key. It finds the text first, and then everything with the same correlation
 * ids. Used once, by one thread.
 */
public final class TraceSearch {

    public static final int LONGEST_TEXT = 1_000;

    /** A subject can have thousands of stories. A search follows the newest ones. */
    private static final int MOST_CORRELATIONS = 20;

    /** Each of these ids costs one look-up for each queue and publisher. */
    private static final int MOST_MESSAGES = 300;

    /** One request can publish hundreds of messages. Above so many, the others would hide the one that was sought. */
    private static final int CROWD = 50;

    private final List<ServiceSearch> services = new ArrayList<>();
    private final BiConsumer<String, SQLException> failures;
    private final Set<Told<Entry>> history = new LinkedHashSet<>();
    private final Map<List<Object>, Told<Waiting>> waiting = new LinkedHashMap<>();
    private final Map<List<Object>, Told<SagaSummary>> sagas = new LinkedHashMap<>();
    private final List<Told<Letter>> letters = new ArrayList<>();
    private final List<Told<Stream>> streams = new ArrayList<>();
    private final List<String> ofStreams = new ArrayList<>();
    private final List<String> withoutHistory = new ArrayList<>();
    private boolean isCut;

    /** @param failures gets the name of each service that cannot answer. The search continues with the others */
    public TraceSearch(List<Service> services, Reach reach, BiConsumer<String, SQLException> failures) {
        for (var each : services) this.services.add(new ServiceSearch(each, reach));
        this.failures = failures;
    }

    /**
     * @param text the id of a message, a correlation, a saga or a stream, a subject, a saga's business key, or the
     *     number of a dead letter
     * @throws IllegalArgumentException if no id can be this text
     */
    public Trace find(String text) {
        if (text.isEmpty() || text.length() > LONGEST_TEXT || text.indexOf('\0') >= 0)
            throw new IllegalArgumentException("An id has 1 to " + LONGEST_TEXT + " characters, and no NUL.");
        each(service -> add(service.name(), service.named(text)));
        search(Set.of(text));
        if (history.isEmpty() && waiting.isEmpty() && sagas.isEmpty()) search(leads());
        var found = correlationsByMessage().keySet();
        var correlations = correlations();
        if (!correlations.isEmpty() && !correlations.equals(Set.of(text))) {
            history.removeIf(each -> !correlations.contains(correlation(each.fact())));
            search(correlations);
            // Not each event has the subject, and the cut may have hit those of the sought messages.
            if (isCut && found.size() <= MOST_CORRELATIONS) search(found);
        }
        var gaps = new ArrayList<Told<Gap>>();
        for (var service : services) gaps.addAll(told(service.name(), service.gaps()));
        var whole = Timeline.of(List.copyOf(history), List.copyOf(waiting.values()));
        boolean isCrowded = whole.messages().size() > CROWD && !found.isEmpty() && !correlations.equals(Set.of(text));
        var timeline = isCrowded ? whole.around(found) : whole;
        var omitted = correlationsByMessage();
        for (var each : timeline.messages()) omitted.remove(each.id());
        return new Trace(
                timeline,
                List.copyOf(sagas.values()),
                letters,
                streams,
                gaps,
                withoutHistory,
                omitted.values().stream().distinct().toList(),
                isCut || !omitted.isEmpty());
    }

    /** Returns whether a service has recorded any history in the last week. */
    public static boolean hasHistory(Service service) throws SQLException {
        return ByIndex.read(service, ServiceSearch::hasHistory);
    }

    private void add(String service, Named named) {
        for (var saga : named.sagas()) sagas.put(List.of(service, saga.id()), new Told<>(service, saga));
        letters.addAll(told(service, named.letters()));
        streams.addAll(told(service, named.streams()));
        ofStreams.addAll(named.ofStreams());
        if (!named.hasHistory()) withoutHistory.add(service);
    }

    /** Returns the ids behind the only letter or stream. Several with one number or id have nothing in common. */
    private Set<String> leads() {
        if (letters.size() + streams.size() != 1) return Set.of();
        var message = letters.isEmpty() ? null : letters.getFirst().fact().messageId();
        return message == null ? new LinkedHashSet<>(ofStreams) : Set.of(message);
    }

    /** Reads the history of all services first, because it tells the ids for which the other tables have an index. */
    private void search(Set<String> ids) {
        if (ids.isEmpty()) return;
        each(service -> {
            var entries = service.history(ids);
            isCut |= entries.size() == ServiceSearch.MOST_EVENTS;
            history.addAll(told(service.name(), entries));
        });
        var sought = sought(ids);
        each(service -> {
            var rows = service.rows(sought);
            isCut |= rows.isCut();
            for (var row : rows.waiting()) {
                var key = List.<Object>of(
                        service.name(), row.message().messageId(), row.message().destination());
                waiting.put(key, new Told<>(service.name(), row));
            }
            for (var saga : rows.sagas())
                sagas.put(List.of(service.name(), saga.id()), new Told<>(service.name(), saga));
        });
    }

    /** The messages that have failed come first, because they are the ones that may still wait. */
    private Sought sought(Set<String> ids) {
        var messages = new LinkedHashSet<>(ids);
        var subjects = new LinkedHashSet<>(ids);
        var entries = history.stream()
                .map(Told::fact)
                .sorted(Comparator.comparing((Entry entry) -> entry.detail() == null)
                        .thenComparing(Entry::at, Comparator.reverseOrder()))
                .toList();
        for (var each : waiting.values())
            addBounded(subjects, each.fact().message().subject());
        for (var each : entries) {
            addBounded(messages, each.messageId());
            addBounded(subjects, each.subject());
        }
        return new Sought(ids, messages, subjects);
    }

    private static void addBounded(Set<String> ids, @Nullable String id) {
        if (id != null && ids.size() < MOST_MESSAGES) ids.add(id);
    }

    private Map<String, String> correlationsByMessage() {
        var all = new LinkedHashMap<String, String>();
        for (var each : history) all.put(each.fact().messageId(), correlation(each.fact()));
        for (var each : waiting.values()) {
            var message = each.fact().message();
            all.put(message.messageId(), requireNonNullElse(message.correlationId(), message.messageId()));
        }
        return all;
    }

    private record Seen(String correlation, Instant at) {}

    private Set<String> correlations() {
        var seen = new ArrayList<Seen>();
        for (var each : history)
            seen.add(new Seen(correlation(each.fact()), each.fact().at()));
        for (var each : waiting.values()) {
            var message = each.fact().message();
            var correlation = message.correlationId();
            seen.add(new Seen(correlation == null ? message.messageId() : correlation, message.since()));
        }
        for (var each : sagas.values())
            seen.add(new Seen(each.fact().correlationId(), each.fact().changed()));
        var all = seen.stream()
                .sorted(Comparator.comparing(Seen::at).reversed())
                .map(Seen::correlation)
                .distinct()
                .toList();
        isCut |= all.size() > MOST_CORRELATIONS;
        return new LinkedHashSet<>(all.subList(0, Math.min(all.size(), MOST_CORRELATIONS)));
    }

    private static String correlation(Entry entry) {
        var correlation = entry.correlationId();
        return correlation == null ? entry.messageId() : correlation;
    }

    private interface Question {
        void to(ServiceSearch service) throws SQLException;
    }

    /** Asks a service no further after its first failure, so that a database that is down costs one timeout. */
    private void each(Question question) {
        for (var service : List.copyOf(services)) {
            try {
                question.to(service);
            } catch (SQLException e) {
                services.remove(service);
                failures.accept(service.name(), e);
            }
        }
    }

    private static <T> List<Told<T>> told(String service, Collection<T> facts) {
        return facts.stream().map(fact -> new Told<>(service, fact)).toList();
    }
}
