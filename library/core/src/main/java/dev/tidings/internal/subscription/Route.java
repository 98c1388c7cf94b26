package dev.tidings.internal.subscription;

import dev.tidings.MessageProperties;
import dev.tidings.deadletter.DeadLetterHeaders;
import dev.tidings.spi.IncomingMessage;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The exchange and the routing key with which a message was published. */
public record Route(String exchange, String key) {

    /**
     * A message that was moved back from a dead letter queue comes through the default exchange. Tidings, Spring AMQP
     * or RabbitMQ has then noted its first route in a header.
     */
    public static Route of(IncomingMessage message) {
        var properties = message.properties();
        if (message.exchange().isEmpty()) {
            var noted = notedIn(properties, DeadLetterHeaders.ORIGIN_EXCHANGE, DeadLetterHeaders.ORIGIN_ROUTING_KEY);
            if (noted == null) noted = notedIn(properties, "x-original-exchange", "x-original-routingKey");
            if (noted != null) return noted;
            if (properties.headers().get("x-death") instanceof List<?> deaths
                    && !deaths.isEmpty()
                    && deaths.getLast() instanceof Map<?, ?> first // the newest comes first
                    && first.get("exchange") instanceof String from
                    && first.get("routing-keys") instanceof List<?> keys
                    && !keys.isEmpty()
                    && keys.getFirst() instanceof String firstKey) return new Route(from, firstKey);
        }
        return new Route(message.exchange(), message.routingKey());
    }

    private static @Nullable Route notedIn(MessageProperties properties, String exchangeHeader, String keyHeader) {
        var exchange = properties.text(exchangeHeader);
        var key = properties.text(keyHeader);
        return exchange == null || exchange.isEmpty() || key == null ? null : new Route(exchange, key);
    }
}
