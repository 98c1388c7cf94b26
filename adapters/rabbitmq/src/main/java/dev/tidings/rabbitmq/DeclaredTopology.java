package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.BrokerCondition;
import dev.tidings.BrokerRefusalException;
import dev.tidings.ConfigurationException;
import dev.tidings.TopologyConflictException;
import dev.tidings.internal.broker.CreatedQueues;
import dev.tidings.internal.broker.Removal;
import dev.tidings.internal.broker.Turns;
import dev.tidings.spi.Topology;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The requested topology, and which parts exist on the current connection. A refused part does not affect the others.
 * It becomes a {@linkplain Conditions condition}, and Tidings tries it again with growing pauses. Thread-safe.
 */
final class DeclaredTopology {

    private static final Logger log = LoggerFactory.getLogger(DeclaredTopology.class);

    /** A refusal lasts until a person acts, and each attempt is an error in the broker's log. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    /** An alarm can block the other connection in the middle of a declaration. */
    private static final Duration TURN_COMES_WITHIN = Duration.ofSeconds(2);

    private final Semaphore turn;
    private final TopologyMode mode;
    private final ExistingParts existing;
    private final Conditions conditions;
    private final CreatedQueues created;
    private final Turns turns;
    private final Map<Topology, CompletableFuture<Void>> requests = new LinkedHashMap<>(); // guarded by this
    private final Map<TopologyPart, Place> places = new LinkedHashMap<>(); // guarded by this

    DeclaredTopology(TopologyMode mode, Conditions conditions) {
        this(mode, ExistingParts.NONE, conditions, new Semaphore(1));
    }

    /** @param turn one permit, which the connections of a client share */
    DeclaredTopology(TopologyMode mode, ExistingParts existing, Conditions conditions, Semaphore turn) {
        this(mode, existing, conditions, turn, new CreatedQueues(), new Turns());
    }

    DeclaredTopology(
            TopologyMode mode,
            ExistingParts existing,
            Conditions conditions,
            Semaphore turn,
            CreatedQueues created,
            Turns turns) {
        this.turns = turns;
        this.created = created;
        this.turn = turn;
        this.mode = mode;
        this.existing = existing;
        this.conditions = conditions;
    }

    private static final class Place {
        private final Retry retry = new Retry(LONGEST_WAIT);
        private boolean inPlace;
        private boolean isUnchecked; // logged once
        private @Nullable ConfigurationException refused; // in the last attempt
    }

    synchronized CompletableFuture<Void> add(Topology topology) {
        var known = requests.get(topology);
        if (known != null && !known.isDone()) return known;
        // Somebody may have deleted a known part, so a new request declares it again.
        for (var part : existing.of(topology)) places.put(part, new Place());
        var asked = new CompletableFuture<Void>();
        requests.put(topology, asked);
        return asked;
    }

    /** Waits for a running declaration, which could bring a part back. */
    void remove(Removal removal) {
        boolean hasTurn = awaitTurn();
        try {
            removePlaces(removal);
        } finally {
            if (hasTurn) turn.release();
        }
    }

    private synchronized void removePlaces(Removal removal) {
        for (var topology : requests.keySet()) {
            var rest = existing.of(removal.applyTo(topology));
            for (var part : existing.of(topology))
                if (!rest.contains(part) && places.remove(part) != null) conditions.forget(part.about());
        }
    }

    private synchronized boolean isWanted(TopologyPart part) {
        return places.containsKey(part);
    }

    synchronized boolean isOrdered(String queue) {
        return places.containsKey(new TopologyPart.Queue(queue, true))
                || places.containsKey(new ExistingParts.Queue(queue, true));
    }

    /** Marks all parts as missing, because the connection is lost and the broker may have lost them. */
    synchronized void forget() {
        places.values().forEach(place -> place.inPlace = false);
    }

    /** Marks a queue, its bindings and their exchanges as missing, because somebody may have deleted the queue. */
    synchronized void forget(String queue) {
        var exchanges = new HashSet<String>();
        for (var part : places.keySet())
            if (part instanceof TopologyPart.Bound(var binding)
                    && binding.queue().equals(queue)) exchanges.add(binding.exchange());
        places.forEach((part, place) -> {
            boolean needed = switch (part) {
                case TopologyPart.Exchange(var name) -> exchanges.contains(name);
                case TopologyPart.Queue(var name, var ordered) -> name.equals(queue);
                case TopologyPart.Bound(var binding) -> binding.queue().equals(queue);
                case ExistingParts.Exchange(var name) -> exchanges.contains(name);
                case ExistingParts.Queue(var name, var ordered) -> name.equals(queue);
                case ExistingParts.WildcardBinding(var binding) ->
                    binding.queue().equals(queue);
            };
            if (needed) place.inPlace = false;
        });
    }

    /** @throws IOException if the connection fails, but not if the broker refuses a part */
    void declareOn(Connection connection) throws IOException, TimeoutException {
        boolean hasTurn = true;
        for (var part : missing()) {
            hasTurn = hasTurn && awaitTurn();
            try {
                if (isWanted(part)) declareOn(connection, part);
            } finally {
                if (hasTurn) turn.release();
            }
        }
    }

