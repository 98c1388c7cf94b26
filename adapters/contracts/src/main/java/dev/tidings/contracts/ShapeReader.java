package dev.tidings.contracts;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import dev.tidings.ConfigurationException;
import dev.tidings.contracts.Shape.Choice;
import dev.tidings.contracts.Shape.Described;
import dev.tidings.contracts.Shape.Member;
import dev.tidings.contracts.Shape.Opaque;
import dev.tidings.contracts.Shape.Part;
import dev.tidings.contracts.Shape.Reference;
import dev.tidings.contracts.Shape.Sequence;
import dev.tidings.contracts.Shape.Structure;
import dev.tidings.contracts.Shape.Table;
import dev.tidings.contracts.Shape.Text;
import dev.tidings.contracts.Shape.Variants;
import dev.tidings.spi.PersonalComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.jsontype.impl.AsDeductionTypeDeserializer;

/**
 * Derivation of a record's shape from the mapper that reads and writes it, so that names, aliases, nulls and subtypes
 * match the messages. Not thread-safe.
 */
final class ShapeReader {

    private final JsonMapper mapper;
    private final DeserializationContext context;
    private final Map<JavaType, String> names = new HashMap<>();
    private final Map<String, Structure> definitions = new TreeMap<>();
    private final Unmodelled unmodelled;

    /** The number of personal values around the current one. Release 9e1fd961 accepts any inclusion within them. */
    private int encryptions;

    private ShapeReader(JsonMapper mapper) {
        this.mapper = mapper;
        this.context = mapper._deserializationContext();
        this.unmodelled = new Unmodelled(mapper);
    }

    /** @param mapper the one of the message format, not the application's own */
    static Described read(Class<? extends Record> dataClass, JsonMapper mapper) {
        var reader = new ShapeReader(mapper);
        var facts = reader.unmodelled.ofMapper();
        var root = reader.shapeOf(mapper.constructType(dataClass), facts);
        return new Described(root, reader.definitions, true, facts);
    }

    /** @param facts collects what the shape does not show; an object keeps its own facts */
    private Shape shapeOf(JavaType type, Set<String> facts) {
        var reader = context.findContextualValueDeserializer(type, null);
        if (!isKnown(reader)) return opaque(type, facts);
        if (type.isReferenceType()) return shapeOf(type.getReferencedType(), facts);
        if (type.isEnumType()) {
            facts.addAll(unmodelled.ofEnum(type));
            return choiceOf(type.getRawClass());
        }
        var scalar = Scalars.of(type.getRawClass());
        if (scalar != null) {
            facts.addAll(unmodelled.ofScalar(type, scalar));
            return scalar;
        }
        if (type.isMapLikeType() || type.isCollectionLikeType()) return containerOf(type, facts);
        if (type.isAbstract() || context.findTypeDeserializer(type) != null) return variantsOf(type, facts);
        if (reader instanceof BeanDeserializerBase wrapper
                && wrapper.getValueInstantiator().canCreateUsingDelegate()) {
            var value = wrapper.getValueInstantiator().getDelegateType(mapper.deserializationConfig());
            facts.addAll(unmodelled.ofWrapper(type, value));
            return shapeOf(value, facts);
        }
        return type.getRawClass().isRecord() && reader instanceof BeanDeserializerBase bean
                ? structureOf(type, bean)
                : opaque(type, facts);
    }

    private Opaque opaque(JavaType type, Set<String> facts) {
        facts.addAll(unmodelled.inside(type));
        return new Opaque(type.getRawClass().getSimpleName());
    }

    private Shape containerOf(JavaType type, Set<String> facts) {
        facts.addAll(unmodelled.ofClass(type));
        return type.isMapLikeType()
                ? new Table(keyOf(type.getKeyType(), facts), new Part(shapeOf(type.getContentType(), facts), true))
                : new Sequence(
                        new Part(shapeOf(type.getContentType(), facts), true),
                        Set.class.isAssignableFrom(type.getRawClass()));
    }

    /** Returns a text, because names in JSON are texts. */
    private Shape keyOf(JavaType type, Set<String> facts) {
        return switch (shapeOf(type, facts)) {
            case Text text -> text;
            case Choice choice -> choice;
            default -> {
                if (Scalars.of(type.getRawClass()) == null) facts.addAll(unmodelled.inside(type));
                yield isWrittenAsComponent(type)
                        ? keyOf(componentOf(type), facts)
                        : new Text(type.getRawClass().getSimpleName().toLowerCase(Locale.ROOT));
            }
        };
    }

