package dev.tidings.operations.audit;

import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The archives and the queues of all services that a tool reaches, at one moment. Not thread-safe. */
final class Landscape {

    private static final String PUBLICATIONS = "select type, exchange, is_observed from {schema}.service_publication";

    private final List<Archive> archives = new ArrayList<>();
    private final List<Subscriber> subscribers = new ArrayList<>();
    private final List<Publication> publications = new ArrayList<>();
    private final List<String> outdated = new ArrayList<>();

    private record Publication(
            String service, @Nullable Archive archive, String type, String exchange, boolean isObserved) {

        /** A service that both reads and publishes a type records it only with its first message. */
        boolean mayFeed(Subscriber.Binding binding) {
            return type.equals(binding.type()) || (!exchange.isEmpty() && exchange.equals(binding.exchange()));
        }
    }

    Landscape(List<Service> services) throws SQLException {
        for (var service : services) {
            var archive = Archive.of(service).orElse(null);
            if (archive != null) archives.add(archive);
            if (Archive.hasTables(service))
                subscribers.addAll(Subscriber.allOf(service, archive == null ? Periods.NONE : archive.stable()));
            else outdated.add(service.name());
            publications.addAll(service.query(
                    PUBLICATIONS,
                    row -> new Publication(
                            service.name(), archive, row.getString(1), row.getString(2), row.getBoolean(3))));
        }
    }

    List<Archive> archives() {
        return archives;
    }

    List<Subscriber> subscribers() {
        return subscribers;
    }

    /** Returns the services whose tables are older than the archive. */
    List<String> outdated() {
        return outdated;
    }

    /** Says which messages for a queue no archive can have. */
    List<String> gapsOf(Subscriber subscriber, @Nullable Instant since) throws SQLException {
        var gaps = new TreeSet<String>();
        var foreign = new TreeSet<String>();
        for (var binding : subscriber.bindings()) {
            var feeding = publications.stream()
                    .filter(each -> each.mayFeed(binding) && (each.isObserved() || each.archive() != null))
                    .toList();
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
                    + ". Is the publisher's database named, and may this role read it?");
        return List.copyOf(gaps);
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
