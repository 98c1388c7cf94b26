package dev.tidings.operations.sample;

import dev.tidings.operations.doctor.BrokerInspection;
import dev.tidings.operations.doctor.WatchedQueue;
import dev.tidings.operations.sample.Reading.Latest;
import dev.tidings.operations.sample.Reading.State;
import dev.tidings.operations.services.Database;
import dev.tidings.operations.services.Services;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The source of the sample that all viewers share. Each database and the broker are read on their own, so one that is
 * down does not hold the others back. Without a viewer, nothing is read. Thread-safe.
 */
public final class Samples implements AutoCloseable {

    private final Services services;
    private final InstantSource clock;
    private final SequencedMap<Database, Reading<DatabaseSample>> databases = new LinkedHashMap<>();
    private final BrokerInspection broker;
    private final Reading<BrokerSample> brokerReading;
    private volatile List<WatchedQueue> queues = List.of();
    private volatile @Nullable Joined joined;

    private record Joined(List<State> states, Sample sample) {}

    public Samples(Services services, InstantSource clock) {
        this.services = services;
        this.clock = clock;
        for (var each : services.databases())
            databases.put(
                    each, new Reading<>(() -> DatabaseSample.read(services, each), DatabaseSample::isDown, clock));
        this.broker = services.inspectBroker();
        this.brokerReading =
                new Reading<>(() -> BrokerSample.read(broker, queues), answer -> answer.outage() != null, clock);
    }

    /** Returns the latest sample, and begins the next one if it is due. */
    public Sample now(Patience patience) {
        var since = clock.instant();
        databases.values().forEach(Reading::want);
        var read = new LinkedHashMap<Database, Latest<DatabaseSample>>();
        databases.forEach((database, reading) -> read.put(database, latest(reading, patience, since)));
        var ofBroker = broker.isKnown() ? latest(brokerReading, read, patience, since) : null;
        var states = new ArrayList<State>();
        for (var each : read.values()) states.add(each.state());
        if (ofBroker != null) states.add(ofBroker.state());
        var last = joined;
        if (last != null && last.states().equals(states)) return last.sample();
        var parts = new SampleParts(since);
        read.forEach(parts::add);
        if (ofBroker != null) parts.add(broker, ofBroker);
        var sample = parts.join();
        joined = new Joined(states, sample);
        return sample;
    }

    private Latest<DatabaseSample> latest(Reading<DatabaseSample> reading, Patience patience, Instant since) {
        var names = services.names();
        reading.outdateIf(sample -> !sample.names().equals(names));
        return reading.latest(patience, since);
    }

    /** The databases name the queues, so the broker comes last. */
    private Latest<BrokerSample> latest(
            Reading<BrokerSample> reading,
            Map<Database, Latest<DatabaseSample>> read,
            Patience patience,
            Instant since) {
        var known = new ArrayList<WatchedQueue>();
        for (var each : read.values()) {
            var sample = each.value();
            if (sample != null) known.addAll(sample.checkup().queues());
        }
        queues = List.copyOf(known);
        reading.outdateIf(answer -> answer.outage() == null && !answer.asked().equals(known));
        return reading.latest(patience, since);
    }

    /** Notes an action, so that the next sample shows its effect. It reads nothing yet. */
    public void outdate() {
        databases.values().forEach(Reading::outdate);
        brokerReading.outdate();
    }

    @Override
    public void close() {
        databases.values().forEach(Reading::close);
        brokerReading.close();
        broker.close();
    }
}
