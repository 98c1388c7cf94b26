package dev.tidings.spring.internal.monitoring;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.CircuitBreaker;
import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.spring.internal.properties.Credentials;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Health of the connection to the broker, with a detail for each entry of the catalogue that has trouble. It uses
 * no class of Spring Boot, because Boot 3 and Boot 4 have them in different packages.
 */
public final class TidingsHealth {

    /**
     * The service works, but a person should look. {@code StarterDefaults} ranks this status above UP, so the overall
     * status shows it. Boot answers 200 to it, so load balancers keep the instance.
     */
    static final String ATTENTION = "ATTENTION";

    private static final String UP = "UP";
    private static final String DOWN = "DOWN";
    private static final String OUT_OF_SERVICE = "OUT_OF_SERVICE";

    private final Supplier<BrokerStatus> status;
    private final Supplier<List<BrokerCondition>> conditions;
    private final Supplier<Map<String, CircuitBreaker.State>> breakers;
    private final Supplier<List<Trouble>> troubles;

    TidingsHealth(
            Supplier<BrokerStatus> status,
            Supplier<List<BrokerCondition>> conditions,
            Supplier<Map<String, CircuitBreaker.State>> breakers,
            Supplier<List<Trouble>> troubles) {
        this.status = status;
        this.conditions = conditions;
        this.breakers = breakers;
        this.troubles = troubles;
    }

    /** @param status the code of one of Boot's statuses, or {@link #ATTENTION} */
    public record Report(String status, Map<String, Object> details) {}

    public static TidingsHealth of(Tidings tidings) {
        return new TidingsHealth(tidings::status, tidings::conditions, tidings::circuitBreakers, tidings::troubles);
    }

    public Report report() {
        var all = troubles.get();
        var ofBroker = ofBroker();
        var details = new LinkedHashMap<>(ofBroker.details());
        boolean isWanting = false;
        for (var kind : TroubleKind.values()) {
            // Two entries may share a key.
            var found =
                    all.stream().filter(each -> hasKey(each, kind.healthKey())).toList();
            var detail = detail(kind, found);
            if (detail != null) details.put(kind.healthKey(), detail);
            isWanting |= detail != null && !found.isEmpty();
        }
        return new Report(isWanting && ofBroker.status().equals(UP) ? ATTENTION : ofBroker.status(), details);
    }

    private static boolean hasKey(Trouble trouble, String key) {
        var kind = TroubleKind.of(trouble.code());
        return kind != null && kind.healthKey().equals(key);
    }

    /** Returns null if the entry has nothing to show. */
    private @Nullable Object detail(TroubleKind kind, List<Trouble> found) {
        if (kind == TroubleKind.CIRCUIT_BREAKER_OPEN) {
            var states = breakers.get(); // the closed ones too
            return states.isEmpty() ? null : states;
        }
        if (found.isEmpty()) return null;
        return switch (kind) {
            case BROKER_BLOCKED, BROKER_DISCONNECTED -> null; // the status has the reason
            case BROKER_REFUSES ->
                conditions.get().stream().map(TidingsHealth::text).toList();
            case DATABASE_SILENT -> "cannot be looked at: " + found.getFirst().reason();
            case HANDLERS_STUCK -> byName(found, same -> (int) sum(same));
            case TICK_FAILS,
                    QUEUE_MOVING,
                    QUEUE_LEFT,
                    BINDING_LEFT,
                    QUEUE_PAUSED,
                    QUEUE_UNCONSUMED,
                    QUEUE_SHARED,
                    POOL_HELD,
                    RISKY_SETUP,
                    SNAPSHOT_OLD,
                    REPLICAS_FEW,
                    PARTITIONS_CHANGED,
                    TOPIC_COMPACTED,
                    RETENTION_NEAR,
                    TRANSACTION_OPEN,
                    HEALING_REFUSED,
                    RECORDS_LOST -> byName(found, same -> same.getFirst().reason());
            case QUEUE_LATE, OVER_AGE_BUDGET, TICK_OVERDUE, PROJECTION_STOPPED ->
                byName(found, same -> seconds(requireNonNullElse(same.getFirst().age(), Duration.ZERO)));
            case DEAD_LETTERS -> byName(found, same -> number(sum(same)));
            default ->
                byName(found, same -> same.stream().map(TidingsHealth::text).collect(joining("; ")));
        };
    }

    /** Returns a value for each name, or the value alone if the entry has no names. */
    private static Object byName(List<Trouble> found, Function<List<Trouble>, Object> value) {
        if (found.stream().allMatch(each -> each.name().isEmpty())) return value.apply(found);
        return found.stream()
                .collect(groupingBy(Trouble::name, LinkedHashMap::new, collectingAndThen(toList(), value)));
    }

    private static long sum(List<Trouble> troubles) {
        return troubles.stream().mapToLong(Trouble::count).sum();
    }

    private static String text(Trouble trouble) {
        var age = trouble.age();
        return number(trouble.count())
                + (age == null ? "" : ", the oldest for " + seconds(age))
                + (trouble.reason().isEmpty() ? "" : ", because: " + trouble.reason());
    }

    private static String number(long count) {
        return count < TroubleRecords.BOUND ? String.valueOf(count) : TroubleRecords.BOUND + " or more";
    }

    private static String seconds(Duration age) {
        return age.toSeconds() + " s";
    }

    private static Map<String, String> text(BrokerCondition condition) {
        return Map.of(
                "about", condition.about(),
                "reason", Credentials.hiddenIn(condition.reason()),
                "remedy", condition.remedy());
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
}
