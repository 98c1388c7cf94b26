package dev.tidings.json.internal.values;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.records.RecordAdvice;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.ContainerDeserializerBase;
import tools.jackson.databind.deser.std.ReferenceTypeDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.ClassUtil;

/**
 * The search for components of an abstract type, or without a creator, that Jackson cannot read. Jackson itself reports them only at the first
 * message. Custom deserializers are not checked.
 */
public final class ReadableData {

    private final Class<?> dataClass;
    private final DeserializationContext context;
    private final Set<Class<?>> seen = new HashSet<>();

    private ReadableData(Class<?> dataClass, DeserializationContext context) {
        this.dataClass = dataClass;
        this.context = context;
    }

    /** @throws ConfigurationException if no message could be read into the type; names the class */
    public static void require(Class<?> dataClass, JsonMapper mapper) {
        var context = mapper._deserializationContext();
        try {
            var reader = context.findRootValueDeserializer(mapper.constructType(dataClass));
            new ReadableData(dataClass, context).requireComponents(reader);
        } catch (JacksonException e) {
            throw new ConfigurationException(
                    dataClass.getName() + " cannot be read from JSON: " + e.getOriginalMessage(), e);
        }
    }

    private void requireComponents(ValueDeserializer<?> reader) {
        if (!(reader instanceof BeanDeserializerBase bean) || !seen.add(bean.handledType())) return;
        requireEach(bean.creatorProperties());
        requireEach(bean.properties());
    }

    private void requireEach(Iterator<SettableBeanProperty> components) {
        while (components.hasNext()) {
            var component = components.next();
            if (component.getValueTypeDeserializer() == null)
                requireReadable(component, component.getType(), component.getValueDeserializer());
        }
    }

    private void requireReadable(SettableBeanProperty component, JavaType at, ValueDeserializer<?> reader) {
        switch (reader) {
            case AbstractDeserializer none -> throw unreadable(component, none);
            case ContainerDeserializerBase<?> container -> requireContent(component, at, container);
            case ReferenceTypeDeserializer<?> optional -> requireReferenced(component, optional.getValueType());
            case BeanDeserializerBase bean when !canBeCreated(bean) -> throw withoutCreator(component, bean);
            default -> requireComponents(reader);
        }
    }

    /** Skips content with {@code @JsonTypeInfo}, because each value then names its type. */
    private void requireContent(SettableBeanProperty component, JavaType at, ContainerDeserializerBase<?> container) {
        var content = container.getContentDeserializer();
        if (content == null || !at.isContainerType()) return;
        var named = context.findPropertyContentTypeDeserializer(at, component.getMember()) != null;
        if (!named) requireReadable(component, at.getContentType(), content);
    }

    private void requireReferenced(SettableBeanProperty component, JavaType optional) {
        var content = optional.getReferencedType();
        var isNamed = context.findPropertyContentTypeDeserializer(optional, component.getMember()) != null;
        if (isNamed || component.getAnnotation(JsonDeserialize.class) != null) return;
        requireReadable(component, content, context.findContextualValueDeserializer(content, component));
    }

    private static boolean canBeCreated(BeanDeserializerBase bean) {
        var creators = bean.getValueInstantiator();
        return creators.canInstantiate()
                || creators.canCreateFromBigDecimal()
                || creators.canCreateFromBigInteger()
                || ClassUtil.isNonStaticInnerClass(bean.handledType());
    }

    private ConfigurationException withoutCreator(SettableBeanProperty component, BeanDeserializerBase bean) {
        return new ConfigurationException(dataClass.getName() + " cannot be read from JSON: the component "
                + component.getName() + " has the class " + bean.handledType().getName()
                + ", which Jackson cannot create. Make it a record, or give it a @JsonCreator"
                + RecordAdvice.on(bean.handledType()) + ".");
    }

    private ConfigurationException unreadable(SettableBeanProperty component, AbstractDeserializer none) {
        return new ConfigurationException(dataClass.getName() + " cannot be read from JSON: the component "
                + component.getName() + " has the abstract type "
                + none.handledType().getName()
                + ". Give it @JsonTypeInfo(use = JsonTypeInfo.Id.NAME) and @JsonSubTypes.");
    }
}
