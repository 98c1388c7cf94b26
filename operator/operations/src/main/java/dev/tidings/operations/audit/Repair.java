package dev.tidings.operations.audit;

import static java.util.stream.Collectors.joining;

import dev.tidings.internal.store.ArchiveRecords.Evidence;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.audit.RepairPlan.Choice;
import dev.tidings.operations.services.Answers;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives one queue its missing messages, in the order of publishing. It keeps no state in the database: a second repair
 * finds the messages that the first has stored. Not thread-safe.
 */
public final class Repair {

    /** Bounds the memory. An ordered queue with more subjects to repair takes several rounds. */
    private static final int MOST_SUBJECTS = 200_000;

    /** A pause reaches all instances within five seconds. */
    private static final String UNTIL_PAUSED = """
        select (extract(epoch from p.since + interval '6 seconds' - clock_timestamp()) * 1000)::bigint
          from {schema}.subscription_pause p
         where p.queue = ? and exists (select from {schema}.service_running() r where p.queue = any(r.queues))""";

    private static final String MAY_WRITE = """
        select where has_table_privilege('{schema}.unhandled', 'insert') and current_setting('transaction_read_only') = 'off'""";

    private final Landscape landscape;
    private final Subscriber subscriber;
    private final @Nullable Instant since;
    private final List<String> gaps;
    private final Map<Choice, Long> counts = new EnumMap<>(Choice.class);

    /** For subjects with a message to give: the last later one that has reached the subscriber. */
    private final Map<Line, Archived.Key> overtakers = new HashMap<>();

    private Archived.@Nullable Key endOfRound;
    private @Nullable Instant lastWithRandomIds;
    private @Nullable Instant lastForgotten;
    private @Nullable Instant firstGiven;
    private @Nullable Fate withoutWay;
    private FirstRuns firstRuns;
    private StoredRuns storedRuns;

    /** Order holds for the messages of one publisher with one subject. */
    private record Line(Archive archive, @Nullable String subject) {
        static Line of(Archived message) {
            return new Line(message.archive(), message.subject());
        }
    }

    private interface Visit {
        /** @param choice null if the subscriber has the message, or had it */
        void to(Archived message, @Nullable Choice choice) throws SQLException;
    }

    private Repair(Landscape landscape, Subscriber subscriber, @Nullable Instant since) throws SQLException {
        this.gaps = landscape.gapsOf(subscriber, since);
        this.landscape = landscape;
        this.subscriber = subscriber;
        this.since = since;
        this.firstRuns = FirstRuns.none(subscriber);
        this.storedRuns = new StoredRuns(subscriber, List.of());
    }

    /**
     * Plans a repair. It changes nothing.
     *
     * @param service null if only one has the queue
     * @param since limits the repair, and adds the events from before the queue was bound; null for neither
     * @throws RepairRefusal if it could double an effect or break an order
     */
    public static Repair of(Answers<Service> services, @Nullable String service, String queue, @Nullable Instant since)
            throws SQLException, InterruptedException {
        if (!services.outages().isEmpty()) {
            var outage = services.outages().getFirst();
            throw new RepairRefusal("No data from " + outage.about() + ": " + outage.reason() + ". " + outage.remedy());
        }
        var found = find(new Landscape(services.values(), services.unreadable()), service, queue);
        for (long millis : found.service().query(UNTIL_PAUSED, row -> row.getLong(1), queue))
            Thread.sleep(Math.clamp(millis, 0, 6_000));
        var landscape = new Landscape(services.values(), services.unreadable());
        var repair = new Repair(landscape, find(landscape, service, queue), since);
        repair.survey();
        repair.readFirstRuns();
        repair.requireWay();
        return repair;
    }

    private void readFirstRuns() throws SQLException {
        var stored = StoredRuns.of(subscriber);
        var from = Stream.concat(Stream.ofNullable(firstGiven), stored.start().stream())
                .min(Comparator.naturalOrder());
        if (from.isEmpty()) return;
        firstRuns = FirstRuns.of(landscape, subscriber, from.get());
        storedRuns = stored.thatHaveRun(firstRuns);
    }

