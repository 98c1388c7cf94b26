package dev.tidings.json.internal.values;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.jdk.JDKKeyDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.jdk.JDKKeySerializers;

/**
 * The keys of maps. A record with one component is written as this component. Jackson alone would write its
 * {@code toString}, such as {@code Sku[code=a]}, and pass all of it to the constructor. Stored data may have this form,
 * so it is read too. A key for which the application has chosen a text keeps that text.
 */
public final class MapKeys extends SimpleModule {

    private static final long serialVersionUID = 1;

    private final JsonMapper application;

    public MapKeys(JsonMapper application) {
        super("tidings-map-keys");
        this.application = application;
        setDefaultNullKeySerializer(new RefusesNull());
        setSerializerModifier(new Writers());
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.addKeyDeserializers(this::readerOf);
    }

    /** Returns whether keys of this type would be written as a text that means nothing to any reader. */
    boolean hasNoText(JavaType key) {
        var hasNoOwnText = key.isContainerType() || (!key.isAbstract() && isWrittenByToString(key));
        return hasNoOwnText && readerIn(key) == null && componentOf(key) == null;
    }

    /** Returns the component that stands for a key, or null if the type is no such record. */
    @Nullable
    RecordComponent componentOf(JavaType key) {
        var components = key.getRawClass().getRecordComponents();
        if (components == null || components.length != 1 || !isWrittenByToString(key)) return null;
        var usual = readerIn(key);
        if (usual != null && !(usual instanceof JDKKeyDeserializer)) return null;
        var inner = typeOf(components[0], key);
        return inner.isRecordType() || readerIn(inner) == null ? null : components[0];
    }

    private JavaType typeOf(RecordComponent component, JavaType key) {
        return application.getTypeFactory().resolveMemberType(component.getGenericType(), key.getBindings());
    }

    /** Returns whether Jackson would use a {@code toString} that nobody has written. */
    private boolean isWrittenByToString(JavaType key) {
        var type = key.getRawClass();
        if (type.isPrimitive() || type.isInterface()) return false;
        try {
            var method = type.getMethod("toString");
            // The compiler makes the toString of a record final.
            var isGiven = type.isRecord()
                    ? Modifier.isFinal(method.getModifiers())
                    : method.getDeclaringClass() == Object.class;
            return isGiven
                    && application._serializationContext().findKeySerializer(key, null)
                            instanceof JDKKeySerializers.Default;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e); // each class has one
        }
    }

    private @Nullable KeyDeserializer readerIn(JavaType key) {
        try {
            return application._deserializationContext().findKeyDeserializer(key, null);
        } catch (JacksonException e) {
            return null;
        }
    }

    private @Nullable KeyDeserializer readerOf(
            JavaType key, DeserializationConfig unusedConfig, BeanDescription.Supplier unusedDescription) {
        var component = componentOf(key);
        var inner = component == null ? null : readerIn(typeOf(component, key));
        return component == null || inner == null ? null : new Reads(component, inner);
    }

    /** Returns the beginning of the record's {@code toString}. */
    private static String prefixOf(RecordComponent component) {
        return component.getDeclaringRecord().getSimpleName() + "[" + component.getName() + "=";
    }

    private static boolean isToString(String text, String prefix) {
        return text.startsWith(prefix) && text.endsWith("]");
    }

    /** Jackson's parsers refuse an unpaired surrogate in a name, although they accept one in a value. */
    private static void writeName(String name, JsonGenerator json) {
        if (Surrogates.hasUnpaired(name))
            throw new InvalidDataException(
                    json,
                    "has a key with an unpaired surrogate, and no reader would accept it. Cut texts between characters");
        json.writeName(name);
    }

    /** Returns whether Jackson writes the key's {@code toString}, and the application decides what that is. */
    private static boolean mayHaveAnyText(JavaType key, ValueSerializer<?> usual) {
        return usual instanceof JDKKeySerializers.Default
                && (key.isRecordType() || key.isMapLikeType() || key.isCollectionLikeType() || key.isReferenceType());
    }

    private final class Writers extends ValueSerializerModifier {

        private static final long serialVersionUID = 1;

        @Override
        public ValueSerializer<?> modifyKeySerializer(
                SerializationConfig config, JavaType key, BeanDescription.Supplier data, ValueSerializer<?> usual) {
            if (usual instanceof JDKKeySerializers.StringKeySerializer) return new WritesText();
            var component = componentOf(key);
            if (component == null) return mayHaveAnyText(key, usual) ? new WritesText() : usual;
            var inner = application._serializationContext().findKeySerializer(typeOf(component, key), null);
            return new Writes(component, inner, usual);
        }
    }

    private static final class WritesText extends ValueSerializer<Object> {

        @Override
        public void serialize(Object key, JsonGenerator json, SerializationContext context) {
            writeName(key.toString(), json);
        }
    }

    private static final class Writes extends ValueSerializer<Object> {

        private final Method accessor;
        private final String prefix;
        private final ValueSerializer<Object> inner;
        private final ValueSerializer<?> usual;

        Writes(RecordComponent component, ValueSerializer<Object> inner, ValueSerializer<?> usual) {
            this.accessor = component.getAccessor();
            accessor.setAccessible(true);
            this.prefix = prefixOf(component);
            this.inner = inner;
            this.usual = usual;
        }

        /** A reader that is named at the map expects the usual text. */
        @Override
        public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
            var map = property == null ? null : property.getMember();
            var reader = map == null
                    ? null
                    : context.getAnnotationIntrospector().findKeyDeserializer(context.getConfig(), map);
            return reader == null ? this : usual;
        }

        @Override
        public void serialize(Object key, JsonGenerator json, SerializationContext context) {
            var value = Components.valueOf(accessor, key);
            if (value == null) throw new InvalidDataException(json, "has a key that holds null. Give the key a value");
            // The reader removes one such wrapping.
            if (value instanceof String text) writeName(isToString(text, prefix) ? prefix + text + "]" : text, json);
            else inner.serialize(value, json, context);
        }
    }

    private static final class Reads extends KeyDeserializer {

        private final RecordComponent component;
        private final Constructor<?> constructor;
        private final String prefix;
        private final KeyDeserializer inner;

        Reads(RecordComponent component, KeyDeserializer inner) {
            this.component = component;
            try {
                this.constructor = component.getDeclaringRecord().getDeclaredConstructor(component.getType());
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException(e); // each record has one
            }
            constructor.setAccessible(true);
            this.prefix = prefixOf(component);
            this.inner = inner;
        }

        @Override
        public Object deserializeKey(String name, DeserializationContext context) {
            var text = isToString(name, prefix) ? name.substring(prefix.length(), name.length() - 1) : name;
            try {
                return constructor.newInstance(inner.deserializeKey(text, context));
            } catch (ReflectiveOperationException e) {
                return context.handleWeirdKey(component.getDeclaringRecord(), name, "its constructor refuses it");
            }
        }
    }

    private static final class RefusesNull extends ValueSerializer<Object> {

        @Override
        public void serialize(Object key, JsonGenerator json, SerializationContext context) {
            throw new InvalidDataException(json, "has null as a key, which JSON cannot hold. Remove this entry");
        }
    }
}
