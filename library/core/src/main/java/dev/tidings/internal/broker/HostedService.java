package dev.tidings.internal.broker;

import dev.tidings.Subscription;
import dev.tidings.internal.ports.Port;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.Broker;
import dev.tidings.spi.MessageType;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a broker cannot learn from the topology of its service.
 *
 * @param notes null if the store keeps none
 * @param queues with their former names, and the queues of their dead letters
 * @param addressed the queues that expect messages straight to them
 * @param byPosition the queues that can recognize a foreign record only by its position
 * @param handlesOnlyEvents false if senders must find its queues, as for commands and sagas
 */
public record HostedService(
        @Nullable BrokerNotes notes,
        Set<String> queues,
        Set<String> addressed,
        Set<String> byPosition,
        boolean handlesOnlyEvents) {

    /** A broker that needs to know this. */
    public interface Host {

        /** Precedes the start of the broker. */
        void serve(HostedService service);
    }

    public static void introduce(
            Broker broker, boolean hasStore, @Nullable BrokerNotes notes, List<Subscription> subscriptions) {
        var host = Port.HOST.in(broker);
        if (host == null) return;
        var queues = new HashSet<String>();
        var addressed = new HashSet<String>();
        var byPosition = new HashSet<String>();
        boolean handlesOnlyEvents = true;
        for (var subscription : subscriptions) {
            var each = QueueSubscription.from(subscription);
            if (each.isBroadcast()) continue;
            var queue = each.queue();
            queues.add(queue);
            queues.addAll(Objects.requireNonNullElse(each.identity().formerly(), Set.of()));
            if (!hasStore) addressed.add(deadLettersOf(queue));
            if (each.bareRules().usePositions(each.patterns()) && each.isOnce()) byPosition.add(queue);
            for (var type : each.types().all()) {
                if (!type.isBound()) addressed.add(queue);
                handlesOnlyEvents &= type.isBound() && type.kind() == MessageType.Kind.EVENT;
            }
        }
        queues.addAll(queues.stream().map(HostedService::deadLettersOf).toList());
        host.serve(new HostedService(notes, queues, addressed, byPosition, handlesOnlyEvents));
    }

    private static String deadLettersOf(String queue) {
        return queue + ".dlq";
    }
}
