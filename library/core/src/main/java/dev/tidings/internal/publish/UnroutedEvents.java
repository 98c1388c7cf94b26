package dev.tidings.internal.publish;

import dev.tidings.Publisher;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.monitoring.TidingsListener;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the first event of each type that reaches no queue. That is no error, but often a forgotten handler. Thread-safe. */
public final class UnroutedEvents implements TidingsListener {

    private static final Logger log = LoggerFactory.getLogger(Publisher.class);

    private final MessageTypes types;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    public UnroutedEvents(MessageTypes types) {
        this.types = types;
    }

    @Override
    public void published(OutgoingMessage message, PublishOutcome outcome, Duration took) {
        var name = message.properties().type();
        if (!(outcome instanceof PublishOutcome.Unroutable) || name == null) return;
        var type = types.named(name);
        if (type == null || type.kind() != MessageType.Kind.EVENT || type.mustRoute() || !logged.add(name)) return;
        log.info(
                "event reached no queue, type={} exchange={}; such events are dropped until a subscriber has started."
                        + " Later ones are not logged",
                name,
                message.exchange());
    }
}
