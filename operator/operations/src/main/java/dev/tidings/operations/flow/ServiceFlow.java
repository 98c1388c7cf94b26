package dev.tidings.operations.flow;

import dev.tidings.Pauses.Pause;
import dev.tidings.internal.subscription.RoutePattern;
import dev.tidings.internal.text.KeyPattern;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The queues, the published types and the backlogs of one service, as its tables show them.
 *
 * @param isRecorded false for a service of an earlier release. Its published types are unknown, and so are the queues
 *     that have not handled a message yet
 * @param relays the instances that relay its outbox now
 */
public record ServiceFlow(
        String name,
        boolean isRecorded,
        int relays,
        List<Queue> queues,
        List<Publication> publications,
        Backlogs backlogs) {

    /** Totals of the service. They include queues that it no longer has. */
    public record Backlogs(
            Waiting outbox, Waiting retries, Waiting deadLetters, Waiting activeSagas, Waiting stuckSagas) {}

    /**
     * @param saga the saga that owns the queue
     * @param isBroadcast whether each instance has a temporary queue instead
     * @param retries includes the messages that wait behind a failed one of their subject
     * @param lateBy the age of its oldest message. Instances note it only while the queue is late
     */
    public record Queue(
            String name,
            @Nullable String saga,
            boolean isBroadcast,
            @Nullable Pause pause,
            List<Binding> bindings,
            Waiting retries,
            Waiting deadLetters,
            @Nullable Duration lateBy,
            Bridge bridge) {}

    /**
     * The systems beside the transport with which a queue exchanges messages.
     *
     * @param acceptsFrom the source of a recently accepted message; null if there was none
     * @param forwardsTo the broker's name, or {@code sink} for the application's own; null unless the queue forwards
     */
    public record Bridge(
            @Nullable String acceptsFrom, @Nullable String forwardsTo) {}

    /** @param isObserved whether an instance has published the type; otherwise the service only declares it */
    public record Publication(String type, String kind, String exchange, String routingKey, boolean isObserved) {}

    /**
     * @param type empty for a pattern
     * @param exchange empty for a reply, and if only an announcement tells of the binding
     * @param versions the versions that the subscriber announces; two during a deployment
     */
    public record Binding(String type, String exchange, String routingKey, List<String> versions) {

        public boolean isPattern() {
            return type.isEmpty();
        }

        public boolean gets(Publication published) {
            if (isPattern())
                return !published.exchange().isEmpty()
                        && new RoutePattern(exchange, routingKey)
                                .overlaps(new RoutePattern(published.exchange(), published.routingKey()));
            return type.equals(published.type())
                    && (exchange.isEmpty()
                            || (exchange.equals(published.exchange())
                                    && new KeyPattern(routingKey).overlaps(published.routingKey())));
        }
    }
}
