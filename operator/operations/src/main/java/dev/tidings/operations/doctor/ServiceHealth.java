package dev.tidings.operations.doctor;

import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.access.HttpEndpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Check of a service's health endpoint, in the format of Spring Boot Actuator. */
final class ServiceHealth implements Check {

    private static final String UNHEALTHY = "service-unhealthy";

    /** The service works, but a person should look. */
    private static final String ATTENTION = "ATTENTION";

    /** Their details have a reason for each name. */
    private static final List<TroubleKind> WITH_REASONS = List.of(
            TroubleKind.TICK_FAILS,
            TroubleKind.QUEUE_SHARED,
            TroubleKind.QUEUE_MOVING,
            TroubleKind.QUEUE_LEFT,
            TroubleKind.BINDING_LEFT,
            TroubleKind.RISKY_SETUP);

    /** Other details with their own findings. */
    private static final Set<String> EXPECTED = Set.of(
            "broker",
            TroubleKind.BROKER_DISCONNECTED.healthKey(),
            TroubleKind.BROKER_REFUSES.healthKey(),
            TroubleKind.CIRCUIT_BREAKER_OPEN.healthKey(),
            TroubleKind.HANDLERS_STUCK.healthKey());

    private final HttpEndpoint address;

    ServiceHealth(HttpEndpoint address) {
        this.address = address;
    }

    @Override
    public String about() {
        return "service " + address;
    }

    @Override
    public List<Finding> look() {
        try {
            return judge(address.get(Map.of()).json());
        } catch (IOException e) {
            return List.of(unreachable("nothing answers"));
        } catch (JacksonException e) {
            return List.of(unreachable("this is not a health endpoint"));
        }
    }

    private Finding unreachable(String why) {
        return Finding.error(
                "service-unreachable",
                about(),
                why,
                "Start the service, or correct --health. With Spring Boot the URL ends in /actuator/health.");
    }

    private List<Finding> judge(JsonNode health) {
        var tidings = health.path("components").path("tidings");
        var details = tidings.path("details");
        if (!health.path("status").isString()) return List.of(unreachable("this is not a health endpoint"));
        if (details.isMissingNode())
            return List.of(Finding.warning(
                    "health-hidden",
                    about(),
                    "says " + health.path("status").asString() + " but shows no details of Tidings",
                    "Set management.endpoint.health.show-details=always in the service."));
        var findings = new ArrayList<Finding>();
        for (var condition : details.path(TroubleKind.BROKER_REFUSES.healthKey())) findings.add(refused(condition));
        findings.add(ofStatus(
                tidings.path("status").asString(), details.path("reason").asString("")));
        details.properties().stream()
                .filter(each -> !EXPECTED.contains(each.getKey()))
                .filter(each ->
                        WITH_REASONS.stream().noneMatch(kind -> kind.healthKey().equals(each.getKey())))
                .forEach(each -> findings.add(attention(each.getKey(), each.getValue())));

        for (var each : details.path(TroubleKind.HANDLERS_STUCK.healthKey()).properties())
            findings.add(of(
                    TroubleKind.HANDLERS_STUCK.at(each.getKey(), each.getValue().asLong(1), "")));
        for (var kind : WITH_REASONS)
            for (var each : details.path(kind.healthKey()).properties())
                findings.add(of(kind.at(each.getKey(), 1, text(each.getValue()))));
        for (var each :
                details.path(TroubleKind.CIRCUIT_BREAKER_OPEN.healthKey()).properties())
            if (!text(each.getValue()).equals("CLOSED"))
                findings.add(of(TroubleKind.CIRCUIT_BREAKER_OPEN.at(each.getKey(), 1, text(each.getValue()))));
        return findings;
    }

    /** Reports something that the broker refuses to the service, while the rest of the service works. */
    private Finding refused(JsonNode condition) {
        return Finding.of(
                TroubleKind.BROKER_REFUSES,
                condition.path("about").asString(""),
                about(),
                condition.path("about").asString("") + ": "
                        + condition.path("reason").asString(""),
                condition.path("remedy").asString(""));
    }

    private Finding ofStatus(String status, String reason) {
        return status.equals("UP") || status.equals(ATTENTION)
                ? Finding.note(UNHEALTHY, about(), "up")
                : Finding.error(
                        UNHEALTHY,
                        about(),
                        "Tidings is " + status + (reason.isEmpty() ? "" : ": " + reason),
                        "See the service's log, and check that the broker runs and accepts messages.");
    }

    /** Reports another detail, which stands for work that waits for a person. */
    private Finding attention(String detail, JsonNode value) {
        var told = value.isObject()
                ? value.properties().stream()
                        .map(each -> each.getKey() + ": " + text(each.getValue()))
                        .collect(Collectors.joining("; "))
                : text(value);
        return Finding.warning(
                        "service-attention",
                        about(),
                        detail + ": " + told,
                        "Run the doctor with TIDINGS_DATABASE_URL of the service's database. It then says what to do.")
                .from(kindOf(detail), "");
    }

    private static @Nullable TroubleKind kindOf(String detail) {
        for (var kind : TroubleKind.values()) if (kind.healthKey().equals(detail)) return kind;
        return null;
    }

    private Finding of(Trouble trouble) {
        return InstanceFindings.of(trouble, about());
    }

    private static String text(JsonNode value) {
        return value.isString() ? value.asString() : value.toString();
    }
}
