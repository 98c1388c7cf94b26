package dev.tidings.testkit.memory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ArchiveSettings;
import dev.tidings.internal.store.EventLink;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.OutgoingMessage;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** The archive in memory. It has no limit of its size, and erases nothing. Guarded by the database. */
final class MemoryArchive implements ArchiveRecords {

    private final MemoryDatabase database;
    private final MemoryLanes lanes;
    private final TreeMap<Instant, Archived> messages = new TreeMap<>();
    private final Map<List<String>, History> types = new LinkedHashMap<>();
    private final Map<Source, Map<String, Instant>> readers = new LinkedHashMap<>();
    private final Set<String> publishers = new LinkedHashSet<>();
    private ArchiveSettings settings = ArchiveSettings.DEFAULT;

    /** Follows from the first report, so that a standby has the same. */
    private @Nullable UUID id;

    private Instant last = Instant.EPOCH;

    MemoryArchive(MemoryDatabase database, MemoryLanes lanes) {
        this.database = database;
        this.lanes = lanes;
    }

    private record Archived(Row row, OutgoingMessage message) {

        List<String> type() {
            var exchange = message.exchange();
            return List.of(
                    exchange,
                    exchange.isEmpty() ? message.routingKey() : "",
                    row.message().type());
        }
    }

    @Override
    public @Nullable View report(String instance, URI source, ArchiveSettings given) {
        return database.<@Nullable View>guarded(() -> {
            settings = given;
            publishers.add(source.toString());
            if (id == null)
                id = UUID.nameUUIDFromBytes(source.toString()
                        .concat(instance.substring(instance.lastIndexOf('/') + 1))
                        .getBytes(UTF_8));
            if (lanes.living().keySet().stream().anyMatch(other -> other.compareTo(instance) < 0)) return null;
            upkeep();
            var now = database.now().truncatedTo(ChronoUnit.MICROS);
            var until = now.minus(SETTLES);
            var sealed = types.values().stream().filter(each -> !each.first().isAfter(until));
            return new View(
                    id, List.copyOf(publishers), now, until, sealed.toList(), List.copyOf(readers.keySet()), false);
        });
    }

    @Override
    public void vacuum() {} // deleted messages take no space

    @Override
    public boolean upkeep() {
        database.change(() -> {
            var old =
                    messages.headMap(database.now().minus(settings.retention()).truncatedTo(ChronoUnit.HOURS), true);
            old.forEach((position, gone) -> types.computeIfPresent(
                    gone.type(),
                    (key, type) ->
                            new History(type.exchange(), type.queue(), type.type(), type.first(), position, false)));
            old.clear();
        });
        return false;
    }

    @Override
    public void add(List<Direct> sent) {
        database.change(() -> {
            for (var each : sent) if (each.isPromised()) add(each.message(), each.sentAt());
        });
    }

    /** Copies a row that has left the outbox. */
    void sent(MemoryRow row) {
        add(row.pending(), row.createdAt());
    }

    private void add(PendingMessage pending, Instant createdAt) {
        var message = pending.message();
        var properties = message.properties();
        last = Collections.max(List.of(database.now().truncatedTo(ChronoUnit.MICROS), last.plus(1, ChronoUnit.MICROS)));
        var identity = new Identity(
                String.valueOf(properties.appId()),
                String.valueOf(properties.messageId()),
                String.valueOf(properties.type()),
                requireNonNullElse(properties.timestamp(), createdAt));
        var link = EventLink.in(properties);
        var row = new Row(
                new Key(last, 0, 0),
                link == null ? createdAt : link.own().time(),
                message.routingKey(),
                pending.mustRoute(),
                identity,
                settings.withoutBodies().contains(identity.type()) ? -1 : message.body().length,
                pending.subject() == null ? null : new Line(pending.subject(), link != null));
        var archived = new Archived(row, message);
        messages.put(last, archived);
        if (!message.exchange().isEmpty() || pending.mustRoute())
            types.computeIfAbsent(
                    archived.type(), key -> new History(key.get(0), key.get(1), key.get(2), last, null, false));
    }

    @Override
    public Map<String, Instant> note(Source source, Map<String, Instant> reached) {
        return database.guarded(() -> {
            var before = Map.copyOf(readers.getOrDefault(source, Map.of()));
            reached.forEach((pattern, position) -> readers.computeIfAbsent(source, none -> new HashMap<>())
                    .merge(pattern, position, BinaryOperator.maxBy(Comparator.naturalOrder())));
            return before;
        });
    }

    @Override
    public List<String> patternsBeside(Source source) {
        return database.guarded(() -> readers.entrySet().stream()
                .filter(each -> each.getKey().exchange().equals(source.exchange())
                        && !each.getKey().equals(source))
                .flatMap(each -> each.getValue().keySet().stream())
                .toList());
    }

    @Override
    public Page list(Source source, Instant after, Instant until) {
        return database.guarded(() -> {
            var page = messages.subMap(after, false, until, true).values().stream()
                    .limit(PAGE)
                    .toList();
            var own = page.stream()
                    .filter(each -> each.message().exchange().equals(source.exchange())
                            && (!source.exchange().isEmpty()
                                    || each.row().routingKey().equals(source.queue())))
                    .map(Archived::row);
            return new Page(
                    own.toList(),
                    page.size() < PAGE ? until : page.getLast().row().key().position());
        });
    }

    @Override
    public List<OutgoingMessage> bodiesOf(List<Row> rows) {
        return database.guarded(() -> rows.stream()
                .map(row -> messages.get(row.key().position()))
                .filter(each -> each != null && each.row().bytes() >= 0)
                .map(Archived::message)
                .toList());
    }
}