    /** Leaves out keys that Jackson reads without Tidings, because accepted contracts name these by their class. */
    private boolean isWrittenAsComponent(JavaType key) {
        var components = key.getRawClass().getRecordComponents();
        if (components == null || components.length != 1 || keyReaderOf(key, JsonMapper.shared()) != null) return false;
        var reader = keyReaderOf(key, mapper);
        return reader != null && reader.getClass().getName().startsWith("dev.tidings.json.");
    }

    private JavaType componentOf(JavaType key) {
        var component = key.getRawClass().getRecordComponents()[0];
        return mapper.getTypeFactory().resolveMemberType(component.getGenericType(), key.getBindings());
    }

    private static @Nullable KeyDeserializer keyReaderOf(JavaType key, JsonMapper mapper) {
        try {
            return mapper._deserializationContext().findKeyDeserializer(key, null);
        } catch (JacksonException e) {
            return null;
        }
    }

    /** Returns false for a custom deserializer, because it may accept anything. */
    private static boolean isKnown(ValueDeserializer<?> reader) {
        var origin = innermost(reader).getClass().getName();
        return origin.startsWith("tools.jackson.") || origin.startsWith("dev.tidings.json.");
    }

    static ValueDeserializer<?> innermost(ValueDeserializer<?> outer) {
        var reader = outer;
        while (isWrapper(reader)) reader = reader.getDelegatee();
        return reader;
    }

    private static boolean isWrapper(ValueDeserializer<?> reader) {
        return reader instanceof DelegatingDeserializer
                || (reader.getClass().getName().startsWith("dev.tidings.json.") && reader.getDelegatee() != null);
    }

    private Choice choiceOf(Class<?> type) {
        var constants = new LinkedHashSet<String>();
        boolean open = false;
        for (var constant : type.getEnumConstants()) {
            constants.add(mapper.valueToTree(constant).asString());
            open |= isDefault(type, ((Enum<?>) constant).name());
        }
        return new Choice(constants, open);
    }

    private static boolean isDefault(Class<?> type, String constant) {
        try {
            return type.getField(constant).isAnnotationPresent(JsonEnumDefaultValue.class);
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(e); // each constant is a public field
        }
    }

    private Reference structureOf(JavaType type, BeanDeserializerBase bean) {
        var known = names.get(type);
        if (known != null) return new Reference(known);
        var name = nameFor(type.getRawClass());
        names.put(type, name); // before the members, which may refer to it
        var components = new ArrayList<SettableBeanProperty>();
        bean.creatorProperties().forEachRemaining(each -> {
            if (!components.contains(each)) components.add(each); // Jackson lists it again for each alias
        });
        components.sort(Comparator.comparingInt(SettableBeanProperty::getCreatorIndex)); // in the order of declaration
        var written = unmodelled.writtenBy(type);
        var members = new LinkedHashMap<String, Member>();
        for (var component : components)
            members.put(component.getName(), member(type, component, written.remove(component.getName())));
        definitions.put(name, new Structure(members, written, unmodelled.ofStructure(type, components)));
        return new Reference(name);
    }

    private String nameFor(Class<?> type) {
        var name = type.getSimpleName();
        for (int i = 2; names.containsValue(name); i++) name = type.getSimpleName() + i;
        return name;
    }

    private Member member(JavaType owner, SettableBeanProperty component, boolean isWritten) {
        var config = mapper.deserializationConfig();
        var nulls = config.getAnnotationIntrospector().findSetterInfo(config, component.getMember());
        boolean nullable = nulls.getValueNulls() != Nulls.FAIL;
        if (!nullable && encryptions == 0) requireAlwaysWritten(owner, component);
        var facts = unmodelled.ofComponent(owner, component);
        if (!isWritten) facts.add("not written");
        var personal = personalOf(owner, component);
        boolean isEncrypted = personal != null && personal.erased() == null; // any other type becomes a text
        if (isEncrypted) encryptions++;
        var plain = new Part(withContent(shapeOf(component, facts), nulls), nullable);
        if (isEncrypted) encryptions--;
        var aliases = new LinkedHashSet<String>();
        if (!isWrittenByHand(component))
            for (var alias : component.findAliases(config)) aliases.add(alias.getSimpleName());
        return new Member(
                isEncrypted ? new Part(Text.ENCRYPTED, true) : plain, aliases, personal == null ? null : plain, facts);
    }

