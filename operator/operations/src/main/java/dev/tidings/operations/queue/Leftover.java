package dev.tidings.operations.queue;

import dev.tidings.internal.store.Route;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A queue, or some of its bindings, with the messages that wait there.
 *
 * @param stored retries, dead letters and blocked messages in the store; of bindings, only their own
 */
public record Leftover(
        String queue, boolean isWholeQueue, List<Route> bindings, long stored, Unsent unsent, OnBroker broker) {

    /**
     * The broker's figures for the whole queue, because it does not count by type.
     *
     * @param whyUnknown null if the broker has told the figures
     */
    public record OnBroker(
            long waiting,
            long deadLetters,
            int consumers,
            @Nullable String whyUnknown) {
        static OnBroker unknown(String why) {
            return new OnBroker(0, 0, 0, why);
        }

        public boolean isKnown() {
            return whyUnknown == null;
        }

        /** Returns one of the figures, for people. */
        public String text(long figure) {
            return isKnown() ? String.valueOf(figure) : "unknown";
        }
    }

    /** Returns whether its removal may give up messages. */
    public boolean mayHaveMessages() {
        return stored > 0
                || unsent.mayExist()
                || !broker.isKnown()
                || broker.waiting > 0
                || (isWholeQueue && broker.deadLetters > 0);
    }

    public String kind() {
        return isWholeQueue ? "queue" : "bindings";
    }

    /** Returns the types and patterns of the bindings, for people. */
    public String types() {
        return bindings.stream().map(Leftover::typeOf).distinct().collect(Collectors.joining(", "));
    }

    static String typeOf(Route route) {
        return route.type().isEmpty() ? route.key() : route.type();
    }

    /** Returns sentences with the numbers of waiting messages. */
    public String waiting() {
        return arrived() + unsent.sentences();
    }

    private String arrived() {
        var inStore = "Waiting messages: " + stored + " in the store, ";
        if (!broker.isKnown()) return inStore + "and an unknown number on the broker. " + broker.whyUnknown;
        return inStore
                + (isWholeQueue
                        ? broker.waiting + " on the broker, and " + broker.deadLetters + " in " + queue + ".dlq."
                        : "and perhaps some of the queue's " + broker.waiting + " on the broker.");
    }

    /** Returns the sentences that report its removal. */
    public String afterRemoval() {
        return removed()
                + (unsent.count() == 0 ? "" : " Unsent messages that no longer reach it: " + unsent.count() + ".");
    }

    private String removed() {
        if (isWholeQueue)
            return "Removed: " + queue + ". Discarded messages: "
                    + broker.text(stored + broker.waiting + broker.deadLetters) + ".";
        return "Unbound from " + queue + ": " + types() + ". Discarded messages: " + stored
                + (broker.isKnown() && broker.waiting == 0 ? "." : ", and those that are still on the broker.");
    }

    public ObjectNode json() {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("queue", queue)
                .put("kind", kind())
                .put("stored", stored)
                .put("unsent", unsent.whyUnknown() == null ? (Long) unsent.count() : null);
        var array = json.putArray("bindings");
        for (var each : bindings)
            array.addObject()
                    .put("type", each.type())
                    .put("exchange", each.exchange())
                    .put("routingKey", each.key());
        if (!broker.isKnown()) return json.putNull("broker").put("whyUnknown", broker.whyUnknown);
        json.putObject("broker")
                .put("waiting", broker.waiting)
                .put("deadLetters", broker.deadLetters)
                .put("consumers", broker.consumers);
        return json;
    }
}
