package dev.tidings.internal.consumer;

import dev.tidings.Subscription;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.store.Announcements;
import dev.tidings.internal.store.Announcements.Announcement;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageContracts;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces the message types that the subscriptions read, as soon as the database answers.
 *
 * <p>Each version of an application announces under a name of its own, and renews its announcements every minute. A
 * running version removes the others when they stop renewing. So the last version stays when all have stopped.
 */
public final class ContractAnnouncer implements Chore {

    private static final Logger log = LoggerFactory.getLogger(ContractAnnouncer.class);

    private static final Duration RENEWAL = Duration.ofMinutes(1);
    private static final int SILENT_ROUNDS = 5;

    private final Announcements announcements;
    private final String source;
    private final List<Subscription> subscriptions;
    private final MessageContracts contracts;
    private final MessageFormat format;
    private final Environment environment;

    private final Map<String, Sighting> others = new HashMap<>();
    private List<Reading> reads = List.of();
    private String application = "";

    private record Reading(String queue, String type, String version, String contract) {}

    /** The last renewal of another version, and the number of rounds since it was first seen. */
    private record Sighting(Instant renewal, int silentRounds) {}

    public ContractAnnouncer(
            Announcements announcements,
            URI source,
            Collection<? extends Subscription> subscriptions,
            MessageContracts contracts,
            MessageFormat format,
            Environment environment) {
        this.announcements = announcements;
        this.source = source.toString();
        this.subscriptions = List.copyOf(subscriptions);
        this.contracts = contracts;
        this.format = format;
        this.environment = environment;
    }

    @Override
    public Duration run() {
        if (application.isEmpty()) describe();
        var seen = Map.copyOf(others);
        others.clear(); // after a failure the count begins again, because the others may have failed too
        var now = environment.now();
        announcements.replace(
                application,
                reads.stream()
                        .map(each ->
                                new Announcement(application, each.queue, each.type, each.version, each.contract, now))
                        .toList());
        removeStopped(seen);
        return RENEWAL;
    }

    /** Counts rounds and compares no times, because the clocks of instances may differ. */
    private void removeStopped(Map<String, Sighting> seen) {
        var renewals = new HashMap<String, Instant>();
        for (var each : announcements.list())
            if (each.application().startsWith(source + " ")
                    && !each.application().equals(application)) renewals.put(each.application(), each.since());
        var sightings = new HashMap<String, Sighting>();
        renewals.forEach((other, renewal) -> {
            var last = seen.get(other);
            int silence = last != null && last.renewal.equals(renewal) ? last.silentRounds + 1 : 0;
            if (silence >= SILENT_ROUNDS) announcements.replace(other, List.of());
            else sightings.put(other, new Sighting(renewal, silence));
        });
        others.putAll(sightings);
    }

    /** Sorts the types, so that all instances of a version get the same name and write their rows in the same order. */
    private void describe() {
        reads = subscriptions.stream()
                .flatMap(this::readings)
                .sorted(Comparator.comparing(Reading::queue).thenComparing(Reading::type))
                .toList();
        var all = reads.stream()
                .map(each -> String.join("\n", each.queue, each.type, each.version, each.contract))
                .collect(Collectors.joining("\n"));
        application = source + " " + UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8));
    }

    /** A handler of a pattern reads each version, so it has no contract. */
    private Stream<Reading> readings(Subscription subscription) {
        var queue = subscription.queue();
        return Stream.concat(
                QueueSubscription.from(subscription).types().all().stream().map(type -> reading(queue, type)),
                QueueSubscription.from(subscription).patterns().stream()
                        .map(pattern -> new Reading(queue, pattern.announced(), "any", "")));
    }

    /** Leaves the contract empty if the type cannot be described. Publishers then see that it is unknown. */
    private Reading reading(String queue, MessageType type) {
        var contract = "";
        try {
            if (!type.isEventClass()) contract = contracts.describe(type, format);
        } catch (RuntimeException e) {
            log.warn("cannot describe contract, queue={} type={}: {}", queue, type.name(), e.toString());
        }
        return new Reading(queue, type.name(), type.version(), contract);
    }
}
