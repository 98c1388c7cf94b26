package dev.tidings.e2e.classes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.tidings.EventClass;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.json.EventMapper;
import dev.tidings.spi.Broker;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** The mappers that Tidings can pick for event classes. */
enum Mapper {
    TIDINGS,
    BOOT_4,
    AMQP_CONVERTER,
    JACKSON_2,
    OWN,
    OWN_SNAKE_CASE;

    private static final Map<Mapper, MessageFormat> FORMATS = new ConcurrentHashMap<>();

    record Any() {}

    MessageFormat format() {
        return FORMATS.computeIfAbsent(this, Mapper::newFormat);
    }

    private MessageFormat newFormat() {
        return switch (this) {
            case TIDINGS -> CloudEventsJson.format();
            case BOOT_4 -> formatOf(context -> context.register(JacksonAutoConfiguration.class));
            case AMQP_CONVERTER ->
                formatOf(context -> context.registerBean(
                        JacksonJsonMessageConverter.class, () -> new JacksonJsonMessageConverter()));
            case JACKSON_2 -> formatOf(context -> context.registerBean(ObjectMapper.class, Mapper::jackson2));
            case OWN, OWN_SNAKE_CASE -> CloudEventsJson.withEventMapper(CloudEventsJson.format(), alone());
        };
    }

    /** Returns such a mapper without Tidings. */
    EventMapper alone() {
        if (this == JACKSON_2) {
            var mapper = jackson2();
            return new EventMapper(mapper::writeValueAsBytes, mapper::readValue);
        }
        var builder = JsonMapper.builder();
        if (this == OWN_SNAKE_CASE)
            builder.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                    .changeDefaultPropertyInclusion(all -> all.withValueInclusion(JsonInclude.Include.NON_NULL));
        var mapper = builder.build();
        return new EventMapper(mapper::writeValueAsBytes, mapper::readValue);
    }

    private static ObjectMapper jackson2() {
        return new ObjectMapper()
                .registerModule(new JavaTimeModule())
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }

    private static MessageFormat formatOf(Consumer<AnnotationConfigApplicationContext> beans) {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("test", Map.of("spring.application.name", "orders")));
            beans.accept(context);
            context.registerBean(Broker.class, () -> InMemoryBroker.create().connect());
            context.registerBean(EventClass.class, () -> EventClass.of(Any.class, "any.event"));
            context.register(TidingsAutoConfiguration.class);
            context.refresh();
            return context.getBean(MessageFormat.class);
        }
    }
}
