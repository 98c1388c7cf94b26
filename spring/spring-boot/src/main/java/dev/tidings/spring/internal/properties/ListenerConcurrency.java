package dev.tidings.spring.internal.properties;

import dev.tidings.Subscription;
import dev.tidings.internal.subscription.QueueSubscription;
import java.util.Collection;
import org.slf4j.Logger;

/** The warning that a moved listener has more threads than before. The default may be meant, so a setting ends it. */
public final class ListenerConcurrency {

    private ListenerConcurrency() {}

    /**
     * A subscription with {@code type-from} reads the messages of other programs, so it has probably been a listener.
     *
     * @param messages the broker's word for them
     */
    public static void warn(
            Collection<Subscription> subscriptions,
            SubscriptionSettings settings,
            String annotation,
            String messages,
            Logger log) {
        for (var each : subscriptions)
            if (QueueSubscription.from(each).bareRules().type() != null
                    && each.concurrency() == Subscription.DEFAULT_CONCURRENCY
                    && !settings.hasConcurrency(each.queue()))
                log.warn(
                        "the queue {} handles up to {} {} at the same time, but a {} handles one by default."
                                + " Handlers that read and save the same row can lose updates. Set"
                                + " tidings.subscriptions.\"{}\".concurrency to 1, or to {} if your handlers can run in parallel",
                        each.queue(),
                        each.concurrency(),
                        messages,
                        annotation,
                        each.queue(),
                        each.concurrency());
    }
}
