package dev.tidings.operations.audit;

import dev.tidings.operations.services.Outage;
import dev.tidings.operations.text.Sentences;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of an audit.
 *
 * @param archives by service, the time from which its messages are counted
 */
public record AuditReport(Instant at, Map<String, Instant> archives, List<QueueCount> queues, List<Outage> outages) {

    public long total(Fate.Column column) {
        return queues.stream().mapToLong(each -> each.of(column)).sum();
    }

    public long lost() {
        return queues.stream().mapToLong(QueueCount::lostCount).sum();
    }

    public boolean hasLosses() {
        return total(Fate.Column.MISSING) + lost() > 0;
    }

    /** Returns whether each archived message took effect or waits somewhere, and nothing is unknown. */
    public boolean isProven() {
        return !hasLosses()
                && !archives.isEmpty()
                && !queues.isEmpty()
                && outages.isEmpty()
                && queues.stream().allMatch(each -> each.doubts().isEmpty());
    }

    /** Returns the result in a sentence or two. */
    public String verdict() {
        long missing = total(Fate.Column.MISSING);
        var losses = new ArrayList<String>();
        if (missing > 0)
            losses.add(Sentences.count(missing, "message") + (missing == 1 ? " is" : " are") + " missing.");
        if (lost() > 0)
            losses.add("Subscribers got " + Sentences.count(lost(), "message") + " that the publisher has lost.");
        if (hasLosses()) return String.join(" ", losses);
        if (!outages.isEmpty()) return "Not proven: some services gave no data.";
        if (archives.isEmpty())
            return "No service keeps an archive. Set tidings.store.archive in each, for example to 7d.";
        if (queues.isEmpty()) return "Not proven: there is no such queue in these databases.";
        return isProven()
                ? "Each message took effect, waits somewhere, or was discarded."
                : "Not proven: the state of some messages is unknown.";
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
        json.putArray("queues").addAll(queues.stream().map(QueueCount::json).toList());
        var failed = json.putArray("outages");
        for (var each : outages)
            failed.addObject()
                    .put("about", each.about())
                    .put("reason", each.reason())
                    .put("remedy", each.remedy());
        return json;
    }
}