    private static Subscriber find(Landscape landscape, @Nullable String service, String queue) {
        var found = landscape.subscribers().stream()
                .filter(each -> each.queue().equals(queue)
                        && (service == null || each.service().name().equals(service)))
                .toList();
        if (found.isEmpty())
            throw new RepairRefusal("No service here has recorded the queue " + queue
                    + ". Check its name. A new subscriber must start once, with its queue paused.");
        if (found.size() > 1)
            throw new RepairRefusal("Several services have the queue " + queue + ". Choose one with --service: "
                    + found.stream().map(each -> each.service().name()).collect(joining(", ")) + ".");
        var evidence = found.getFirst().state().evidence();
        if (evidence == null)
            throw new RepairRefusal(
                    "The service of " + queue
                            + " has no stable ids, so its handlers would publish their messages twice. Correct the data by hand, and set tidings.store.archive for the next time.");
        if (evidence == Evidence.NONE)
            throw new RepairRefusal("Nobody knows what " + queue + " lacks: " + Fate.NO_INBOX.reason() + ".");
        return found.getFirst();
    }

    public RepairPlan plan() {
        var notes = new ArrayList<>(gaps);
        if (counts.containsKey(Choice.HISTORY) && subscriber.isBoundByOthers())
            notes.add(
                    "Tidings is not known to have made the bindings of this queue. Check that they are as wide as its service declares.");
        int guarded = storedRuns.rows().size();
        if (guarded > 0)
            notes.add(
                    Sentences.count(guarded, "message")
                            + ": waiting in the store, but handled once before a restore. The repair lets their next attempt be compared with that run.");
        if (guarded > 0 || firstGiven != null) notes.addAll(firstRuns.sentences());
        return RepairPlan.of(subscriber, counts, overtakers.size(), notes, guarded);
    }

    private void requireWay() {
        if (withoutWay != null && plan().isEmpty())
            throw new RepairRefusal("Nobody knows whether the broker would have given "
                    + Sentences.count(counts.getOrDefault(Choice.NO_WAY, 0L), "message") + " to " + subscriber.queue()
                    + ": " + withoutWay.reason() + ".");
    }

    private void survey() throws SQLException {
        counts.clear();
        overtakers.clear();
        endOfRound = null;
        var open = new HashSet<Line>();
        scan((message, choice) -> {
            if (choice != null) counts.merge(choice, 1L, Long::sum);
            if (!isOrdered(message)) return;
            if (choice == null && open.contains(Line.of(message))) overtakers.put(Line.of(message), message.key());
            if (choice == null || !choice.isGiven || endOfRound != null) return;
            open.add(Line.of(message));
            if (open.size() == MOST_SUBJECTS) endOfRound = message.key();
        });
        refuseUpTo(lastWithRandomIds, "had no stable ids, so its handlers could publish their messages twice");
        refuseUpTo(lastForgotten, "has forgotten which messages it has handled, so they could take effect twice");
        if (plan().messages() > 0) RepairWriter.requireStandstill(subscriber);
    }

    private void refuseUpTo(@Nullable Instant last, String why) {
        if (last == null) return;
        var next = last.truncatedTo(ChronoUnit.MILLIS).plusMillis(1);
        throw new RepairRefusal("For times before " + next + ", the service of " + subscriber.queue() + " " + why
                + ". Correct that data by hand, and repair any later messages with --since " + next + ".");
    }

    private boolean isOrdered(Archived message) {
        return subscriber.state().isOrdered() && message.subject() != null;
    }

