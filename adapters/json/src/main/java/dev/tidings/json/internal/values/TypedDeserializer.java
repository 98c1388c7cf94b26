package dev.tidings.json.internal.values;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.jsontype.TypeDeserializer;

/** Names the type of an application's deserializer. A {@code DelegatingDeserializer} cannot wrap one that names none. */
final class TypedDeserializer extends ValueDeserializer<Object> {

    private final ValueDeserializer<?> own;
    private final Class<?> type;

    private TypedDeserializer(ValueDeserializer<?> own, Class<?> type) {
        this.own = own;
        this.type = type;
    }

    static ValueDeserializer<?> of(ValueDeserializer<?> deserializer, Class<?> type) {
        return deserializer.handledType() == null ? new TypedDeserializer(deserializer, type) : deserializer;
    }

    @Override
    public Class<?> handledType() {
        return type;
    }

    @Override
    public ValueDeserializer<?> getDelegatee() {
        return own;
    }

    @Override
    public void resolve(DeserializationContext context) {
        own.resolve(context);
    }

    @Override
    public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
        return of(own.createContextual(context, property), type);
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
        return own.deserialize(parser, context);
    }

    @Override
    public @Nullable Object deserializeWithType(
            JsonParser parser, DeserializationContext context, TypeDeserializer typing) {
        return own.deserializeWithType(parser, context, typing);
    }

    @Override
    public @Nullable Object getNullValue(DeserializationContext context) {
        return own.getNullValue(context);
    }

    @Override
    public @Nullable Object getAbsentValue(DeserializationContext context) {
        return own.getAbsentValue(context);
    }
}
