package dev.tidings.simulation;

import dev.tidings.internal.store.EventLog.EventRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The answers to appends, and the events that projections have applied, in commit order. */
final class EventLedger {

    private final Map<EventRequest, Answer> answered = new HashMap<>();
    private final Set<Commit> lost = new HashSet<>();
    private final Map<String, Map<String, List<Long>>> applied = new HashMap<>();
    private @Nullable String violation;

    private record Commit(EventRequest request, int server) {}

    private record Answer(Commit commit, long version) {}

    void violated(String what) {
        if (violation == null) violation = what;
    }

    /** Returns the first violation; null if there is none. */
    @Nullable
    String violation() {
        return violation;
    }

    /** @param version the version of the stream after the request's events */
    void answered(EventRequest request, int server, long version) {
        answered.put(request, new Answer(new Commit(request, server), version));
    }

    /** Excuses the answer of this server, because a failover has lost the request's events. */
    void lost(EventRequest request, int server) {
        lost.add(new Commit(request, server));
    }

    void applied(Applied effect) {
        var versions = applied.computeIfAbsent(effect.projection(), none -> new HashMap<>())
                .computeIfAbsent(effect.stream(), none -> new ArrayList<>());
        if (!versions.isEmpty() && versions.getLast() >= effect.version())
            violated(effect.projection() + " applied " + effect.stream() + " " + versions + " and then "
                    + effect.version());
        versions.add(effect.version());
    }

    /** Compares a read model with the events of its stream. */
    void judgeReadModel(String projection, String stream, List<Long> wanted) {
        var versions = applied.getOrDefault(projection, Map.of()).getOrDefault(stream, List.of());
        if (!versions.equals(wanted))
            violated(projection + " applied " + versions + " of " + stream + ", and the stream has " + wanted);
    }

    void judgeStream(String stream, List<EventRecord> events, Function<EventRecord, Entry> reader) {
        var versions = events.stream().map(EventRecord::version).toList();
        if (!versions.equals(LongStream.rangeClosed(1, events.size()).boxed().toList()))
            violated(stream + " has the versions " + versions);
        for (int i = 1; i < events.size(); i++)
            if (events.get(i).position() <= events.get(i - 1).position())
                violated(stream + " has position " + events.get(i).position() + " after "
                        + events.get(i - 1).position());
        for (var event : events) {
            var entry = reader.apply(event);
            if (entry.decidedAt() >= 0 && event.version() != entry.decidedAt() + entry.part())
                violated(stream + " has at version " + event.version() + " an event for another version: " + entry);
        }
    }

    /** @param found versions of the request's events in its stream */
    void judgeRequest(EventRequest request, List<Long> found) {
        var given = answered.get(request);
        var answer = given == null || lost.contains(given.commit()) ? null : Long.valueOf(given.version());
        if (found.isEmpty()) {
            if (answer != null) violated(request + " was answered with " + answer + " and is lost");
            return;
        }
        if (request.kind() == EventRequest.Kind.UNDONE) violated(request + " was rolled back and is there");
        long last = found.getLast();
        if (found.size() != request.parts() || last - found.getFirst() != request.parts() - 1)
            violated(request + " is there as " + found);
        if (answer != null && answer != EventRequest.KNOWN && answer != last)
            violated(request + " was answered with " + answer + " and is there as " + found);
    }
}
