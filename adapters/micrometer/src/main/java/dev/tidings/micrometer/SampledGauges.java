package dev.tidings.micrometer;

import dev.tidings.BrokerStatus;
import dev.tidings.CircuitBreaker;
import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.micrometer.GaugeRows.Row;
import dev.tidings.spi.monitoring.QueueSample;
import dev.tidings.spi.monitoring.QueueSample.Certainty;
import dev.tidings.spi.monitoring.Sample;
import dev.tidings.spi.store.Backlog;
import dev.tidings.spi.store.Backlog.Place;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gauges that show the last sample. Reading them causes no queries. */
final class SampledGauges {

    private static final String QUEUE = "queue";

    /** Places with one series for each queue. Other places have one series; a saga gets its own when it first waits. */
    private static final Set<Place> BY_QUEUE = Set.of(Place.RETRIES, Place.BLOCKED, Place.DEAD_LETTERS);

    private static final Set<Place> SINGLE = Set.of(Place.OUTBOX, Place.SCHEDULED);

    private final GaugeRows troubles;
    private final GaugeRows pending;
    private final GaugeRows oldest;
    private final GaugeRows budgets;
    private final GaugeRows expected;
    private final GaugeRows busy;
    private final GaugeRows stuck;
    private final GaugeRows breakers;
    private final GaugeRows lanes;
    private final GaugeRows connected;

    SampledGauges(MeterRegistry registry) {
        this.troubles = gauge(registry, MetricNames.TROUBLE, "Work that waits or sticks; absent while all is well");
        this.pending = gauge(registry, MetricNames.PENDING, "Waiting messages, by place");
        this.oldest = seconds(registry, MetricNames.OLDEST_AGE, "Age of the oldest waiting message, by place");
        this.budgets =
                seconds(registry, MetricNames.AGE_BUDGET, "Age budget of the messages, for queues that have one");
        this.expected =
                gauge(registry, MetricNames.SUBSCRIPTION_EXPECTED, "1 for each queue that this instance consumes");
        this.busy = gauge(registry, MetricNames.HANDLERS_BUSY, "Handlers that are running");
        this.stuck = gauge(registry, MetricNames.HANDLERS_STUCK, "Handlers that do not return");
        this.breakers = gauge(registry, MetricNames.BREAKER_STATE, "1 for the current state of a circuit breaker");
        this.lanes = gauge(registry, MetricNames.LANES_OWNED, "Lanes of the outbox that this instance relays");
        this.connected =
                gauge(registry, MetricNames.BROKER_CONNECTED, "1 while this instance is connected to the broker");
    }

    private static GaugeRows gauge(MeterRegistry registry, String name, String description) {
        return new GaugeRows(registry, name, description, null);
    }

    private static GaugeRows seconds(MeterRegistry registry, String name, String description) {
        return new GaugeRows(registry, name, description, "seconds");
    }

    void update(Sample sample) {
        var waiting = new ArrayList<Row>();
        var ages = new ArrayList<Row>();
        var allowed = new ArrayList<Row>();
        var consumers = new ArrayList<Row>();
        var handlers = new ArrayList<Row>();
        var stuckHandlers = new ArrayList<Row>();
        var states = new ArrayList<Row>();
        for (var queue : sample.queues()) {
            var tags = Tags.of(MetricNames.DESTINATION, queue.queue());
            consumers.add(new Row(tags, 1));
            handlers.add(new Row(tags, queue.busyHandlers()));
            stuckHandlers.add(new Row(tags, queue.stuckHandlers()));
            var budget = queue.ageBudget();
            if (budget != null) allowed.add(new Row(tags, budget.toMillis() / 1e3));
            var state = queue.circuitBreaker();
            if (state != null) addBreaker(states, tags, state);
            addQueue(waiting, ages, queue);
        }
        // A series that vanished would raise the alert for an absent subscription.
        for (var queue : sample.formerQueues()) consumers.add(new Row(Tags.of(MetricNames.DESTINATION, queue), 0));
        var backlogs = sample.backlogs();
        if (backlogs != null) // no value while the database does not answer: 0 would be wrong
        for (var backlog : withZeros(backlogs, sample.queues())) addBacklog(waiting, ages, backlog);
        troubles.show(rowsOf(sample.troubles()));
        pending.show(waiting);
        oldest.show(ages);
        budgets.show(allowed);
        expected.show(consumers);
        busy.show(handlers);
        stuck.show(stuckHandlers);
        breakers.show(states);
        var owned = sample.lanes();
        if (owned != null) lanes.show(List.of(new Row(Tags.empty(), owned)));
        boolean isConnected = !(sample.broker() instanceof BrokerStatus.Disconnected);
        connected.show(List.of(new Row(Tags.empty(), isConnected ? 1 : 0)));
    }

