package dev.tidings.spring;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.CircuitBreaker;
import dev.tidings.Tidings;
import dev.tidings.spi.store.Attention;
import dev.tidings.spi.store.Store;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Health of the connection to the broker, with conditions on the broker and the work that waits for a person. It uses
 * no class of Spring Boot, because Boot 3 and Boot 4 have them in different packages.
 */
final class TidingsHealth {

    /**
     * The service works, but a person should look. {@link StarterDefaults} ranks this status above UP, so the overall
     * status shows it. Boot answers 200 to it, so load balancers keep the instance.
     */
    static final String ATTENTION = "ATTENTION";

    private static final String UP = "UP";
    private static final String DOWN = "DOWN";
    private static final String OUT_OF_SERVICE = "OUT_OF_SERVICE";

    private final Supplier<BrokerStatus> status;
    private final Supplier<List<BrokerCondition>> conditions;
    private final Supplier<Map<String, CircuitBreaker.State>> breakers;
    private final Supplier<Map<String, Duration>> lateMessages;
    private final Supplier<Map<String, Integer>> stuckHandlers;
    private final @Nullable CachedAttention attention;
    private Supplier<Map<String, String>> failingTicks = Map::of;

    /** @param attention null without a store */
    TidingsHealth(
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

    /** @param status the code of one of Boot's statuses, or {@link #ATTENTION} */
    record Report(String status, Map<String, Object> details) {}

    static TidingsHealth of(Tidings tidings, @Nullable Store store) {
        return new TidingsHealth(
                        tidings::status,
                        tidings::conditions,
                        tidings::circuitBreakers,
                        tidings::lateMessages,
                        tidings::stuckHandlers,
                        store == null ? null : new CachedAttention(store))
                .withTicks(tidings::failingTicks);
    }

    TidingsHealth withTicks(Supplier<Map<String, String>> failingTicks) {
        this.failingTicks = failingTicks;
        return this;
    }

    Report report() {
        var ofBroker = ofBroker();
        var waiting = new LinkedHashMap<>(waiting());
        var ticks = new TreeMap<>(failingTicks.get());
        ticks.replaceAll((name, reason) -> Credentials.hiddenIn(reason));
        if (!ticks.isEmpty()) waiting.put("failingTicks", ticks);
        var states = breakers.get();
        var refused = conditions.get().stream().map(TidingsHealth::text).toList();
        boolean isWithheld = states.values().stream().anyMatch(state -> state != CircuitBreaker.State.CLOSED);
        boolean isUp = ofBroker.status().equals(UP);
        var late = late();
        var stuck = stuckHandlers.get();
        boolean isWanting =
                isWithheld || !stuck.isEmpty() || !refused.isEmpty() || !late.isEmpty() || !waiting.isEmpty();
        var details = new LinkedHashMap<>(ofBroker.details());
        if (!refused.isEmpty()) details.put("conditions", refused);
        if (!states.isEmpty()) details.put("circuitBreakers", states);
        if (!late.isEmpty()) details.put("lateMessages", late);
        if (!stuck.isEmpty()) details.put("stuckHandlers", stuck);
        details.putAll(waiting);
        return new Report(isUp && isWanting ? ATTENTION : ofBroker.status(), details);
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

    private Report ofBroker() {
        return switch (status.get()) {
            case BrokerStatus.Connected(var broker) -> new Report(UP, Map.of("broker", Credentials.hiddenIn(broker)));
            case BrokerStatus.Blocked(var reason) -> because(OUT_OF_SERVICE, reason);
            case BrokerStatus.Disconnected(var reason) -> because(DOWN, reason);
            case BrokerStatus.Stopped() -> because(OUT_OF_SERVICE, "not started yet, or closed");
        };
    }

    private static Report because(String status, String reason) {
        return new Report(status, Map.of("reason", Credentials.hiddenIn(reason)));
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
