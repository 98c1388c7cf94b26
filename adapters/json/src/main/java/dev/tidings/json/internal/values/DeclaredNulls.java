package dev.tidings.json.internal.values;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import dev.tidings.ConfigurationException;
import dev.tidings.internal.records.Nullness;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.Version;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;

/** Null rules for Jackson: a component of a record may be null or missing only if its declaration says so. */
public final class DeclaredNulls extends NopAnnotationIntrospector {

    /** Some annotations of this name, such as that of JetBrains, are not visible at run time. */
    public static final String IMPORT = " (import org.jspecify.annotations.Nullable)";

    private static final long serialVersionUID = 1;

    private static final Set<Class<?>> OPTIONALS =
            Set.of(Optional.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class);

    private final boolean allowsAll;

    DeclaredNulls(boolean allowsAll) {
        this.allowsAll = allowsAll;
    }

    @Override
    public Version version() {
        return Version.unknownVersion();
    }

    @Override
    public JsonSetter.@Nullable Value findSetterInfo(MapperConfig<?> config, Annotated member) {
        var component = member instanceof AnnotatedParameter parameter ? componentOf(parameter) : null;
        if (component == null) return super.findSetterInfo(config, member);
        if (allowsAll && !component.getType().isPrimitive()) return JsonSetter.Value.forValueNulls(Nulls.SET);
        var mayBeNull = mayBeNull(component.getGenericType(), Nullness.of(component));
        return JsonSetter.Value.construct(mayBeNull ? Nulls.SET : Nulls.FAIL, contentNulls(component));
    }

    /** Subscribers refuse null in a component that must have a value, so the publisher refuses it first. */
    @Override
    public @Nullable Object findNullSerializer(MapperConfig<?> config, Annotated member) {
        var component = member instanceof AnnotatedMember each ? componentNamed(each) : null;
        if (component == null || Nullness.of(component).allowsNull()) return super.findNullSerializer(config, member);
        if (allowsAll && !OPTIONALS.contains(component.getType())) return super.findNullSerializer(config, member);
        return new RefusesNull(
                OPTIONALS.contains(component.getType())
                        ? "is null, but would be read back as empty. Use Optional.empty()"
                        : "is null, and no reader would accept it. Allow null with @Nullable" + IMPORT);
    }

    static boolean refusesNullElements(AnnotatedMember member) {
        var component = componentNamed(member);
        return component != null && refusesNullElements(component);
    }

    public static boolean refusesNullElements(RecordComponent component) {
        return contentNulls(component) == Nulls.FAIL;
    }

    private static @Nullable RecordComponent componentNamed(AnnotatedMember member) {
        var components = member.getDeclaringClass().getRecordComponents();
        if (components == null) return null;
        for (var component : components) if (component.getName().equals(member.getName())) return component;
        return null;
    }

    private static final class RefusesNull extends ValueSerializer<Object> {

        private final String fault;

        RefusesNull(String fault) {
            this.fault = fault;
        }

        @Override
        public void serialize(Object value, JsonGenerator json, SerializationContext context) {
            throw new InvalidDataException(json, fault);
        }
    }

    /** Rejects annotations that would let messages name classes. */
    @Override
    public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(MapperConfig<?> config, Annotated annotated) {
        var info = annotated.getAnnotation(JsonTypeInfo.class);
        if (info != null && (info.use() == JsonTypeInfo.Id.CLASS || info.use() == JsonTypeInfo.Id.MINIMAL_CLASS))
            throw new ConfigurationException("@JsonTypeInfo(use = " + info.use() + ") on " + annotated.getName()
                    + " would read class names from messages. Use JsonTypeInfo.Id.NAME.");
        return super.findPolymorphicTypeInfo(config, annotated);
    }

    /** Returns the component for a parameter of the canonical constructor, or null for another parameter. */
    public static @Nullable RecordComponent componentOf(AnnotatedParameter parameter) {
        var components = parameter.getDeclaringClass().getRecordComponents();
        return components != null && components.length == parameter.getOwner().getParameterCount()
                ? components[parameter.getIndex()]
                : null;
    }

    private static Nulls contentNulls(RecordComponent component) {
        var isContainer =
                Iterable.class.isAssignableFrom(component.getType()) || Map.class.isAssignableFrom(component.getType());
        if (!isContainer || !(component.getGenericType() instanceof ParameterizedType container)) return Nulls.DEFAULT;
        var arguments = container.getActualTypeArguments();
        var element = Nullness.of(component).arguments().getLast();
        return mayBeNull(arguments[arguments.length - 1], element) ? Nulls.DEFAULT : Nulls.FAIL;
    }

    private static boolean mayBeNull(Type type, Nullness declared) {
        if (declared.allowsNull()) return true;
        var raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return raw instanceof Class<?> plain && OPTIONALS.contains(plain);
    }
}
