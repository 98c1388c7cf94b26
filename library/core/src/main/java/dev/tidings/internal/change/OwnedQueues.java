package dev.tidings.internal.change;

import dev.tidings.BrokerRefusalException;
import dev.tidings.ConfigurationException;
import dev.tidings.Subscription;
import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.text.LogText;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records on the broker which application owns each queue. Two applications with one queue would each get a part of its
 * messages.
 */
public record OwnedQueues(String owner, List<QueueSubscription> subscriptions) {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    public static OwnedQueues of(Ownership ownership, List<Subscription> subscriptions) {
        return new OwnedQueues(
                ownership.owner(),
                subscriptions.stream()
                        .map(QueueSubscription::from)
                        .filter(each -> !each.isBroadcast() && !each.identity().isShared())
                        .toList());
    }

    /**
     * Call it before the queues are bound. A broker that refuses or does not answer is asked again at the next start.
     *
     * @throws ConfigurationException if a queue belongs to another application
     */
    public void claim(QueueAdmin admin) {
        try {
            for (var each : subscriptions) claim(each, admin);
        } catch (UnavailableException | BrokerRefusalException e) {
            log.info("the owners of the queues are not checked: {}", LogText.of(e));
        }
    }

    private void claim(QueueSubscription subscription, QueueAdmin admin) {
        var queue = subscription.queue();
        var recorded = admin.claim(queue, owner);
        if (recorded.equals(owner)) return;
        // A broker may tell only the beginning of a long name.
        boolean isTaken = subscription.identity().formerOwners().stream()
                .anyMatch(former -> admin.claim(queue, former).equals(former));
        if (isTaken && admin.hasConsumers(queue))
            throw new ConfigurationException(ChangeTexts.stillRead(queue, recorded));
        if (isTaken || admin.depthOf(queue) == null) {
            admin.disown(queue, recorded);
            recorded = admin.claim(queue, owner);
        }
        if (!recorded.equals(owner)) throw new ConfigurationException(ChangeTexts.foreignQueue(queue, recorded, owner));
    }
}
