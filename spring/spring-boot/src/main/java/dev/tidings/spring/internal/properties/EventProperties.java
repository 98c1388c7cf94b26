package dev.tidings.spring.internal.properties;

import dev.tidings.EventClass;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * One entry of {@code tidings.events}.
 *
 * @param subject a property of the class; dots lead into objects
 * @param headers each as {@code name=value}
 */
public record EventProperties(
        @Nullable String type,
        @Nullable String name,
        @Nullable String exchange,
        @DefaultValue List<String> otherExchanges,
        @Nullable String routingKey,
        @Nullable String subject,
        @Nullable String version,
        @DefaultValue List<String> headers,
        @Nullable String codec) {

    private static final String KEY = "tidings.events";

    /** Returns whether the class takes the serializers of {@code spring.kafka}. */
    public boolean hasKafkaCodec() {
        if (codec == null || codec.equalsIgnoreCase("kafka")) return codec != null;
        throw new InvalidPropertyException(
                KEY,
                "has the unknown codec " + codec,
                "Write codec: kafka for the serializers of spring.kafka. For any other, define an EventClass bean with codec(…).");
    }

    public EventClass<?> declaration(@Nullable ClassLoader classes) {
        if (type == null || name == null)
            throw new InvalidPropertyException(
                    KEY,
                    "has an entry without a type or a name",
                    "Set both, such as type: com.acme.OrderPlaced and name: order.placed.");
        if (!ClassUtils.isPresent(type, classes))
            throw new InvalidPropertyException(
                    KEY, "names the unknown class " + type, "Write its name with its package.");
        EventClass<?> declared = EventClass.of(ClassUtils.resolveClassName(type, classes), name);
        if (exchange != null) declared = declared.exchange(exchange);
        declared = declared.otherExchanges(otherExchanges);
        if (routingKey != null) declared = declared.routingKey(routingKey);
        if (version != null) declared = declared.version(version);
        if (subject != null) declared = declared.subject(readerOf(declared.type(), subject));
        for (var header : headers) {
            var parts = header.split("=", 2);
            declared = declared.header(parts[0].strip(), parts.length == 1 ? "" : parts[1]);
        }
        return declared;
    }

    private static Function<Object, @Nullable Object> readerOf(Class<?> root, String path) {
        var steps = new ArrayList<Function<Object, @Nullable Object>>();
        var owner = root;
        for (var member : path.split("\\.", -1)) {
            var property = BeanUtils.getPropertyDescriptor(owner, member);
            var getter = property == null ? null : property.getReadMethod();
            var field = ReflectionUtils.findField(owner, member);
            if (getter != null) {
                ReflectionUtils.makeAccessible(getter);
                steps.add(value -> ReflectionUtils.invokeMethod(getter, value));
                owner = ResolvableType.forMethodReturnType(getter, owner).toClass();
            } else if (field != null) {
                ReflectionUtils.makeAccessible(field);
                steps.add(value -> ReflectionUtils.getField(field, value));
                owner = ResolvableType.forField(field, owner).toClass();
            } else {
                throw new InvalidPropertyException(
                        KEY,
                        "has the subject " + path + ", but " + owner.getName() + " has no property " + member,
                        "Use the name of a field or a getter in Java, such as orderId.");
            }
        }
        return event -> {
            var value = event;
            for (var step : steps) if (value != null) value = step.apply(value);
            return value;
        };
    }
}
