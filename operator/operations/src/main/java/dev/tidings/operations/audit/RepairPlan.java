package dev.tidings.operations.audit;

import dev.tidings.operations.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The things that a repair will do.
 *
 * @param messages the number that the queue gets
 * @param sentences the plan for people
 * @param guarded the number of stored messages whose next attempt it lets be compared with a lost run
 */
public record RepairPlan(String service, String queue, long messages, List<String> sentences, long guarded) {

    public boolean isEmpty() {
        return messages + guarded == 0;
    }

    /** A repair's decision on a message of which the subscriber has no trace. */
    enum Choice {
        MISSING(true, "missing"),
        UNREAD(true, "missing, or still on the broker. The inbox skips a second copy"),
        HISTORY(true, "from before the queue was known to be bound"),
        UNDER_WAY(false, "left out, because they may be under way. Pause the queue to include them, or wait a minute"),
        UNBOUND(
                false,
                "left out, because they are from before the queue was known to be bound. A time in --since includes them"),
        EARLIER(false, "left out, because they are from before the chosen time"),
        UNKNOWN(false, "left out, because nobody knows whether they took effect"),
        NO_WAY(
                false,
                "left out, because nobody knows whether the broker would have given them to this queue. The audit says why"),
        NO_BODY(false, "left out, because the archive does not have their bodies. Correct the data by hand"),
        BEHIND(
                false,
                "left out, because an earlier message of their subject is left out. Repair again when the queue has caught up");

        final boolean isGiven;
        private final String text;

        Choice(boolean isGiven, String text) {
            this.isGiven = isGiven;
            this.text = text;
        }
    }

    /** @param overtaken the number of subjects whose order cannot be restored */
    static RepairPlan of(
            Subscriber subscriber, Map<Choice, Long> counts, int overtaken, List<String> gaps, int guarded) {
        long given = counts.entrySet().stream()
                .filter(each -> each.getKey().isGiven)
                .mapToLong(Map.Entry::getValue)
                .sum();
        var sentences = new ArrayList<String>();
        counts.forEach((choice, count) -> sentences.add(Sentences.count(count, "message") + ": " + choice.text + "."));
        if (overtaken > 0)
            sentences.add(
                    "For " + Sentences.count(overtaken, "subject")
                            + ", a later message has arrived already. The earlier ones become dead letters with the reason overtaken.");
        sentences.addAll(gaps);
        if (given > 0 && subscriber.state().takesLists())
            sentences.add(
                    "Tidings cannot vouch for the handler for lists of this queue, whose messages have no stable ids. If it has published before a restore, the next service gets its messages twice.");
        if (given > 0)
            sentences.add(
                    "After a restore, handlers run a second time. They repeat calls to other systems, such as mails.");
        return new RepairPlan(subscriber.service().name(), subscriber.queue(), given, List.copyOf(sentences), guarded);
    }

    public String headline() {
        return messages == 0
                ? "There is nothing to give to " + queue + "."
                : queue + " gets " + Sentences.count(messages, "message") + ".";
    }

    public ObjectNode json() {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("service", service)
                .put("queue", queue)
                .put("messages", messages);
        sentences.forEach(json.putArray("plan")::add);
        return json;
    }
}