    /**
     * Of two declarations of a new quorum queue, RabbitMQ answers the second before the queue runs. It would then
     * refuse a message, and close the connection of a consumer.
     */
    private boolean awaitTurn() {
        try {
            return turn.tryAcquire(TURN_COMES_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void declareOn(Connection connection, TopologyPart part) throws IOException, TimeoutException {
        if (mode == TopologyMode.OFF) {
            inPlace(part);
            return;
        }
        if (mode == TopologyMode.DECLARE && part instanceof TopologyPart.Queue queue && isMissing(connection, queue))
            created.add(queue.name());
        try {
            if (mode == TopologyMode.VERIFY || !(part instanceof TopologyPart.Queue queue)) ask(connection, part);
            else if (!queue.declareOrAccept(connection) && queue.ordered()) turns.require(queue.name());
            inPlace(part);
        } catch (IOException | ShutdownSignalException e) {
            var refusal = Refusal.of(e);
            boolean onlyVerified = mode == TopologyMode.VERIFY || part.isOnlyVerified();
            if (refusal != null && onlyVerified && refusal.code() == AMQP.ACCESS_REFUSED) unchecked(part, refusal);
            else if (refusal != null) refused(part, refusal, e);
            if (refusal == null || !connection.isOpen()) throw e;
        }
    }

    /** A declaration does not tell whether it has created its queue. */
    private static boolean isMissing(Connection connection, TopologyPart.Queue queue)
            throws IOException, TimeoutException {
        if (queue.name().endsWith(".dlq")) return false;
        try (var channel = Channels.open(connection)) {
            queue.verify(channel);
            return false;
        } catch (IOException | ShutdownSignalException e) {
            var refusal = Refusal.of(e);
            if (refusal == null || !connection.isOpen()) throw e;
            return refusal.code() == AMQP.NOT_FOUND && !RabbitQueueAdmin.isOutage(refusal);
        }
    }

    private void ask(Connection connection, TopologyPart part) throws IOException, TimeoutException {
        try (var channel = Channels.open(connection)) {
            if (mode == TopologyMode.VERIFY) part.verify(channel);
            else part.declare(channel);
        }
    }

    private synchronized void inPlace(TopologyPart part) {
        var place = placeOf(part);
        place.inPlace = true;
        place.refused = null;
        place.retry.reset();
        conditions.resolve(part.about());
    }

    /**
     * From RabbitMQ 4.2.6 on, a check needs a permission on the part, which a service does not need for its work. A
     * missing part still shows at its first use.
     */
    private synchronized void unchecked(TopologyPart part, Refusal refusal) {
        var place = placeOf(part);
        if (!place.isUnchecked)
            log.warn(
                    "{} is not verified: {}. To check it, give the user read permission on it; RabbitMQ 4.2.6 and 4.3.0"
                            + " need configure permission",
                    part.about(),
                    refusal.reason());
        place.isUnchecked = true;
        inPlace(part);
    }

    private synchronized void refused(TopologyPart part, Refusal refusal, Exception cause) {
        var condition = new BrokerCondition(part.about(), refusal.reason(), part.remedy(refusal.code(), mode));
        conditions.report(condition);
        var place = placeOf(part);
        place.retry.failed(System.nanoTime());
        place.refused = failure(condition, refusal, cause);
    }

    private Place placeOf(TopologyPart part) {
        return places.getOrDefault(part, new Place());
    }

    /** @return null if the broker did not answer, and so may have declared it */
    private static @Nullable ConfigurationException failure(
            BrokerCondition condition, Refusal refusal, Exception cause) {
        return switch (refusal.code()) {
            case Refusal.NO_ANSWER -> null;
            case AMQP.PRECONDITION_FAILED ->
                new TopologyConflictException("The broker has a different declaration: " + condition, cause);
            default -> new BrokerRefusalException("The broker refuses " + condition, cause);
        };
    }

    private synchronized List<TopologyPart> missing() {
        long now = System.nanoTime();
        return places.entrySet().stream()
                .filter(each ->
                        !each.getValue().inPlace && each.getValue().retry.waitAt(now) == 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** @return nanoseconds until the next attempt for a refused part; {@link Long#MAX_VALUE} for never */
    synchronized long untilRetry(long now) {
        return places.values().stream()
                .filter(place -> !place.inPlace)
                .mapToLong(place -> place.retry.waitAt(now))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Completes each request whose parts all exist or were refused. */
    synchronized void tell() {
        requests.forEach((topology, asked) -> {
            var parts = existing.of(topology).stream()
                    .map(places::get)
                    .filter(Objects::nonNull)
                    .toList();
            if (asked.isDone() || !parts.stream().allMatch(place -> place.inPlace || place.refused != null)) return;
            var refused = parts.stream()
                    .map(place -> place.refused)
                    .filter(Objects::nonNull)
                    .toList();
            if (refused.isEmpty()) asked.complete(null);
            else asked.completeExceptionally(together(refused));
        });
    }

    /** Fails all requests, because the broker refuses the login. */
    synchronized void tellRefused(BrokerCondition connection) {
        var failure = new BrokerRefusalException("The broker refuses " + connection, null);
        requests.values().forEach(asked -> asked.completeExceptionally(failure));
    }

    /** Returns one exception for all. A conflict takes precedence, because a permission does not resolve it. */
    private static ConfigurationException together(List<ConfigurationException> refused) {
        if (refused.size() == 1) return refused.getFirst();
        var text = refused.stream().map(Throwable::getMessage).collect(Collectors.joining("\n"));
        return refused.stream()
                .filter(TopologyConflictException.class::isInstance)
                .findFirst()
                .<ConfigurationException>map(conflict -> new TopologyConflictException(text, conflict))
                .orElseGet(() -> new BrokerRefusalException(text, refused.getFirst()));
    }
}
