package dev.tidings.internal.consumer.intake;

import dev.tidings.deadletter.DeadLetterHeaders;
import dev.tidings.spi.IncomingMessage;
import java.util.List;
import java.util.Map;

/** The exchange and the routing key with which a message was published. */
record Route(String exchange, String key) {

    /**
     * A message that was moved back from a dead letter queue comes through the default exchange. Tidings or RabbitMQ
     * has then noted its first route in a header.
     */
    static Route of(IncomingMessage message) {
        var properties = message.properties();
        if (message.exchange().isEmpty()) {
            var exchange = properties.text(DeadLetterHeaders.ORIGIN_EXCHANGE);
            var key = properties.text(DeadLetterHeaders.ORIGIN_ROUTING_KEY);
            if (exchange != null && !exchange.isEmpty() && key != null) return new Route(exchange, key);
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
}
