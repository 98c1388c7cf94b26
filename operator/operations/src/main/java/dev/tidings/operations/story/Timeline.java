package dev.tidings.operations.story;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.internal.store.MessageHistory.Entry;
import dev.tidings.internal.store.MessageHistory.Event;
import dev.tidings.operations.story.Story.Chapter;
import dev.tidings.operations.story.Story.Told;
import dev.tidings.postgres.internal.monitoring.Unfinished;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a story as a tree of causes.
 *
 * @param messages each message is followed by those that it caused
 */
public record Timeline(List<Message> messages) {

    /**
     * @param cause the id of the message that caused this one, if it is known
     * @param parent the type of that message, or its id; null unless it is in this timeline
     * @param depth the number of its causes in this timeline
     * @param ended the time of its last event
     */
    public record Message(
            String id,
            @Nullable String type,
            @Nullable String subject,
            @Nullable String cause,
            @Nullable String parent,
            int depth,
            Instant began,
            Instant ended,
            List<Happening> events,
            List<Told<Waiting>> waiting) {

        public Duration took() {
            return Duration.between(began, ended);
        }

        public long failures() {
            return events.stream().filter(Happening::isFailure).count();
        }
    }

    /** @param isReplay whether the message was a dead letter of this queue before */
    public record Happening(String service, Entry entry, boolean isReplay) {

        public boolean isFailure() {
            return switch (entry.event()) {
                case RETRIED, DEAD_LETTER, NOT_PUBLISHED -> true;
                case PUBLISHED, UNROUTABLE, HANDLED, DUPLICATE -> false;
            };
        }
    }

    private record Placed(Chapter chapter, @Nullable String parent, int depth) {}

    static Timeline of(List<Told<Entry>> history, List<Told<Waiting>> waiting) {
        var rows = new HashMap<Told<Unfinished>, Told<Waiting>>();
        var unfinished = new ArrayList<Told<Unfinished>>();
        for (var each : waiting) {
            unfinished.add(new Told<>(each.schema(), each.fact().message()));
            rows.put(unfinished.getLast(), each);
        }
        return new Timeline(inOrder(Story.of(history, unfinished).chapters()).stream()
                .map(placed -> message(
                        placed,
                        placed.chapter().unfinished().stream().map(rows::get).toList()))
                .toList());
    }

    /** Messages that name each other as their cause have no root, so the earliest of them becomes one. */
    private static List<Placed> inOrder(List<Chapter> chapters) {
        var byCause = Story.byCause(chapters);
        var open = new ArrayDeque<Placed>();
        for (var root : byCause.getOrDefault(null, List.of())) open.add(new Placed(root, null, 0));
        for (var each : chapters) open.add(new Placed(each, null, 0));
        var seen = new HashSet<String>();
        var all = new ArrayList<Placed>();
        while (!open.isEmpty()) {
            var next = open.pop();
            if (!seen.add(next.chapter().id())) continue;
            all.add(next);
            for (var caused :
                    byCause.getOrDefault(next.chapter().id(), List.of()).reversed())
                open.push(new Placed(
                        caused,
                        requireNonNullElse(next.chapter().type(), next.chapter().id()),
                        next.depth() + 1));
        }
        return all;
    }

    private static Message message(Placed placed, List<Told<Waiting>> waiting) {
        var chapter = placed.chapter();
        var dead = new HashSet<String>();
        var events = new ArrayList<Happening>();
        for (var told : chapter.events()) {
            var entry = told.fact();
            events.add(new Happening(
                    told.schema(), entry, entry.event() != Event.PUBLISHED && dead.remove(entry.place())));
            if (entry.event() == Event.DEAD_LETTER) dead.add(entry.place());
        }
        var began = chapter.began();
        var ended = events.isEmpty() ? began : events.getLast().entry().at();
        return new Message(
                chapter.id(),
                chapter.type(),
                chapter.subject(),
                chapter.causationId(),
                placed.parent(),
                placed.depth(),
                began,
                ended,
                events,
                waiting);
    }

    /** Returns only these messages, their effects, the others of their subjects, and the causes of all these. */
    Timeline around(Set<String> ids) {
        var subjects = new HashSet<String>();
        for (var each : messages) if (ids.contains(each.id()) && each.subject() != null) subjects.add(each.subject());
        var kept = new HashSet<>(ids);
        for (var each : messages) if (kept.contains(each.cause())) kept.add(each.id());
        for (var each : messages) if (subjects.contains(each.subject())) kept.add(each.id());
        for (var each : messages.reversed())
            if (kept.contains(each.id()) && each.cause() != null) kept.add(each.cause());
        return new Timeline(
                messages.stream().filter(each -> kept.contains(each.id())).toList());
    }

    /** Returns the time of the first event. The timeline must have a message. */
    public Instant began() {
        return messages.stream()
                .map(Message::began)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Returns the time from the first event to the last one. The timeline must have a message. */
    public Duration took() {
        // The time of a scheduled message is when it is due, so only events count.
        var began = began();
        var ended = messages.stream()
                .filter(message -> !message.events().isEmpty())
                .map(Message::ended)
                .max(Comparator.naturalOrder());
        return Duration.between(began, ended.orElse(began));
    }

    public List<Told<Waiting>> waiting() {
        return messages.stream().flatMap(each -> each.waiting().stream()).toList();
    }

    /** Returns false if only waiting messages are known. */
    public boolean hasEvents() {
        return messages.stream().anyMatch(each -> !each.events().isEmpty());
    }

    public long failures() {
        return messages.stream().mapToLong(Message::failures).sum();
    }

    /** Returns the services that took part, in the order of the timeline. */
    public List<String> services() {
        return messages.stream()
                .flatMap(each -> Stream.concat(
                        each.events().stream().map(Happening::service),
                        each.waiting().stream().map(Told::schema)))
                .distinct()
                .toList();
    }
}
