package dev.tidings.operations.audit;

import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The archives and the queues of all services that a tool reaches, at one moment. Not thread-safe. */
final class Landscape {

    private static final String PUBLICATIONS =
            "select type, exchange, is_observed, kind from {schema}.service_publication";

    private static final Set<Fate> NEED_WAY =
            EnumSet.of(Fate.MISSING, Fate.ON_BROKER, Fate.UNREAD, Fate.QUEUE_LOST, Fate.UNWATCHED);

    private final List<Archive> archives = new ArrayList<>();
    private final List<Subscriber> subscribers = new ArrayList<>();
    private final List<Publication> publications = new ArrayList<>();
    private final List<Subscriber.Binding> broadcasts = new ArrayList<>();
    private final List<String> unreadable;
    private final Ways ways;

    record Publication(
            String service, @Nullable Archive archive, String type, String exchange, boolean isObserved, String kind) {

        /** A service that both reads and publishes a type records it only with its first message. */
        boolean mayFeed(Subscriber.Binding binding) {
            return type.equals(binding.type()) || (!exchange.isEmpty() && exchange.equals(binding.exchange()));
        }
    }

    Landscape(List<Service> services, List<String> unreadable) throws SQLException {
        this(services, unreadable, Long.MAX_VALUE);
    }

    /**
     * @param unreadable names the schemas of services that the role cannot read
     * @param mostPages bounds each search for messages that have reached a queue
     */
    Landscape(List<Service> services, List<String> unreadable, long mostPages) throws SQLException {
        this.unreadable = unreadable;
        this.ways = new Ways(subscribers, mostPages);
        for (var service : services) {
            var archive = Archive.of(service).orElse(null);
            if (archive != null) archives.add(archive);
            subscribers.addAll(Subscriber.allOf(service, archive));
            broadcasts.addAll(Subscriber.broadcastsOf(service));
            publications.addAll(service.query(
                    PUBLICATIONS,
                    row -> new Publication(
                            service.name(),
                            archive,
                            row.getString(1),
                            row.getString(2),
                            row.getBoolean(3),
                            row.getString(4))));
        }
    }

    List<Archive> archives() {
        return archives;
    }

    List<Subscriber> subscribers() {
        return subscribers;
    }

    List<Subscriber.Binding> broadcasts() {
        return broadcasts;
    }

    List<String> unreadable() {
        return unreadable;
    }

    /** Returns the events and commands that a service publishes, or may publish. */
    List<Publication> publicationsOf(Archive archive) {
        return publications.stream()
                .filter(each -> archive.equals(each.archive()) && !each.kind().equals("reply"))
                .toList();
    }

    Way way(Archive archive, Subscriber subscriber) throws SQLException {
        return ways.between(archive, subscriber);
    }

    /** Returns the messages that a queue declares, without those of another broker. */
    List<Archived> meantFor(Subscriber subscriber, List<Archived> messages) throws SQLException {
        var own = new ArrayList<Archived>();
        Archive last = null;
        boolean isOther = false;
        for (var each : messages) {
            if (!subscriber.gets(each.address())) continue;
            if (!each.archive().equals(last))
                isOther = way(each.archive(), subscriber).broker() == Way.Broker.OTHER;
            last = each.archive();
            if (!isOther) own.add(each);
        }
        return own;
    }

    /** Returns a fate for each message. Without a trace, it takes evidence of its way to be missing or under way. */
    List<Fate> fatesOf(Subscriber subscriber, List<Archived> messages) throws SQLException {
        var fates = new ArrayList<>(subscriber.fatesOf(messages));
        for (int i = 0; i < fates.size(); i++) {
            if (!NEED_WAY.contains(fates.get(i))) continue;
            var way = way(messages.get(i).archive(), subscriber);
            if (way.broker() != Way.Broker.SAME) fates.set(i, Fate.UNKNOWN_BROKER);
            else if (!subscriber.wasBoundFor(messages.get(i), way)) fates.set(i, Fate.UNKNOWN_BINDING);
        }
        return fates;
    }

    /** Returns a sentence for each service that may have queues which nobody sees. */
    List<String> unseen() {
        var all = new ArrayList<String>();
        for (var each : unreadable) all.add("This role cannot read " + each + ", so its queues are not audited.");
        for (var each : archives)
            if (each.places().hasMoved() && each.archived().contain(each.now()))
                all.add(
                        "The database of " + each.service().name()
                                + " was restored or restarted after the service's last run, so it may lack newer queues. Start the service, and audit again.");
        return all;
    }

    /** Says which messages for a queue no archive can have. */
    List<String> gapsOf(Subscriber subscriber, @Nullable Instant since) throws SQLException {
        var gaps = new TreeSet<String>();
        var foreign = new TreeSet<String>();
        for (var binding : subscriber.bindings()) {
            var feeding = new ArrayList<Publication>();
            for (var each : publications) if (each.mayFeed(binding) && mayReach(each, subscriber)) feeding.add(each);
            if (feeding.isEmpty())
                foreign.add(binding.type().isEmpty() ? binding.key().pattern() : binding.type());
            boolean isAnyObserved = feeding.stream().anyMatch(Publication::isObserved);
            for (var each : feeding)
                if (each.isObserved() || !isAnyObserved) gapOf(each, since).ifPresent(gaps::add);
        }
        // A service that only knows a type looks like its publisher.
        if (gaps.isEmpty() && foreign.isEmpty())
            for (var source : subscriber.sources())
                if (archives.stream().noneMatch(each -> each.sources().contains(source)))
                    foreign.add("the messages of " + source);
        if (!foreign.isEmpty())
            gaps.add("No archive here has " + String.join(", ", foreign)
                    + ". Is the publisher's database named, and may this role read it?"
                    + " If a service handles its own events, this ends when it publishes the first one.");
        return List.copyOf(gaps);
    }

    private boolean mayReach(Publication publication, Subscriber subscriber) throws SQLException {
        var archive = publication.archive();
        return archive == null
                ? publication.isObserved()
                : way(archive, subscriber).broker() != Way.Broker.OTHER;
    }

    private static Optional<String> gapOf(Publication publication, @Nullable Instant since) {
        var archive = publication.archive();
        if (archive == null)
            return Optional.of(
                    "Its publisher " + publication.service() + " keeps no archive. Set tidings.store.archive there.");
        var name = "The archive of " + publication.service();
        if (since != null
                && since.isBefore(archive.start())
                && !archive.archived().contain(since))
            return Optional.of(name + " begins only at " + archive.start().truncatedTo(ChronoUnit.SECONDS) + ".");
        return archive.archived().span(since == null ? archive.start() : since, archive.now())
                ? Optional.empty()
                : Optional.of(name + " was off for a time.");
    }
}
