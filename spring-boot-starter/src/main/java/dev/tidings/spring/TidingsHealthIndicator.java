package dev.tidings.spring;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.CircuitBreaker;
import dev.tidings.spi.store.Attention;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/** Health of the connection to the broker, with conditions on the broker and the work that waits for a person. */
final class TidingsHealthIndicator implements HealthIndicator {

    /**
     * The service works, but a person should look. {@link PropertyDefaults} ranks this status above UP, so the overall
     * status shows it. Boot answers 200 to it, so load balancers keep the instance.
     */
    static final Status ATTENTION = new Status("ATTENTION");

    private final Supplier<BrokerStatus> status;
    private final Supplier<List<BrokerCondition>> conditions;
    private final Supplier<Map<String, CircuitBreaker.State>> breakers;
    private final Supplier<Map<String, Duration>> lateMessages;
    private final Supplier<Map<String, Integer>> stuckHandlers;
    private final @Nullable CachedAttention attention;
    private Supplier<Map<String, String>> failingTicks = Map::of;

    /** @param attention null without a store */
    TidingsHealthIndicator(
            Supplier<BrokerStatus> status,
            Supplier<List<BrokerCondition>> conditions,
            Supplier<Map<String, CircuitBreaker.State>> breakers,
            Supplier<Map<String, Duration>> lateMessages,
            Supplier<Map<String, Integer>> stuckHandlers,
            @Nullable CachedAttention attention) {
        this.status = status;
        this.conditions = conditions;
        this.breakers = breakers;
        this.lateMessages = lateMessages;
        this.stuckHandlers = stuckHandlers;
        this.attention = attention;
    }

    TidingsHealthIndicator withTicks(Supplier<Map<String, String>> failingTicks) {
        this.failingTicks = failingTicks;
        return this;
    }

    @Override
    public Health health() {
        var ofBroker = ofBroker();
        var waiting = new LinkedHashMap<>(waiting());
        var ticks = new TreeMap<>(failingTicks.get());
        ticks.replaceAll((name, reason) -> Credentials.hiddenIn(reason));
        if (!ticks.isEmpty()) waiting.put("failingTicks", ticks);
        var states = breakers.get();
        var refused =
                conditions.get().stream().map(TidingsHealthIndicator::text).toList();
        boolean isWithheld = states.values().stream().anyMatch(state -> state != CircuitBreaker.State.CLOSED);
        boolean isUp = ofBroker.getStatus().equals(Status.UP);
        var late = late();
        var stuck = stuckHandlers.get();
        boolean isWanting =
                isWithheld || !stuck.isEmpty() || !refused.isEmpty() || !late.isEmpty() || !waiting.isEmpty();
        var health = Health.status(isUp && isWanting ? ATTENTION : ofBroker.getStatus())
                .withDetails(ofBroker.getDetails());
        if (!refused.isEmpty()) health.withDetail("conditions", refused);
        if (!states.isEmpty()) health.withDetail("circuitBreakers", states);
        if (!late.isEmpty()) health.withDetail("lateMessages", late);
        if (!stuck.isEmpty()) health.withDetail("stuckHandlers", stuck);
        return health.withDetails(waiting).build();
    }

    private static Map<String, String> text(BrokerCondition condition) {
        return Map.of(
                "about", condition.about(),
                "reason", Credentials.hiddenIn(condition.reason()),
                "remedy", condition.remedy());
    }

    /** Returns the age of the oldest message for each queue that exceeds its age budget. */
    private Map<String, String> late() {
        var ages = new TreeMap<String, String>();
        lateMessages.get().forEach((queue, age) -> ages.put(queue, age.toSeconds() + " s"));
        return ages;
    }

    private Health ofBroker() {
        return switch (status.get()) {
            case BrokerStatus.Connected(var broker) ->
                Health.up().withDetail("broker", Credentials.hiddenIn(broker)).build();
            case BrokerStatus.Blocked(var reason) -> because(Health.outOfService(), reason);
            case BrokerStatus.Disconnected(var reason) -> because(Health.down(), reason);
            case BrokerStatus.Stopped() -> because(Health.outOfService(), "not started yet, or closed");
        };
    }

    private static Health because(Health.Builder health, String reason) {
        return health.withDetail("reason", Credentials.hiddenIn(reason)).build();
    }

    /** Returns an empty map if nothing waits for a person. */
    private Map<String, Object> waiting() {
        if (attention == null) return Map.of();
        return switch (attention.now()) {
            case CachedAttention.Reading.Told(var told) -> details(told);
            case CachedAttention.Reading.Silent(var reason) ->
                Map.of("store", "cannot be looked at: " + Credentials.hiddenIn(reason));
        };
    }

    private static Map<String, Object> details(Attention told) {
        var details = new LinkedHashMap<String, Object>();
        put(details, "stuckSagas", told.stuckSagas());
        put(details, "failingSagas", told.failingSagas());
        put(details, "deadLetters", told.deadLetters());
        put(details, "heldMessages", told.heldRows());
        return details;
    }

    private static void put(Map<String, Object> details, String name, List<Attention.Count> counts) {
        if (counts.isEmpty()) return;
        var texts = new LinkedHashMap<String, String>();
        for (var each : counts) texts.merge(each.what(), text(each), (one, other) -> one + "; " + other);
        details.put(name, texts);
    }

    private static String text(Attention.Count count) {
        var number = count.count() < Attention.BOUND ? String.valueOf(count.count()) : Attention.BOUND + " or more";
        return count.why().isEmpty() ? number : number + ", because: " + Credentials.hiddenIn(count.why());
    }
}
