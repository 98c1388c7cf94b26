package dev.tidings.internal.publish;

import dev.tidings.Publisher;
import dev.tidings.internal.broker.Routing;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.Broker;
import dev.tidings.spi.PublishOutcome;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the first event of each type that reaches no queue. That is no error, but often a forgotten handler. Thread-safe. */
public final class UnroutableLog {

    private static final Logger log = LoggerFactory.getLogger(Publisher.class);

    private final Routing routing;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    public UnroutableLog(Broker broker) {
        this.routing = broker.admin().routing();
    }

    public void note(PendingMessage pending, PublishOutcome outcome) {
        if (!(outcome instanceof PublishOutcome.Unroutable) || pending.mustRoute() || ReplyAddress.isReply(pending))
            return;
        var message = pending.message();
        var type = String.valueOf(message.properties().type());
        if (logged.add(type))
            log.info(
                    "event reached no queue, type={} exchange={}; no subscriber has started.{} Later ones are not logged",
                    type,
                    message.exchange(),
                    advice());
    }

    /** Returns a sentence about a further cause of a missing queue, after a space; usually nothing. */
    public String advice() {
        return routing.advice().isEmpty() ? "" : " " + routing.advice();
    }
}
