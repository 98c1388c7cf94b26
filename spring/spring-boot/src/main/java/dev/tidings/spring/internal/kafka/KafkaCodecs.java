package dev.tidings.spring.internal.kafka;

import dev.tidings.EventClass;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;

/** Gives event classes the serializers of {@code spring.kafka}. This class must load without {@code tidings-kafka}. */
public final class KafkaCodecs implements AutoCloseable {

    private final ApplicationContext context;
    private @Nullable SpringSerializers serializers;

    public KafkaCodecs(ApplicationContext context) {
        this.context = context;
    }

    public EventClass<?> addTo(EventClass<?> declared) {
        KafkaBrokerConfiguration.requireAdapter("tidings.events", "has codec: kafka", context);
        if (serializers == null) serializers = new SpringSerializers(context);
        return serializers.addTo(declared);
    }

    @Override
    public void close() {
        if (serializers != null) serializers.close();
    }
}