    /** Only the reasons of dead letters are codes. Other reasons are free text, which no tag may hold. */
    private static List<Row> rowsOf(List<Trouble> troubles) {
        var counts = new LinkedHashMap<Tags, Long>();
        for (var trouble : troubles) {
            var tags = Tags.of(MetricNames.CODE, trouble.code(), MetricNames.DESTINATION, trouble.name())
                    .and(MetricNames.REASON, TroubleKind.DEAD_LETTERS.is(trouble) ? trouble.reason() : "");
            counts.merge(tags, trouble.count(), Long::sum);
        }
        var rows = new ArrayList<Row>();
        counts.forEach((tags, count) -> rows.add(new Row(tags, count)));
        return rows;
    }

    private static void addBreaker(List<Row> rows, Tags queue, CircuitBreaker.State now) {
        for (var state : CircuitBreaker.State.values())
            rows.add(new Row(queue.and(MetricNames.STATE, text(state)), state == now ? 1 : 0));
    }

    private static void addQueue(List<Row> waiting, List<Row> ages, QueueSample queue) {
        var tags = tags(QUEUE, queue.queue());
        var count = queue.waiting();
        if (count != null) waiting.add(new Row(tags, count));
        var oldest = queue.oldest();
        ages.add(age(tags, oldest.certainty(), oldest.age()));
    }

    private static void addBacklog(List<Row> waiting, List<Row> ages, Backlog backlog) {
        var tags = tags(text(backlog.place()), backlog.name());
        var age = backlog.oldest();
        waiting.add(new Row(tags, backlog.count()));
        ages.add(age(tags, Certainty.EXACT, age == null ? Duration.ZERO : age));
    }

    private static Row age(Tags place, Certainty certainty, @Nullable Duration age) {
        return new Row(
                place.and(MetricNames.CERTAINTY, text(certainty)), age == null ? Double.NaN : age.toMillis() / 1e3);
    }

    /**
     * Adds a 0 for each place without a backlog, so that its series continues. If the store stopped counting at its
     * limit, the other queues are unknown and get no 0.
     */
    private static Iterable<Backlog> withZeros(List<Backlog> backlogs, List<QueueSample> queues) {
        var all = new LinkedHashMap<Tags, Backlog>();
        for (var place : SINGLE) put(all, new Backlog(place, "", 0, null));
        for (var place : BY_QUEUE)
            if (countOf(place, backlogs) < Backlog.BOUND)
                for (var queue : queues) put(all, new Backlog(place, queue.queue(), 0, null));
        backlogs.forEach(backlog -> put(all, backlog));
        return all.values();
    }

    private static long countOf(Place place, List<Backlog> backlogs) {
        return backlogs.stream()
                .filter(backlog -> backlog.place() == place)
                .mapToLong(Backlog::count)
                .sum();
    }

    private static void put(Map<Tags, Backlog> all, Backlog backlog) {
        all.put(tags(text(backlog.place()), backlog.name()), backlog);
    }

    private static Tags tags(String place, String destination) {
        return Tags.of(MetricNames.PLACE, place, MetricNames.DESTINATION, destination);
    }

    private static String text(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
