package dev.tidings.internal.subscription;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.handler.AllowedReplies;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The messages that reach a subscription, the instances that they reach, and the addresses that its replies may reach.
 *
 * @param isBroadcast whether each instance gets every message
 * @param whenMissed empty unless it is a broadcast
 */
public record Reach(
        boolean isBroadcast,
        List<Runnable> whenMissed,
        AllowedReplies replies,
        TypeBindings bindings,
        QueueIdentity identity) {

    static final Reach DEFAULT =
            new Reach(false, List.of(), AllowedReplies.TEMPORARY, TypeBindings.DEFAULT, QueueIdentity.UNKNOWN);

    Reach boundBy(TypeBindings other) {
        return new Reach(isBroadcast, whenMissed, replies, other, identity);
    }

    Reach knownAs(QueueIdentity more) {
        return new Reach(isBroadcast, whenMissed, replies, bindings, identity.and(more));
    }

    Reach broadcast(Collection<Runnable> more) {
        return new Reach(true, with(more), replies, bindings, identity);
    }

    Reach replyingTo(Collection<String> addresses) {
        return new Reach(
                isBroadcast, whenMissed, replies.and(new AllowedReplies(Set.copyOf(addresses))), bindings, identity);
    }

    /** @throws ConfigurationException if only one is a broadcast; the handlers of the other would lose their guarantee */
    Reach and(Reach other, String queue) {
        if (isBroadcast != other.isBroadcast)
            throw new ConfigurationException(
                    "Subscription " + queue + ": only some of its handlers are a broadcast."
                            + " Give the broadcast another name. The other handlers keep the queue, with its waiting messages.");
        return new Reach(
                isBroadcast,
                with(other.whenMissed),
                replies.and(other.replies),
                bindings.and(other.bindings.chosen()),
                identity.and(other.identity));
    }

    private List<Runnable> with(Collection<Runnable> more) {
        return Stream.concat(whenMissed.stream(), more.stream()).distinct().toList();
    }
}
