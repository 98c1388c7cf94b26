package dev.tidings.spring.internal.properties;

import dev.tidings.ConfigurationException;
import dev.tidings.Sink;
import dev.tidings.Subscription;
import dev.tidings.spring.internal.properties.TidingsProperties.BrokerType;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;

/** One entry of {@code tidings.forward}. The pattern has no default, so a misspelt key cannot let all events out. */
public record ForwardProperties(
        @Nullable String queue,
        @Nullable BrokerType to,
        @Nullable String exchange,
        @DefaultValue List<String> pattern) {

    public static final String KEY = "tidings.forward";

    public Subscription subscription(Function<BrokerType, Sink> sinks) {
        if (!StringUtils.hasText(queue) || to == null || !StringUtils.hasText(exchange) || pattern.isEmpty())
            throw new InvalidPropertyException(
                    KEY,
                    "has an entry that lacks queue, to, exchange or pattern",
                    "Set all four, such as queue: to-kafka, to: kafka, exchange: order.events and pattern: \"#\"."
                            + " YAML needs the quotes around #.");
        var sink = sinks.apply(to);
        try {
            var subscription = Subscription.of(queue);
            for (var each : pattern) subscription = subscription.forward(exchange, each, sink);
            return subscription;
        } catch (ConfigurationException e) {
            throw new InvalidPropertyException(KEY, "has an invalid entry", String.valueOf(e.getMessage()));
        }
    }
}
