package dev.tidings.operations.audit;

import dev.tidings.operations.services.Outage;
import dev.tidings.operations.text.Sentences;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of an audit.
 *
 * @param archives by service, the time from which its archive has each message
 * @param doubts a sentence for each service that may hide a loss
 */
public record AuditReport(
        Instant at, Map<String, Instant> archives, List<QueueAudit> queues, List<String> doubts, List<Outage> outages) {

    static AuditReport without(List<Outage> outages) {
        return new AuditReport(Instant.now(), Map.of(), List.of(), List.of(), outages);
    }

    public long missing() {
        return queues.stream().mapToLong(QueueAudit::missing).sum();
    }

    public long lost() {
        return queues.stream().mapToLong(each -> each.changes().lostCount()).sum();
    }

    public long differing() {
        return queues.stream()
                .mapToLong(each -> each.changes().differingCount())
                .sum();
    }

    public boolean hasLosses() {
        return missing() > 0 || hasUnsettled();
    }

    /** Returns whether a person can {@linkplain Settlements#settle settle} something. */
    public boolean hasUnsettled() {
        return lost() + differing() > 0;
    }

    /** Returns the queues with losses first. */
    public List<QueueAudit> damagedFirst() {
        return queues.stream()
                .sorted(Comparator.comparing((QueueAudit each) -> each.missing() == 0)
                        .thenComparing(each -> each.changed() == 0))
                .toList();
    }

    /** Returns whether nothing is lost, as far as each queue is complete. */
    public boolean isProven() {
        return !hasLosses() && !queues.isEmpty() && outages.isEmpty() && doubts.isEmpty();
    }

    /** Returns the result in a sentence or two. */
    public String verdict() {
        if (hasLosses()) return losses();
        if (!outages.isEmpty()) return "Not proven: some services gave no data.";
        if (!doubts.isEmpty()) return "Not proven: some queues cannot be checked.";
        if (queues.isEmpty()) return "Not proven: there is no such queue in these databases.";
        return "No message is missing, as far as each queue is complete.";
    }

    private String losses() {
        long missing = missing();
        var losses = new ArrayList<String>();
        if (missing > 0)
            losses.add(Sentences.count(missing, "message") + (missing == 1 ? " is" : " are") + " missing.");
        if (lost() > 0)
            losses.add("Subscribers got " + Sentences.count(lost(), "message") + " that the publisher has lost.");
        if (differing() > 0)
            losses.add("Subscribers got " + Sentences.count(differing(), "message")
                    + " with other data than the publisher has now.");
        return String.join(" ", losses);
    }

    public ObjectNode json() {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("at", at.toString())
                .put("proven", isProven())
                .put("verdict", verdict());
        var since = json.putArray("archives");
        archives.forEach(
                (service, start) -> since.addObject().put("service", service).put("since", start.toString()));
        json.putArray("queues").addAll(queues.stream().map(QueueAudit::json).toList());
        doubts.forEach(json.putArray("doubts")::add);
        var failed = json.putArray("outages");
        for (var each : outages)
            failed.addObject()
                    .put("about", each.about())
                    .put("reason", each.reason())
                    .put("remedy", each.remedy());
        return json;
    }
}
