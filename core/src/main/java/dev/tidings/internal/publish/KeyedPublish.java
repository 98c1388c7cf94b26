package dev.tidings.internal.publish;

import dev.tidings.spi.Broker;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.store.PendingMessage;
import java.util.concurrent.CompletionStage;

/** Gives a message's key only to a broker that asks for it, because older wrappers intercept only the plain publish. */
public final class KeyedPublish {

    private KeyedPublish() {}

    public static CompletionStage<PublishOutcome> to(Broker broker, PendingMessage pending) {
        return broker.capabilities().contains(Broker.Capability.KEYS)
                ? broker.publish(pending.message(), pending.subject(), pending.mustRoute())
                : broker.publish(pending.message());
    }
}
