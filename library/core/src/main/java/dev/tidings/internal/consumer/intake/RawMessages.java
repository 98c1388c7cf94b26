package dev.tidings.internal.consumer.intake;

import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.RawData;
import dev.tidings.internal.subscription.Route;
import dev.tidings.internal.subscription.RoutePattern;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the messages of one queue that have no handler for their type, but one for a pattern. Thread-safe. */
public final class RawMessages {

    private final List<RoutePattern> patterns;
    private final MessageFormat format;

    private RawMessages(List<RoutePattern> patterns, MessageFormat format) {
        this.patterns = patterns;
        this.format = format;
    }

    /**
     * Returns null without patterns.
     *
     * @throws dev.tidings.ConfigurationException if the format cannot return undecoded data
     */
    public static @Nullable RawMessages of(String queue, Collection<RoutePattern> patterns, MessageFormat format) {
        if (patterns.isEmpty()) return null;
        // Such a format refuses now, and not at the first message.
        format.rawData(new IncomingMessage(queue, "", "", MessageProperties.none(), new byte[0]));
        return new RawMessages(List.copyOf(patterns), format);
    }

    /**
     * Returns null if no pattern matches: another version of the application may have bound the queue for this message.
     * The type of a foreign record stands for its routing key.
     *
     * @param envelope the message without its data
     * @throws dev.tidings.spi.InvalidMessageException if the data is malformed
     */
    @Nullable
    Message<RawData> read(IncomingMessage incoming, Message<?> envelope) {
        var given = Route.of(incoming);
        var route = ForeignRecords.isOne(incoming) ? new Route(given.exchange(), envelope.type()) : given;
        if (patterns.stream().noneMatch(each -> each.matches(route.exchange(), route.key(), envelope.type())))
            return null;
        var data = new RawData(route.exchange(), route.key(), format.rawData(incoming));
        return Message.builder(envelope.id(), envelope.source(), envelope.type(), data)
                .time(envelope.time())
                .subject(envelope.subject())
                .dataschema(envelope.dataschema())
                .correlationId(envelope.correlationId())
                .causationId(envelope.causationId())
                .extensions(envelope.extensions())
                .build();
    }
}
