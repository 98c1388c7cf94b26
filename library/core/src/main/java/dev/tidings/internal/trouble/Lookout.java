package dev.tidings.internal.trouble;

import dev.tidings.BrokerStatus;
import dev.tidings.CircuitBreaker;
import dev.tidings.Trouble;
import dev.tidings.internal.monitoring.ConsumerState;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.trouble.CachedLook.Reading;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the entries of the catalogue from within one instance, for its health and its metrics. Thread-safe. */
public final class Lookout {

    /** Greedy up to the last @, because a password may contain an unescaped one. */
    private static final Pattern USER_INFO = Pattern.compile("://\\S*@");

    private final Broker broker;
    private final Work work;
    private final Environment environment;
    private final @Nullable CachedLook atStore;
    private final CachedLook atQueues;

    /**
     * The work of the instance.
     *
     * @param queues the lasting queues of its subscriptions, with their dead letter queues
     */
    public record Work(
            Set<String> queues,
            Supplier<List<ConsumerState>> consumers,
            Supplier<Map<String, Duration>> overBudget,
            Supplier<Map<String, Integer>> stuckHandlers,
            Supplier<Map<String, String>> failingTicks,
            Supplier<List<Trouble>> changes) {}

    public Lookout(Broker broker, @Nullable StoreParts store, Work work, Environment environment) {
        this.broker = broker;
        this.work = work;
        this.environment = environment;
        this.atStore =
                store == null ? null : new CachedLook(() -> store.troubles().find(), environment);
        this.atQueues = new CachedLook(new QueueTroubles(broker, work.queues(), environment)::find, environment);
    }

    /** @param patience how long to wait for the database and the broker together */
    public List<Trouble> all(Duration patience) {
        long deadline = environment.nanoTime() + patience.toNanos();
        var ofQueues = atQueues.current();
        var all = new ArrayList<Trouble>();
        if (atStore != null)
            switch (atStore.current().await(deadline)) {
                case Reading.Told(var troubles) -> all.addAll(troubles);
                case Reading.Failed(var reason) -> all.add(TroubleKind.DATABASE_SILENT.at("", 1, reason));
                case null ->
                    all.add(TroubleKind.DATABASE_SILENT.at("", 1, "no answer within " + patience.toSeconds() + " s"));
            }
        // The status of the connection tells of a broker that does not answer.
        if (ofQueues.await(deadline) instanceof Reading.Told(var troubles)) all.addAll(troubles);
        // These come from the brokers of sinks.
        work.changes().get().stream()
                .filter(each -> TroubleKind.PARTITIONS_CHANGED.is(each) || TroubleKind.REPLICAS_FEW.is(each))
                .forEach(each -> addIfNew(all, each));
        for (var own : own())
            if (TroubleKind.QUEUE_LATE.is(own)) keepOlder(all, own);
            else all.add(own);
        return all.stream()
                .filter(trouble -> !isExplained(trouble, all))
                .map(Lookout::withoutCredentials)
                .toList();
    }

    private static void addIfNew(List<Trouble> all, Trouble trouble) {
        if (all.stream()
                .noneMatch(each ->
                        each.code().equals(trouble.code()) && each.name().equals(trouble.name()))) all.add(trouble);
    }

    /** The oldest message of a queue may be with this instance, or in a partition that it has not fetched. */
    private static void keepOlder(List<Trouble> all, Trouble own) {
        var told = all.stream()
                .filter(each -> TroubleKind.QUEUE_LATE.is(each) && each.name().equals(own.name()))
                .toList();
        all.removeAll(told);
        all.add(Stream.concat(Stream.of(own), told.stream())
                .max(Comparator.comparing(each -> Objects.requireNonNullElse(each.age(), Duration.ZERO)))
                .orElse(own));
    }

    /** An instance leaves a queue on purpose during a pause or a move, and while its circuit breaker is open. */
    private static boolean isExplained(Trouble trouble, List<Trouble> all) {
        return TroubleKind.QUEUE_UNCONSUMED.is(trouble)
                && all.stream()
                        .anyMatch(other -> other.name().equals(trouble.name())
                                && (TroubleKind.QUEUE_PAUSED.is(other)
                                        || TroubleKind.QUEUE_MOVING.is(other)
                                        || TroubleKind.CIRCUIT_BREAKER_OPEN.is(other)));
    }

    /** Returns the troubles that only this instance knows. Asks no server. */
    public List<Trouble> own() {
        var consumers = work.consumers().get();
        return Arrays.stream(TroubleKind.values())
                .filter(kind -> kind.source() == TroubleKind.Source.INSTANCE)
                .flatMap(kind -> own(kind, consumers))
                .map(Lookout::withoutCredentials)
                .toList();
    }

    private Stream<Trouble> own(TroubleKind kind, List<ConsumerState> consumers) {
        return switch (kind) {
            case QUEUE_LATE -> consumers.stream().flatMap(this::late);
            case OVER_AGE_BUDGET -> each(work.overBudget(), (queue, age) -> kind.late(queue, 1, age));
            case CIRCUIT_BREAKER_OPEN -> consumers.stream().flatMap(Lookout::withheld);
            case HANDLERS_STUCK -> each(work.stuckHandlers(), (queue, count) -> kind.at(queue, count, ""));
            case TICK_FAILS -> each(work.failingTicks(), (name, reason) -> kind.at(name, 1, reason));
            case QUEUE_MOVING,
                    QUEUE_LEFT,
                    BINDING_LEFT,
                    QUEUE_SHARED,
                    RISKY_SETUP,
                    POOL_HELD,
                    SINK_FAILS,
                    HEALING_REFUSED -> work.changes().get().stream().filter(kind::is);
            case BROKER_REFUSES ->
                broker.conditions().stream()
                        .map(each -> kind.at(each.about(), 1, each.reason() + ". " + each.remedy()));
            case BROKER_BLOCKED ->
                broker.status() instanceof BrokerStatus.Blocked(var reason)
                        ? Stream.of(kind.at("", 1, reason))
                        : Stream.empty();
            case BROKER_DISCONNECTED ->
                broker.status() instanceof BrokerStatus.Disconnected(var reason)
                        ? Stream.of(kind.at("", 1, reason))
                        : Stream.empty();
            case DATABASE_SILENT -> Stream.empty(); // only a look at the store shows it
            default -> throw new IllegalStateException("no instance looks for " + kind.code());
        };
    }

    private static <T> Stream<Trouble> each(Supplier<Map<String, T>> byName, BiFunction<String, T, Trouble> trouble) {
        return byName.get().entrySet().stream().map(each -> trouble.apply(each.getKey(), each.getValue()));
    }

    private Stream<Trouble> late(ConsumerState consumer) {
        return Stream.of(consumer.longestWait(environment.now()))
                .filter(age -> age.compareTo(TroubleKind.LATE_AFTER) > 0)
                .map(age -> TroubleKind.QUEUE_LATE.late(consumer.queue(), 1, age));
    }

    /** A half-open breaker still holds the messages back. */
    private static Stream<Trouble> withheld(ConsumerState consumer) {
        return Stream.ofNullable(consumer.circuitBreaker())
                .filter(state -> state != CircuitBreaker.State.CLOSED)
                .map(state -> TroubleKind.CIRCUIT_BREAKER_OPEN.at(consumer.queue(), 1, state.name()));
    }

    private static Trouble withoutCredentials(Trouble trouble) {
        var reason = USER_INFO.matcher(trouble.reason()).replaceAll("://******@");
        return new Trouble(trouble.code(), trouble.name(), trouble.count(), trouble.age(), reason);
    }
}
