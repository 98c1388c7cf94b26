package dev.tidings.spring.internal.messaging;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.tidings.ConfigurationException;
import dev.tidings.EventClass;
import dev.tidings.Subscription;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spring.internal.properties.EventProperties;
import dev.tidings.spring.internal.properties.TidingsProperties;
import dev.tidings.spring.internal.properties.TidingsProperties.TopologyMode;
import java.util.ArrayList;
import java.util.EventObject;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** The application's {@link EventClass} beans and {@code tidings.events}. */
public record EventClasses(List<EventClass<?>> all, MessageTypes types) {

    /** @param withKafkaCodec gives a class the serializers of {@code spring.kafka} */
    public static EventClasses of(
            TidingsProperties properties, ApplicationContext context, UnaryOperator<EventClass<?>> withKafkaCodec) {
        // Spring ignores a misspelt key, and the events would then take the default route.
        if (!properties.events().isEmpty())
            Binder.get(context.getEnvironment())
                    .bind(
                            "tidings.events",
                            Bindable.listOf(EventProperties.class),
                            new NoUnboundElementsBindHandler(BindHandler.DEFAULT, new UnboundElementsSourceFilter()));
        var all = new ArrayList<EventClass<?>>();
        for (EventClass<?> bean : context.getBeansOfType(EventClass.class).values()) all.add(bean);
        for (var entry : properties.events()) {
            var declared = entry.declaration(context.getClassLoader());
            all.add(entry.hasKafkaCodec() ? withKafkaCodec.apply(declared) : declared);
        }
        all.forEach(each -> refuseSource(each.type()));
        if (omitsTypeHeaders(context.getEnvironment())) all.replaceAll(EventClasses::withoutTypeId);
        all.replaceAll(each -> withTypeId(each, new ApplicationMapper(context)));
        return new EventClasses(
                List.copyOf(all), MessageTypes.declaring(all, context.getEnvironment()::resolveRequiredPlaceholders));
    }

    boolean covers(Object event) {
        return all.stream().anyMatch(each -> each.type().isInstance(event));
    }

    /** A listener whose class is in another package refuses the header, unless it trusts that package. */
    private static boolean omitsTypeHeaders(Environment environment) {
        if (!"kafka".equalsIgnoreCase(environment.getProperty("tidings.broker.type"))) return false;
        return Stream.of("spring.kafka.producer.properties", "spring.kafka.properties")
                .map(key -> Binder.get(environment)
                        .bind(key, Bindable.mapOf(String.class, String.class))
                        .orElse(Map.of()))
                .flatMap(properties -> Stream.ofNullable(properties.get("spring.json.add.type.headers")))
                .findFirst()
                .filter(value -> !Boolean.parseBoolean(value.strip()))
                .isPresent();
    }

    private static EventClass<?> withoutTypeId(EventClass<?> declared) {
        return declared.headers().containsKey(BinaryHeaders.TYPE_ID)
                ? declared
                : declared.header(BinaryHeaders.TYPE_ID, "");
    }

    private static EventClass<?> withTypeId(EventClass<?> declared, ApplicationMapper mapper) {
        var id = declared.headers().containsKey(BinaryHeaders.TYPE_ID) ? null : mapper.typeIdOf(declared.type());
        return id == null ? declared : declared.header(BinaryHeaders.TYPE_ID, id);
    }

    /** The source of an event is usually a bean, whose getters may return secrets. */
    private static void refuseSource(Class<?> type) {
        if (!ApplicationEvent.class.isAssignableFrom(type)
                || ClassUtils.getMethod(type, "getSource").getDeclaringClass() != EventObject.class) return;
        var ignored = AnnotationUtils.findAnnotation(type, JsonIgnoreProperties.class);
        if (ignored == null || !List.of(ignored.value()).contains("source"))
            throw new ConfigurationException(
                    type.getName()
                            + " extends ApplicationEvent, so its JSON would contain its source. Add @JsonIgnoreProperties(\"source\"), or remove the superclass.");
    }

    /** Refuses to bind an existing queue to all keys of a type unasked, because it may have had only some of them. */
    public Subscription withoutWiderBinding(Subscription subscription, TidingsProperties.Broker broker) {
        if (!broker.existingQueues().contains(subscription.queue()) || broker.topology() != TopologyMode.DECLARE)
            return subscription;
        var own = QueueSubscription.from(subscription);
        refuseWiderBinding(own.resolvedBy(types), broker);
        return own.inheritingOnlyIf(wider -> refuseWiderBinding(wider, broker));
    }

    private static void refuseWiderBinding(QueueSubscription resolved, TidingsProperties.Broker broker) {
        var handled = resolved.handledTypes();
        for (var type : handled.types().all())
            for (var exchange : handled.exchangesOf(type))
                if (type.isEventClass()
                        && resolved.bindsWholePattern(type)
                        && !broker.existingExchanges().contains(exchange))
                    throw new ConfigurationException(
                            "The existing queue " + resolved.queue() + " would get all messages of " + type.routingKey()
                                    + ". Name its keys in @Subscribe(routingKeys = …). Or keep its bindings: add "
                                    + exchange + " to tidings.broker.existing-exchanges.");
    }
}
