package dev.tidings.testkit.memory;

import static java.util.stream.Collectors.groupingBy;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.spi.store.Backlog;
import dev.tidings.spi.store.Backlog.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The backlogs of an in-memory store. */
final class MemoryBacklogs {

    private final MemoryDatabase database;
    private final MemoryOutbox outbox;
    private final MemorySchedule schedule;
    private final MemoryUnhandled unhandled;
    private final MemorySagas sagas;
    private final MemoryProjections projections;

    MemoryBacklogs(
            MemoryDatabase database,
            MemoryOutbox outbox,
            MemorySchedule schedule,
            MemoryUnhandled unhandled,
            MemorySagas sagas,
            MemoryProjections projections) {
        this.database = database;
        this.outbox = outbox;
        this.schedule = schedule;
        this.unhandled = unhandled;
        this.sagas = sagas;
        this.projections = projections;
    }

    /** One entry of a backlog. */
    record Waiting(Place place, String name, Instant since) {

        private record Group(Place place, String name) {}

        private Group group() {
            return new Group(place, name);
        }
    }

    List<Backlog> now() {
        database.lock();
        try {
            var now = database.now();
            return Stream.of(
                            outbox.waiting(),
                            schedule.waiting(now),
                            unhandled(),
                            sagas.waiting(now),
                            projections.waiting())
                    .flatMap(Function.identity())
                    .collect(groupingBy(Waiting::group))
                    .entrySet()
                    .stream()
                    .map(each -> backlog(each.getKey(), each.getValue(), now))
                    .toList();
        } finally {
            database.unlock();
        }
    }

    private Stream<Waiting> unhandled() {
        return unhandled.rows(UnhandledFilter.ALL).flatMap(row -> switch (row.state) {
            case RETRY -> Stream.of(new Waiting(Place.RETRIES, row.queue(), row.publishedAt()));
            case BEHIND -> Stream.of(new Waiting(Place.BLOCKED, row.queue(), row.publishedAt()));
            case DEAD -> Stream.of(new Waiting(Place.DEAD_LETTERS, row.queue(), row.diedAt()));
            case DISCARDED -> Stream.empty();
        });
    }

    private static Backlog backlog(Waiting.Group group, List<Waiting> waiting, Instant now) {
        var oldest = waiting.stream()
                .map(Waiting::since)
                .min(Comparator.naturalOrder())
                .map(since -> Duration.between(since, now))
                .orElse(null);
        return new Backlog(group.place(), group.name(), Math.min(waiting.size(), Backlog.BOUND), oldest);
    }
}
