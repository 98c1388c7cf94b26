package dev.tidings.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The committed events, and the committed effects of each queue's handlers, in commit order. */
final class Ledger {

    private final Map<String, Event> events = new LinkedHashMap<>();
    private final Map<String, Map<String, Event>> effects = new HashMap<>();
    private final Set<String> lostEvents = new HashSet<>();
    private final Map<String, Set<String>> lostMessages = new HashMap<>(); // by queue
    private @Nullable String violation;

    /** @param id the id of the message */
    record Event(String id, String subject, int number) {
        @Override
        public String toString() {
            return subject + "/" + number;
        }
    }

    void happened(Event event) {
        events.put(event.id(), event);
    }

    /** Excuses an event whose commit a failover loses: each queue may handle it once, at any time, or never. */
    void lost(String id) {
        lostEvents.add(id);
    }

    /** Excuses a message for one queue, because a failover has lost its effect, its retry or its dead letter. */
    void lost(String queue, String id) {
        if (!effectsOf(queue).containsKey(id))
            lostMessages.computeIfAbsent(queue, none -> new HashSet<>()).add(id);
    }

    /** Excuses a message for one queue that need not get it. */
    void unowed(String queue, String id) {
        lostMessages.computeIfAbsent(queue, none -> new HashSet<>()).add(id);
    }

    /** @param queue the queue of the handler */
    void handled(String queue, String id) {
        var event = events.get(id);
        if (event == null) violated(queue + " handled " + id + ", which never happened");
        else if (effects.computeIfAbsent(queue, none -> new LinkedHashMap<>()).putIfAbsent(id, event) != null)
            violated(queue + " handled " + event + " twice");
    }

    void violated(String what) {
        if (violation == null) violation = what;
    }

    /** Returns the first violation; null if there is none. */
    @Nullable
    String violation() {
        return violation;
    }

    int happened() {
        return events.size();
    }

    boolean isComplete(List<String> queues) {
        for (var queue : queues) {
            var done = effectsOf(queue);
            if (done.size() == events.size()) continue;
            var lost = lostMessages.getOrDefault(queue, Set.of());
            for (var id : events.keySet())
                if (!done.containsKey(id) && !lostEvents.contains(id) && !lost.contains(id)) return false;
        }
        return true;
    }

    /** Returns the events that no failover excuses. */
    private List<Event> owed(String queue, Map<String, Event> some) {
        var lost = lostMessages.getOrDefault(queue, Set.of());
        return some.values().stream()
                .filter(event -> !lostEvents.contains(event.id()) && !lost.contains(event.id()))
                .toList();
    }

    private Map<String, Event> effectsOf(String queue) {
        return effects.getOrDefault(queue, Map.of());
    }

    /** @param isOrdered whether a queue's handlers must get this event in the order of its subject */
    void judge(List<String> queues, BiPredicate<String, Event> isOrdered) {
        for (var queue : queues)
            for (var event : owed(queue, events))
                if (!effectsOf(queue).containsKey(event.id())) violated(queue + " never handled " + event);
        for (var queue : queues) {
            var expected = bySubject(owed(queue, events), event -> isOrdered.test(queue, event));
            var seen = bySubject(owed(queue, effectsOf(queue)), event -> isOrdered.test(queue, event));
            if (violation == null && !expected.equals(seen))
                violated(queue + " handled " + seen + ", but the events were " + expected);
        }
    }

    private static Map<String, List<Event>> bySubject(List<Event> events, Predicate<Event> counts) {
        var bySubject = new HashMap<String, List<Event>>();
        for (var event : events.stream().filter(counts).toList())
            bySubject
                    .computeIfAbsent(event.subject(), none -> new ArrayList<>())
                    .add(event);
        return bySubject;
    }
}
