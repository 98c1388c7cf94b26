package dev.tidings.internal.assembly;

import dev.tidings.Subscription;
import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.internal.broker.HostedService;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.MessageType;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Describes the subscriptions of an instance to its broker. */
final class HostedQueues {

    private HostedQueues() {}

    /** @param notes null without a store */
    static HostedService of(@Nullable BrokerNotes notes, List<Subscription> subscriptions) {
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
            if (notes == null) addressed.add(deadLettersOf(queue));
            if (each.bareRules().usePositions(each.patterns()) && each.isOnce()) byPosition.add(queue);
            for (var type : each.types().all()) {
                if (!type.isBound()) addressed.add(queue);
                handlesOnlyEvents &= type.isBound() && type.kind() == MessageType.Kind.EVENT;
            }
        }
        queues.addAll(queues.stream().map(HostedQueues::deadLettersOf).toList());
        return new HostedService(notes, queues, addressed, byPosition, handlesOnlyEvents);
    }

    private static String deadLettersOf(String queue) {
        return queue + ".dlq";
    }
}
