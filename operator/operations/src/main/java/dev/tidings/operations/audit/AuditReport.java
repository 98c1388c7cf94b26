package dev.tidings.operations.audit;

import dev.tidings.operations.services.Outage;
import dev.tidings.operations.text.Sentences;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of an audit.
 *
 * @param archives by service, the time from which its messages are counted
 */
public record AuditReport(
        Instant at, Map<String, Instant> archives, List<QueueCount> queues, Rest rest, List<Outage> outages) {

    /**
     * What no queue counts.
     *
     * @param messages the number of all archived messages that the audit has read
     * @param unseen a sentence for each service or database that may hide a loss
     */
    public record Rest(long messages, List<Unclaimed.Count> unclaimed, List<String> unseen) {

        static final Rest NONE = new Rest(0, List.of(), List.of());
    }

    static AuditReport without(List<Outage> outages) {
        return new AuditReport(Instant.now(), Map.of(), List.of(), Rest.NONE, outages);
    }

    public long total(Fate.Column column) {
        return queues.stream().mapToLong(each -> each.of(column)).sum();
    }

    public long lost() {
        return queues.stream().mapToLong(QueueCount::lostCount).sum();
    }

    public long differing() {
        return queues.stream().mapToLong(QueueCount::differingCount).sum();
    }

    public boolean hasLosses() {
        return total(Fate.Column.MISSING) + lost() + differing() > 0;
    }

    /** Returns whether a person can {@linkplain Settlements#settle settle} something. */
    public boolean hasUnsettled() {
        return queues.stream().anyMatch(each -> !each.unsettled().isEmpty());
    }

    /** Returns the queues with losses first, and then those with doubts. */
    public List<QueueCount> damagedFirst() {
        return queues.stream()
                .sorted(Comparator.comparing((QueueCount each) -> each.of(Fate.Column.MISSING) == 0)
                        .thenComparing(each -> each.lostCount() + each.differingCount() == 0)
                        .thenComparing(each -> each.doubts().isEmpty()))
                .toList();
    }

    /** Returns a sentence for each thing beside the queues that the audit cannot know. */
    public List<String> doubts() {
        return Stream.concat(
                        rest.unseen().stream(),
                        rest.unclaimed().stream()
                                .filter(each -> each.why() == Unclaimed.Why.UNKNOWN)
                                .map(Unclaimed.Count::sentence))
                .toList();
    }

    /** Returns the doubts, and a sentence for each other type that no queue counts. */
    public List<String> remarks() {
        return Stream.concat(rest.unseen().stream(), rest.unclaimed().stream().map(Unclaimed.Count::sentence))
                .toList();
    }

    /** Returns whether each message up to {@link #holdsUntil()} took effect or waits somewhere, and nothing is unknown. */
    public boolean isProven() {
        return !hasLosses()
                && !archives.isEmpty()
                && !queues.isEmpty()
                && outages.isEmpty()
                && doubts().isEmpty()
                && queues.stream().allMatch(each -> each.doubts().isEmpty());
    }

    /** Returns the time of the first message that may be on the broker, or lost there. Null if there is none. */
    public @Nullable Instant holdsUntil() {
        return queues.stream()
                .map(QueueCount::firstOnBroker)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /** Returns the result in a sentence or two. */
    public String verdict() {
        if (hasLosses()) return losses();
        if (!outages.isEmpty()) return "Not proven: some services gave no data.";
        if (archives.isEmpty())
            return "No service keeps an archive. Set tidings.store.archive in each, for example to 7d.";
        if (queues.isEmpty()) return "Not proven: there is no such queue in these databases.";
        if (!isProven()) return "Not proven: the state of some messages is unknown.";
        var until = holdsUntil();
        return until == null
                ? "Each message took effect, waits somewhere, or was discarded."
                : "Each message took effect, waits somewhere, or was discarded, up to "
                        + until.truncatedTo(ChronoUnit.SECONDS) + ". Later ones may be on the broker, or lost there.";
    }

    private String losses() {
        long missing = total(Fate.Column.MISSING);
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

    /** Says what the verdict is about. */
    public String scope() {
        return "The audit has seen " + Sentences.count(rest.messages(), "message") + " in "
                + Sentences.count(archives.size(), "archive") + ", and " + Sentences.count(queues.size(), "queue")
                + ". It says nothing about other queues.";
    }

    public ObjectNode json() {
        var until = holdsUntil();
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("at", at.toString())
                .put("proven", isProven())
                .put("holdsUntil", (until == null ? at : until).toString())
                .put("verdict", verdict())
                .put("messages", rest.messages());
        var since = json.putArray("archives");
        archives.forEach(
                (service, start) -> since.addObject().put("service", service).put("since", start.toString()));
        json.putArray("queues").addAll(queues.stream().map(QueueCount::json).toList());
        var unclaimed = json.putArray("withoutQueue");
        for (var each : rest.unclaimed())
            unclaimed
                    .addObject()
                    .put("service", each.service())
                    .put("type", each.type())
                    .put("why", each.why().name().toLowerCase(Locale.ROOT))
                    .put("messages", each.messages());
        doubts().forEach(json.putArray("doubts")::add);
        var failed = json.putArray("outages");
        for (var each : outages)
            failed.addObject()
                    .put("about", each.about())
                    .put("reason", each.reason())
                    .put("remedy", each.remedy());
        return json;
    }
}
