package dev.tidings.operations.doctor;

import dev.tidings.operations.access.ManagementPlugin;
import dev.tidings.operations.access.UnreachableException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Check that no policy lets the broker drop messages. AMQP does not show policies; the management plug-in does. */
public final class QueuePolicies implements Check {

    public static final String UNCHECKED = "policies-unchecked";

    private static final String CODE = "policy-drops-messages";

    /** The delivery limit of Tidings' own queues. No message reaches it. */
    private static final long NEVER = 1_000_000_000;

    private final @Nullable ManagementPlugin management;
    private final List<String> queues;
    private final boolean wholeVhost;

    /**
     * @param management null if the operator has not named it
     * @param wholeVhost whether to check each queue that Tidings has declared, too. An inbox knows only some of them
     */
    QueuePolicies(@Nullable ManagementPlugin management, Collection<WatchedQueue> queues, boolean wholeVhost) {
        this.management = management;
        this.wholeVhost = wholeVhost;
        this.queues = queues.stream()
                .flatMap(queue -> Stream.of(queue.name(), queue.deadLetters()))
                .toList();
    }

    @Override
    public String about() {
        return "policies";
    }

    @Override
    public List<Finding> look() {
        if (management == null)
            return skipped((queues.isEmpty() ? "the doctor knows no queue, and " : "")
                    + "a policy can drop messages, and a binding can be missing. To check, add --management URL");
        var findings = new ArrayList<Finding>();
        int checked = 0;
        try {
            var alternates = management.alternateExchanges();
            for (var name : names(management)) {
                var queue = management.queue(name);
                if (queue == null) continue;
                findings.addAll(judge(name, queue));
                if (!alternates.isEmpty())
                    for (var binding : management.bindingsOf(name)) {
                        var alternate = alternates.remove(binding.exchange());
                        if (alternate != null) findings.add(diverts(binding.exchange(), alternate));
                    }
                checked++;
            }
        } catch (UnreachableException e) {
            findings.add(Finding.warning(UNCHECKED, about(), "not checked: " + e.reason(), e.remedy()));
        }
        if (!findings.isEmpty()) return findings;
        return checked == 0
                ? skipped("the doctor knows no queue that exists. To check one, add --queue NAME")
                : List.of(Finding.note(CODE, about(), "no policy drops messages; queues checked: " + checked));
    }

    /** The broker then returns no message, so a publisher cannot tell that its subscriber is missing. */
    private static Finding diverts(String exchange, String alternate) {
        return Finding.warning(
                "exchange-diverts",
                "exchange " + exchange,
                "messages without a queue go to the alternate exchange " + alternate
                        + ", so Tidings neither keeps nor reports them, and commands do not wait",
                "Remove alternate-exchange for this exchange, and look for such messages behind " + alternate + ".");
    }

    private List<Finding> skipped(String why) {
        return List.of(Finding.note(UNCHECKED, about(), "not checked: " + why));
    }

    private Set<String> names(ManagementPlugin plugin) throws UnreachableException {
        var names = new LinkedHashSet<>(queues);
        if (!wholeVhost) return names;
        for (var queue : plugin.queues())
            if (queue.path("arguments").path("x-delivery-limit").asLong(0) == NEVER)
                names.add(queue.path("name").asString(""));
        return names;
    }

    /** @param queue as the management plug-in describes it */
    static List<Finding> judge(String name, JsonNode queue) {
        var policy = queue.path("effective_policy_definition");
        if (policy.isMissingNode() || policy.isNull())
            return List.of(Finding.warning(
                    UNCHECKED,
                    "queue " + name,
                    "policies not checked: the management plug-in does not report them",
                    "If the queue is new, try again in some seconds. Otherwise see rabbitmqctl list_queues name"
                            + " effective_policy_definition."));
        var arguments = queue.path("arguments");
        var overflow = arguments.path("x-overflow").asString("drop-head");
        // Versions differ in whether the policy or the argument wins, so both must refuse publishes.
        boolean refuses = policy.path("overflow").asString(overflow).equals("reject-publish")
                && arguments.path("x-overflow").asString("reject-publish").equals("reject-publish");
        var findings = new ArrayList<Finding>();
        for (var limit : Limit.values()) {
            if (refuses && limit.isLength()) continue;
            if (limit.drops(policy.path(limit.key)))
                findings.add(drops(name, policiesOf(queue), limit, policy.path(limit.key)));
            if (limit.drops(arguments.path("x-" + limit.key)))
                findings.add(drops(name, "an argument of the queue", limit, arguments.path("x-" + limit.key)));
        }
        var inEffect = queue.path("delivery_limit");
        boolean isDefault = !policy.has(Limit.DELIVERIES.key) && !arguments.has("x-" + Limit.DELIVERIES.key);
        if (isDefault && Limit.DELIVERIES.drops(inEffect))
            findings.add(drops(name, "the broker's default", Limit.DELIVERIES, inEffect));
        return findings;
    }

    /** The plug-in reports only the merged definition of both kinds of policy. */
    private static String policiesOf(JsonNode queue) {
        var names = new ArrayList<String>();
        var policy = queue.path("policy").asString("");
        var ofOperator = queue.path("operator_policy").asString("");
        if (!policy.isEmpty()) names.add("policy " + policy);
        if (!ofOperator.isEmpty()) names.add("operator policy " + ofOperator);
        return names.isEmpty() ? "a policy" : String.join(" or ", names);
    }

    private static Finding drops(String queue, String source, Limit limit, JsonNode value) {
        return Finding.error(
                CODE,
                "queue " + queue,
                source + " sets " + limit.key + " to " + value + ": the broker " + limit.effect,
                limit.remedy);
    }

    /** A setting with which the broker removes messages that nobody has handled. */
    private enum Limit {
        DELIVERIES(
                "delivery-limit",
                "drops a message that comes back more often, as after crashes",
                "Remove it for this queue. Tidings counts attempts itself, and parks what it cannot handle."),
        AGE("message-ttl", "drops messages that wait for longer", "Remove it for this queue."),
        UNUSED(
                "expires",
                "deletes the queue with its messages if it has no consumer for so long, as during a pause",
                "Remove it for this queue."),
        MESSAGES("max-length", "drops the oldest messages of a longer queue", Limit.REFUSE),
        BYTES("max-length-bytes", "drops the oldest messages of a larger queue", Limit.REFUSE);

        private static final String REFUSE =
                "Remove it for this queue, or set overflow to reject-publish: messages then wait in the outbox.";

        private final String key;
        private final String effect;
        private final String remedy;

        Limit(String key, String effect, String remedy) {
            this.key = key;
            this.effect = effect;
            this.remedy = remedy;
        }

        boolean isLength() {
            return this == MESSAGES || this == BYTES;
        }

        /** A negative delivery limit means none. */
        boolean drops(JsonNode value) {
            return value.isNumber() && (this != DELIVERIES || (value.asLong() >= 0 && value.asLong() < NEVER));
        }
    }
}