    private Shape shapeOf(SettableBeanProperty component, Set<String> facts) {
        boolean isByHand = isWrittenByHand(component);
        if (isByHand || component.getMember().hasAnnotation(JsonSubTypes.class))
            facts.addAll(unmodelled.inside(component));
        if (isByHand) return new Opaque(component.getName());
        return component.getValueTypeDeserializer() == null
                ? shapeOf(component.getType(), facts)
                : variantsOf(component.getType(), facts);
    }

    /** Applies the component's rule for null elements also to nested lists and maps. */
    private static Shape withContent(Shape shape, JsonSetter.Value nulls) {
        boolean nullable = nulls.getContentNulls() != Nulls.FAIL;
        return switch (shape) {
            case Sequence(var element, var distinct) ->
                new Sequence(new Part(withContent(element.shape(), nulls), nullable), distinct);
            case Table(var key, var value) -> new Table(key, new Part(withContent(value.shape(), nulls), nullable));
            default -> shape;
        };
    }

    private static @Nullable PersonalComponent personalOf(JavaType owner, SettableBeanProperty component) {
        var components = owner.getRawClass().getRecordComponents();
        int index = component.getCreatorIndex();
        return components == null || index >= components.length ? null : PersonalComponent.of(components[index]);
    }

    /** Returns whether an annotation sets the form of the component. */
    private static boolean isWrittenByHand(SettableBeanProperty component) {
        var member = component.getMember();
        return member.hasAnnotation(JsonFormat.class)
                || member.hasAnnotation(JsonSerialize.class)
                || member.hasAnnotation(JsonDeserialize.class);
    }

    /** Refuses a required component that Jackson may leave out, because no reader would accept that. */
    private void requireAlwaysWritten(JavaType owner, SettableBeanProperty component) {
        var config = mapper.serializationConfig();
        var inclusion = config.getDefaultInclusion(
                owner.getRawClass(), component.getType().getRawClass(), config.getDefaultPropertyInclusion());
        var own = component.getMember().getAnnotation(JsonInclude.class);
        switch (own == null ? inclusion.getValueInclusion() : own.value()) {
            case ALWAYS, NON_NULL, NON_ABSENT, USE_DEFAULTS -> {}
            default ->
                throw new ConfigurationException(owner.getRawClass().getName() + "." + component.getName()
                        + " may be missing in the JSON, because its inclusion is " + inclusion.getValueInclusion()
                        + ". No reader accepts that. Make it @Nullable, or use "
                        + JsonInclude.Include.ALWAYS + ".");
        }
    }

    private static String nameOf(NamedType subtype) {
        if (subtype.hasName()) return subtype.getName();
        var name = subtype.getType().getName(); // like Jackson
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private @Nullable Reference referenceTo(Class<?> type) {
        var concrete = mapper.constructType(type);
        return context.findNonContextualValueDeserializer(concrete) instanceof BeanDeserializerBase
                ? structureOf(concrete, (BeanDeserializerBase) context.findContextualValueDeserializer(concrete, null))
                : null;
    }

    private Shape variantsOf(JavaType type, Set<String> facts) {
        var types = context.findTypeDeserializer(type);
        boolean isMember = types != null
                && !(types instanceof AsDeductionTypeDeserializer)
                && (types.getTypeInclusion() == JsonTypeInfo.As.PROPERTY
                        || types.getTypeInclusion() == JsonTypeInfo.As.EXISTING_PROPERTY);
        if (!isMember) return opaque(type, facts);
        var config = mapper.deserializationConfig();
        var annotated = context.introspectClassAnnotations(type);
        var byName = new TreeMap<String, Reference>();
        for (var subtype : config.getSubtypeResolver().collectAndResolveSubtypesByTypeId(config, annotated)) {
            var structure = referenceTo(subtype.getType());
            if (structure != null) byName.put(nameOf(subtype), structure);
            else if (mapper.constructType(subtype.getType()).isConcrete())
                facts.addAll(unmodelled.inside(mapper.constructType(subtype.getType())));
        }
        if (byName.isEmpty()) return opaque(type, facts);
        facts.addAll(unmodelled.ofClass(type));
        var fallback = types.getDefaultImpl();
        return new Variants(
                types.getPropertyName(), new LinkedHashMap<>(byName), fallback == null ? null : referenceTo(fallback));
    }
}
