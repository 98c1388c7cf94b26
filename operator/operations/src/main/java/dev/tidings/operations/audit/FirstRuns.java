package dev.tidings.operations.audit;

import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.run.FirstRun;
import dev.tidings.internal.run.FirstRun.FollowUp;
import dev.tidings.internal.run.RunMark;
import dev.tidings.internal.store.ArchiveRecords.Evidence;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The messages that the next queues have got from a service, and that the service has lost. They show what its handlers
 * did before a restore (ADR 49). Not thread-safe.
 */
final class FirstRuns {

    /** Bounds the memory. */
    private static final int MOST = 300_000;

    /** Bounds the header of a message. */
    private static final int MOST_OF_ONE = 1_000;

    /** Allows for clocks that disagree. */
    private static final Duration MARGIN = Duration.ofHours(1);

    private static final String HAS_PROJECTIONS = "select from {schema}.event_projection limit 1";

    private final Subscriber repaired;
    private final Map<String, List<FollowUp>> byCause = new HashMap<>();
    private final Map<String, List<FollowUp>> byStem = new HashMap<>();
    private final List<FollowUp> behind = new ArrayList<>();
    private final Set<String> blindSpots = new TreeSet<>();
    private final Map<Subscriber, List<String>> typesOf = new HashMap<>();
    private int count;

    private FirstRuns(Subscriber repaired) {
        this.repaired = repaired;
    }

    static FirstRuns none(Subscriber repaired) {
        return new FirstRuns(repaired);
    }

    /** @param from the time of the first message that the repair gives */
    static FirstRuns of(Landscape landscape, Subscriber repaired, Instant from) throws SQLException {
        var runs = new FirstRuns(repaired);
        for (var archive : landscape.archives())
            if (archive.service().equals(repaired.service())) runs.read(landscape, archive, from.minus(MARGIN));
        return runs;
    }

    private void read(Landscape landscape, Archive own, Instant from) throws SQLException {
        var published = landscape.publicationsOf(own);
        var unseen = new TreeSet<String>();
        for (var each : published) if (each.isObserved()) unseen.add(each.type());
        for (var next : landscape.subscribers()) {
            if (ReturnAddress.isQueue(next.queue()) || landscape.way(own, next).broker() == Way.Broker.OTHER) continue;
            var fed = published.stream()
                    .filter(each -> next.bindings().stream().anyMatch(each::mayFeed))
                    .toList();
            for (var each : fed) unseen.remove(each.type());
            if (next.service().equals(own.service())) continue; // the restore has set it back too
            boolean hasAny = next.sources().stream().anyMatch(own.sources()::contains);
            if (hasAny) collect(own, next, from);
            if (hasAny || !fed.isEmpty()) judge(next);
        }
        unseen.removeAll(Unclaimed.neverReached(own));
        for (var type : unseen) blindSpots.add("no queue here gets " + type);
        if (!published.isEmpty() || count > 0) addOwnBlindSpots(landscape, own);
    }

    private void judge(Subscriber next) {
        if (next.state().evidence() == Evidence.NONE) blindSpots.add(next.queue() + " has no inbox");
        else if (!next.state().isUpToDate()) {
            behind.add(new FollowUp(next.queue(), "", null, next.types()));
        }
    }

    private void addOwnBlindSpots(Landscape landscape, Archive own) throws SQLException {
        if (own.places().databases().isEmpty()) blindSpots.add("an earlier release does not compare them");
        if (!own.service().query(HAS_PROJECTIONS, row -> true).isEmpty())
            blindSpots.add("the messages of its projections are compared only by the next audit");
        if (!landscape.unreadable().isEmpty()) blindSpots.add("this role cannot read all services");
    }

    private void collect(Archive own, Subscriber next, Instant from) throws SQLException {
        Received.readAll(next, from, messages -> {
            if (!own.sources().contains(messages.getFirst().source())) return;
            var unknown = own.unknown(messages);
            for (var each : messages) if (unknown.containsKey(each.id())) add(next, each);
        });
    }

    private void add(Subscriber next, Received message) {
        if (++count > MOST) {
            blindSpots.add("it has lost too many messages to compare all of them");
            return;
        }
        var mark = message.mark();
        if (mark == null)
            blindSpots.add("some of its messages have no mark of their run, like those of an earlier release");
        (mark == null ? byStem : byCause)
                .computeIfAbsent(mark == null ? RunMark.stemOf(message.id()) : mark.cause(), any -> new ArrayList<>(1))
                .add(new FollowUp(next.queue(), message.id(), mark, typesOf.computeIfAbsent(next, Subscriber::types)));
    }

    /** Returns null if nothing hints at a first run. */
    @Nullable
    FirstRun of(String id) {
        var all = Stream.concat(seen(id).limit(MOST_OF_ONE), behind.stream()).toList();
        return all.isEmpty() && blindSpots.isEmpty() ? null : new FirstRun(all);
    }

    /** Returns whether the next queues have something that this message has caused. */
    boolean hasRun(String id) {
        return seen(id).findAny().isPresent();
    }

    private Stream<FollowUp> seen(String id) {
        if (count == 0) return Stream.empty();
        return Stream.concat(
                byCause.getOrDefault(RunMark.causeOf(id), List.of()).stream(),
                byStem.getOrDefault(RunMark.stemOf(id), List.of()).stream());
    }

    /** Returns the sentences for the plan. */
    List<String> sentences() {
        var all = new ArrayList<String>();
        if (count > 0)
            all.add("The next queues have " + Sentences.count(count, "message") + " that "
                    + repaired.service().name()
                    + " has lost. If a handler now publishes other ones, it rolls back, and its message becomes a dead"
                    + " letter with the reason " + FirstRun.DIFFERS + ".");
        for (var each : behind)
            all.add(
                    each.queue()
                            + " is not known to have caught up, so it may still get messages from before a restore. Tidings cannot vouch that a handler of "
                            + repaired.queue()
                            + " decides as it did then, and parks its message only if it publishes a new subject. Let the queue catch up first.");
        if (!blindSpots.isEmpty())
            all.add("After a restore, Tidings cannot vouch that the handlers of " + repaired.queue() + " ("
                    + String.join(
                            ", ",
                            repaired.types().stream()
                                    .map(type -> type.isEmpty() ? "a pattern" : type)
                                    .toList())
                    + ") publish the same messages again: " + String.join("; ", blindSpots) + ".");
        return all;
    }
}
