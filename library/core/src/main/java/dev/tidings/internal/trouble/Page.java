package dev.tidings.internal.trouble;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;

/** The pages of the console that have a remedy. */
public enum Page {
    FLOW,
    QUEUE,
    LEFTOVERS,
    /** The page of the queue, the projection or the recurring message that a handler belongs to. */
    HANDLER,
    DEAD_LETTERS,
    RETRIES,
    SCHEDULED,
    OUTBOX,
    SAGAS,
    STUCK_SAGAS,
    EVENTS,
    PROJECTION,
    ACTIVITY,
    AUDIT;

    private static final String OF_PROJECTION = "projection:";
    private static final String OF_RECURRING = "recurring:";

    String address(String service, String name) {
        return switch (this) {
            case FLOW -> "flow";
            case QUEUE -> service.isEmpty() ? "flow" : with(with("flow/queue", "service", service), "queue", name);
            case LEFTOVERS -> with("flow/leftovers", "service", service);
            case HANDLER -> ofHandler(service, name);
            case DEAD_LETTERS -> with(with("failed", "service", service), "queue", name);
            case RETRIES -> with(with("failed/retries", "service", service), "queue", name);
            case SCHEDULED -> with("failed/scheduled", "service", service);
            case OUTBOX -> with("failed/outbox", "service", service);
            case SAGAS -> with(with("sagas", "service", service), "name", name);
            case STUCK_SAGAS -> with(SAGAS.address(service, name), "status", "STUCK");
            case ACTIVITY -> with("activity", "service", service);
            case AUDIT -> "audit";
            case EVENTS -> with("events", "service", service);
            case PROJECTION -> with(with("events/projection", "service", service), "name", name);
        };
    }

    private static String ofHandler(String service, String name) {
        if (name.startsWith(OF_PROJECTION)) return PROJECTION.address(service, name.substring(OF_PROJECTION.length()));
        return (name.startsWith(OF_RECURRING) ? SCHEDULED : QUEUE).address(service, name);
    }

    /** Adds a query parameter to an address, unless its value is empty. */
    public static String with(String address, String parameter, String value) {
        if (value.isEmpty()) return address;
        return address + (address.contains("?") ? "&" : "?") + parameter + "=" + URLEncoder.encode(value, UTF_8);
    }
}
