package dev.tidings.cli.contract;

import static java.util.Comparator.comparing;

import dev.tidings.cli.text.Table;
import dev.tidings.contracts.Contract;
import dev.tidings.contracts.Readability;
import dev.tidings.internal.store.Announcements.Announcement;
import dev.tidings.internal.subscription.RoutePattern;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;

/** The queues that get a type of message, and whether their subscribers can read one version of it. */
final class Subscribers {

    private static final String NOBODY = "-";

    /** The end of the name that the queue of a broadcast has in one instance. */
    private static final Pattern TEMPORARY = Pattern.compile("\\.tmp-\\p{XDigit}{10}$");

    private final List<Subscriber> all;

    private Subscribers(List<Subscriber> all) {
        this.all = all;
    }

    /**
     * One version of the subscriber of a queue.
     *
     * @param service the schema of the service
     * @param reads the version that it announces
     */
    private record Subscriber(String queue, String service, String reads, Readability readability) {

        String verdict() {
            return switch (readability) {
                case Readability.Fine fine -> "fine";
                case Readability.Breaks breaks -> "breaks";
                case Readability.Unknown unknown -> "unknown";
            };
        }

        String why() {
            return switch (readability) {
                case Readability.Fine fine -> "";
                case Readability.Breaks breaks -> String.join("; ", breaks.why());
                case Readability.Unknown unknown -> unknown.why();
            };
        }
    }

    /**
     * @param versions all accepted contracts of the type
     * @param unread the schemas that lack tables, such as those of an earlier release
     * @param bound the queues that get the messages; null without the management plug-in
     */
    static Subscribers of(
            Contract published,
            List<Contract> versions,
            List<StoreInspection> stores,
            List<String> unread,
            @Nullable Set<String> bound) {
        var all = new ArrayList<Subscriber>();
        for (var store : stores) {
            var announcements = store.announcements().list();
            for (var each : announcements) {
                if (readsUndecoded(each, published, announcements))
                    all.add(new Subscriber(each.queue(), store.schema(), each.version(), new Readability.Fine()));
                if (!each.type().equals(published.type())) continue;
                var readability = Readability.of(published, each.contract(), versions);
                all.add(new Subscriber(each.queue(), store.schema(), each.version(), readability));
            }
            if (bound == null && announcements.isEmpty()) addSilent(all, store);
        }
        for (var schema : unread)
            all.add(new Subscriber(
                    NOBODY, schema, NOBODY, new Readability.Unknown("its schema lacks tables, so it was not read")));
        if (bound != null) addUnknown(all, bound);
        all.sort(comparing(Subscriber::queue).thenComparing(Subscriber::service).thenComparing(Subscriber::reads));
        return new Subscribers(all.stream().distinct().toList());
    }

    /** Returns whether a handler of a pattern gets the messages, because their type has no handler beside it. */
    private static boolean readsUndecoded(Announcement announced, Contract published, List<Announcement> all) {
        var pattern = RoutePattern.announcedAs(announced.type());
        return pattern != null
                && !published.exchange().isEmpty()
                && published.exchanges().stream()
                        .anyMatch(exchange -> pattern.overlaps(new RoutePattern(exchange, published.routingKey())))
                && all.stream()
                        .noneMatch(other -> other.application().equals(announced.application())
                                && other.queue().equals(announced.queue())
                                && other.type().equals(published.type()));
    }

    /**
     * Adds the queues of a service without announcements, because it may read any type. Skips queues that are no longer
     * in use.
     */
    private static void addSilent(List<Subscriber> all, StoreInspection store) {
        for (var queue : store.busyConsumers())
            all.add(new Subscriber(
                    queue, store.schema(), NOBODY, new Readability.Unknown("its service announces nothing")));
    }

    private static void addUnknown(List<Subscriber> all, Collection<String> bound) {
        var known = new HashSet<String>();
        for (var subscriber : all) known.add(subscriber.queue());
        for (var queue : bound)
            if (!known.contains(queue)
                    && !known.contains(TEMPORARY.matcher(queue).replaceFirst("")))
                all.add(new Subscriber(
                        queue,
                        NOBODY,
                        NOBODY,
                        new Readability.Unknown("it gets the messages, and nobody has announced that it reads them")));
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    boolean areFine() {
        return all.stream().allMatch(subscriber -> subscriber.readability() instanceof Readability.Fine);
    }

    boolean anyBreaks() {
        return all.stream().anyMatch(subscriber -> subscriber.readability() instanceof Readability.Breaks);
    }

    Table table(Table table) {
        for (var each : all) table.row(each.queue(), each.service(), each.reads(), each.verdict(), each.why());
        return table;
    }

    void addTo(ArrayNode array) {
        for (var each : all)
            array.addObject()
                    .put("queue", each.queue())
                    .put("service", each.service())
                    .put("reads", each.reads())
                    .put("verdict", each.verdict())
                    .put("why", each.why());
    }
}