    /** On an ordered queue, no message may pass one that is left out and may still come from the broker. */
    private void scan(Visit visit) throws SQLException {
        var awaited = new HashSet<Line>();
        var messages = new MergedArchives(
                landscape.archives(), since == null || subscriber.state().isOrdered() ? Instant.EPOCH : since);
        for (var page = messages.next(); !page.isEmpty(); page = messages.next()) {
            var own = landscape.meantFor(
                    subscriber, page.stream().filter(Archived::isPromised).toList());
            var fates = landscape.fatesOf(subscriber, own).iterator();
            for (var message : own) {
                var fate = fates.next();
                if (fate == Fate.BEFORE_BINDING
                        && (message.address().isCommand() || (since != null && !isChosen(message)))) continue;
                var choice = choose(message, checked(message, fate));
                if (choice != null && isOrdered(message)) {
                    if (choice.isGiven && (awaited.size() == MOST_SUBJECTS || awaited.contains(Line.of(message))))
                        choice = Choice.BEHIND;
                    if (!choice.isGiven
                            && !subscriber.hasPassed(message)
                            && awaited.size() < MOST_SUBJECTS
                            && fate != Fate.BEFORE_BINDING) awaited.add(Line.of(message));
                }
                visit.to(message, choice);
            }
        }
    }

    private boolean isChosen(Archived message) {
        return since != null && !message.createdAt().isBefore(since);
    }

    /** A queue that is new has no evidence of its bindings, so a person who asks for its history must vouch for them. */
    private Fate checked(Archived message, Fate fate) throws SQLException {
        if (fate != Fate.BEFORE_BINDING && fate != Fate.UNRECORDED) return fate;
        var way = landscape.way(message.archive(), subscriber);
        if (since == null) return fate;
        if (way.broker() != Way.Broker.SAME) return Fate.UNKNOWN_BROKER;
        return message.address().exchange().isEmpty()
                        || way.mayCarry(message)
                        || subscriber
                                .state()
                                .boundSince()
                                .isBefore(subscriber.state().at())
                ? fate
                : Fate.UNKNOWN_BINDING;
    }

    private @Nullable Choice choose(Archived message, Fate fate) {
        var choice = switch (fate) {
            case HANDLED, PARKED, DISCARDED, STORED -> null;
            case MISSING -> Choice.MISSING;
            case ON_BROKER, UNREAD, QUEUE_LOST -> subscriber.state().isRunning() ? Choice.UNDER_WAY : Choice.UNREAD;
            case BEFORE_BINDING, UNRECORDED, UNWATCHED -> since == null ? Choice.UNBOUND : Choice.HISTORY;
            case FORGOTTEN, NO_INBOX, NO_ARCHIVE -> Choice.UNKNOWN;
            case UNKNOWN_BROKER, UNKNOWN_BINDING -> Choice.NO_WAY;
        };
        if (choice == null) return null;
        if (since != null && !isChosen(message)) return Choice.EARLIER;
        if (since != null && fate == Fate.FORGOTTEN) lastForgotten = message.createdAt();
        if (choice == Choice.NO_WAY) withoutWay = fate;
        if (!choice.isGiven) return choice;
        if (message.bytes() < 0) return Choice.NO_BODY;
        if (subscriber.hadRandomIds(message)) lastWithRandomIds = message.createdAt();
        if (firstGiven == null) firstGiven = message.createdAt();
        return choice;
    }

    /**
     * Stores the messages for the subscriber, in small transactions. Call it right after {@link #of}.
     *
     * @param progress gets the number of stored messages after each transaction; its exception ends the repair
     * @return that number
     */
    public long run(String who, String why, LongConsumer progress) throws SQLException {
        if (subscriber.service().query(MAY_WRITE, row -> true).isEmpty())
            throw new RepairRefusal("This role may only read the tables of " + subscriber.queue()
                    + ". A repair needs the rights of its service, on the primary.");
        storedRuns.tell(firstRuns, new Action(who, "repair", "stored messages of " + subscriber.queue(), why));
        var writer = new RepairWriter(
                subscriber,
                since,
                new Action(
                        who, "repair", "queue " + subscriber.queue() + (since == null ? "" : " since " + since), why),
                progress,
                firstRuns);
        for (long before = -1; plan().messages() > 0 && writer.stored() > before; ) {
            before = writer.stored();
            var end = endOfRound;
            scan((message, choice) -> {
                if (choice == null
                        || !choice.isGiven
                        || (end != null && message.key().compareTo(end) > 0)) return;
                writer.add(
                        message,
                        overtakers.getOrDefault(Line.of(message), message.key()).compareTo(message.key()) > 0);
            });
            writer.flush();
            if (end == null) break;
            survey();
        }
        return writer.stored();
    }
}
