package dev.tidings.operations.audit;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.Service;
import dev.tidings.operations.services.Answers;
import dev.tidings.operations.text.Tool;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads how far each queue is complete, and compares the inboxes with the archives for changes that a publisher has lost.
 * It changes only the counts from which a service raises the trouble {@code changes-lost}.
 */
public final class Audit {

    /** By then, a running publisher has answered for each message that it has sent before. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(35);

    private static final String REFUSED = """
        select from {schema}.instance_trouble where expires_at > now() and '%s' = any(codes)""".formatted(TroubleKind.HEALING_REFUSED.code());

    private Audit() {}

    /**
     * @param queues empty for all
     * @param since limits the search for lost changes; null for all that the archives have
     */
    public static AuditReport of(Answers<Service> services, List<String> queues, @Nullable Instant since)
            throws SQLException {
        var began = Instant.now();
        var archives = new ArrayList<Archive>();
        var begins = new TreeMap<String, Instant>();
        var doubts = new ArrayList<String>();
        for (var each : services.unreadable())
            doubts.add("This role cannot read " + each + ", so its queues are not audited.");
        for (var service : services.values()) {
            Archive.of(service).ifPresent(archives::add);
            if (!Archive.mayRead(service, "queue_cursor"))
                doubts.add("The service " + service.name()
                        + " has the tables of an earlier release, or this role cannot read them.");
            else if (!service.query(REFUSED, row -> true).isEmpty())
                doubts.add("The broker does not let " + service.name() + " heal. " + Tool.COMMAND
                        + " doctor names the rights.");
        }
        for (var each : archives) begins.put(each.service().name(), each.begins());
        var audited = new ArrayList<QueueAudit>();
        for (var each : subscribersOf(services, queues))
            audited.add(QueueAudit.of(each, isPaused(each), LostChanges.of(each, archives, since)));
        return new AuditReport(began, begins, audited, doubts, services.outages());
    }

    /**
     * Returns whether each queue that can do so has checked the messages from before a moment. It leaves out paused and
     * stopped queues, and publishers that do not run.
     *
     * @param ago how long ago that moment was
     */
    public static boolean hasCaughtUp(Answers<Service> services, List<String> queues, Duration ago)
            throws SQLException {
        for (var each : subscribersOf(services, queues)) {
            if (!each.isRunning() || !each.state().heals() || isPaused(each)) continue;
            var heard = each.state().bound().filter(each::hears).toList();
            if (heard.isEmpty() && ago.compareTo(FIRST_ANSWER) < 0) return false;
            if (heard.stream()
                    .anyMatch(cursor -> cursor.completeUntil().plus(ago).isBefore(each.now()))) return false;
        }
        return true;
    }

    private static List<Subscriber> subscribersOf(Answers<Service> services, List<String> queues) throws SQLException {
        var all = new ArrayList<Subscriber>();
        for (var service : services.values()) all.addAll(Subscriber.allOf(service));
        all.removeIf(each -> !queues.isEmpty() && !queues.contains(each.queue()));
        return all;
    }

    private static boolean isPaused(Subscriber subscriber) {
        return subscriber.service().store().pauses().list().stream()
                .anyMatch(each -> each.queue().equals(subscriber.queue()));
    }
}
