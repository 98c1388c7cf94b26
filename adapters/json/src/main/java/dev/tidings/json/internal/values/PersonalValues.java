package dev.tidings.json.internal.values;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.personal.UnreadValues;
import dev.tidings.spi.PersonalCipher;
import dev.tidings.spi.PersonalComponent;
import java.lang.reflect.RecordComponent;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.Version;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.jsontype.TypeSerializer;

/** Encryption of components with {@link dev.tidings.Personal}. Values that are still encrypted are read as erased. */
public final class PersonalValues extends NopAnnotationIntrospector {

    private static final long serialVersionUID = 1;

    @Override
    public Version version() {
        return Version.unknownVersion();
    }

    @Override
    public @Nullable Object findSerializer(MapperConfig<?> config, Annotated annotated) {
        var component = annotated instanceof AnnotatedMember member ? componentOf(member) : null;
        return component == null ? null : new Encrypting(component, null);
    }

    @Override
    public @Nullable Object findDeserializer(MapperConfig<?> config, Annotated annotated) {
        var component = annotated instanceof AnnotatedMember member ? componentOf(member) : null;
        return component == null ? null : new Marked(component);
    }

    static @Nullable PersonalComponent componentOf(AnnotatedMember member) {
        // Jackson also reaches classes that no declaration names, such as subclasses. This refuses marks in them.
        if (!member.getDeclaringClass().isRecord()) PersonalComponent.isIn(member.getDeclaringClass());
        var component = member instanceof AnnotatedParameter parameter
                ? DeclaredNulls.componentOf(parameter)
                : named(member.getDeclaringClass().getRecordComponents(), member.getName());
        return component == null ? null : PersonalComponent.of(component);
    }

    private static @Nullable RecordComponent named(RecordComponent @Nullable [] components, String name) {
        if (components == null) return null;
        for (var component : components) if (component.getName().equals(name)) return component;
        return null;
    }

    /** Serializer that encrypts the usual JSON of a value. */
    private static final class Encrypting extends ValueSerializer<Object> {

        private final PersonalComponent component;
        private final @Nullable BeanProperty property;

        Encrypting(PersonalComponent component, @Nullable BeanProperty property) {
            this.component = component;
            this.property = property;
        }

        @Override
        public ValueSerializer<?> createContextual(SerializationContext context, BeanProperty property) {
            return new Encrypting(component, property);
        }

        @Override
        public void serialize(Object value, JsonGenerator json, SerializationContext context) {
            var plain = context.bufferForValueConversion();
            serializerOf(value, context).serialize(value, plain, context);
            write(JsonMapper.shared().writeValueAsString(plain), json, context);
        }

        @Override
        public void serializeWithType(
                Object value, JsonGenerator json, SerializationContext context, TypeSerializer type) {
            var plain = context.bufferForValueConversion();
            serializerOf(value, context).serializeWithType(value, plain, context, type);
            write(JsonMapper.shared().writeValueAsString(plain), json, context);
        }

        /** Serializes the elements of a container by their declared type. */
        private ValueSerializer<Object> serializerOf(Object value, SerializationContext context) {
            var declared = property == null ? null : property.getType();
            return declared != null && (declared.isContainerType() || declared.isReferenceType())
                    ? context.findPrimaryPropertySerializer(declared, property)
                    : context.findPrimaryPropertySerializer(value.getClass(), property);
        }

        private void write(String plain, JsonGenerator json, SerializationContext context) {
            if (!(context.getAttribute(PersonalCipher.class) instanceof PersonalCipher cipher))
                throw new ConfigurationException(component.name() + " is personal, but there is no key to encrypt it");
            var person = component.personIn((Record) json.currentValue());
            json.writeString(
                    cipher.encrypt(person, json.streamWriteContext().currentName(), Surrogates.escapedIn(plain)));
        }
    }

    /** Placeholder: Jackson calls {@link #createContextual} and uses its result. */
    private static final class Marked extends ValueDeserializer<Object> {

        private final PersonalComponent component;

        Marked(PersonalComponent component) {
            this.component = component;
        }

        @Override
        public ValueDeserializer<?> createContextual(DeserializationContext context, BeanProperty property) {
            var usual = context.findContextualValueDeserializer(property.getType(), property);
            return new OrErased(TypedDeserializer.of(usual, property.getType().getRawClass()), component.erased());
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            throw new IllegalStateException("not used by itself");
        }
    }

    private static final class OrErased extends DelegatingDeserializer {

        private final @Nullable String erased;

        OrErased(ValueDeserializer<?> deserializer, @Nullable String erased) {
            super(deserializer);
            this.erased = erased;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> deserializer) {
            return new OrErased(deserializer, erased);
        }

        @Override
        public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
            return isErased(parser) ? erased(context) : super.deserialize(parser, context);
        }

        @Override
        public @Nullable Object deserializeWithType(
                JsonParser parser, DeserializationContext context, TypeDeserializer type) {
            return isErased(parser) ? erased(context) : super.deserializeWithType(parser, context, type);
        }

        private static boolean isErased(JsonParser parser) {
            return parser.currentToken() == JsonToken.VALUE_STRING && MarkedTexts.isEncrypted(parser.getString());
        }

        private @Nullable Object erased(DeserializationContext context) {
            UnreadValues.readAsErased();
            return erased != null ? erased : getNullValue(context);
        }
    }
}
