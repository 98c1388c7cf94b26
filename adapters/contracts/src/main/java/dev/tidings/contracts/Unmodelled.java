package dev.tidings.contracts;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeId;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.tidings.Personal;
import dev.tidings.internal.records.Marks;
import dev.tidings.internal.records.Nullness;
import java.time.Year;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

/**
 * The facts that affect the wire and that a {@link Shape} does not show. A contract keeps them as texts. The check
 * cannot judge them, but it notices when they change. Not thread-safe.
 */
final class Unmodelled {

    /** The beginning of a fact that affects only reading. */
    static final String READ = "read ";

    /** The beginning of a fact that affects only writing. */
    static final String WRITTEN = "written ";

    /** Annotations on a member that change the form of the whole object. */
    private static final Set<Class<?>> RESHAPING =
            Set.of(JsonAnyGetter.class, JsonAnySetter.class, JsonTypeId.class, JsonUnwrapped.class, JsonValue.class);

    private final JsonMapper mapper;
    private final SerializationContext context;
    private final MapperSettings settings;

    Unmodelled(JsonMapper mapper) {
        this.mapper = mapper;
        this.context = mapper._serializationContext();
        this.settings = new MapperSettings(mapper);
    }

    Set<String> ofMapper() {
        return settings.general();
    }

    /** Returns the facts about a class of the JDK that has a shape. */
    Set<String> ofScalar(JavaType type, Shape shape) {
        var facts = new TreeSet<>(settings.of(type));
        facts.addAll(settings.probed(type.getRawClass(), shape));
        if (type.hasRawClass(Year.class)) facts.add(READ + "as Year"); // not each int is one
        return facts;
    }

    /** Returns the facts about a class, without its members or elements. */
    Set<String> ofClass(JavaType type) {
        var facts = new TreeSet<>(settings.of(type));
        facts.addAll(Annotations.unmodelled(annotated(type).annotations()));
        return facts;
    }

    Set<String> ofEnum(JavaType type) {
        var facts = ofClass(type);
        boolean isText = Arrays.stream(type.getRawClass().getEnumConstants())
                .allMatch(constant -> mapper.valueToTree(constant).isString());
        if (!isText) facts.add("constants are no texts");
        return facts;
    }

    /** Returns the facts about a class that is read from one value. It may be written in another form. */
    Set<String> ofWrapper(JavaType type, JavaType value) {
        var accessor = described(type).findJsonValueAccessor();
        boolean isSame = accessor != null
                && accessor.getType().equals(value)
                && Annotations.unmodelled(accessor.annotations()).isEmpty();
        return isSame ? ofClass(type) : inside(type);
    }

    /** Returns the facts about an object that is read from its members. */
    Set<String> ofStructure(JavaType type, List<SettableBeanProperty> read) {
        var annotated = annotated(type);
        var members = new ArrayList<AnnotatedMember>();
        annotated.memberMethods().forEach(members::add);
        annotated.fields().forEach(members::add);
        boolean isPlain = type.isRecordType()
                && members.stream()
                        .flatMap(AnnotatedMember::annotations)
                        .noneMatch(annotation -> RESHAPING.contains(annotation.annotationType()));
        if (!isPlain) return inside(type);
        var facts = ofClass(type);
        var components = type.getRawClass().getRecordComponents();
        var indexes = read.stream().map(SettableBeanProperty::getCreatorIndex).toList();
        for (int i = 0; i < components.length; i++)
            if (!indexes.contains(i) && !Nullness.of(components[i]).allowsNull())
                facts.add(READ + "without the required " + components[i].getName());
        return facts;
    }

    /** Returns the facts about a component, without its type. */
    Set<String> ofComponent(JavaType owner, SettableBeanProperty component) {
        var member = component.getMember();
        var facts = Annotations.unmodelled(member.annotations());
        // The schema shows the subtypes that a class declares, and not those that a component declares.
        facts.addAll(Annotations.all(member.annotations()
                .filter(annotation -> annotation instanceof JsonTypeInfo || annotation instanceof JsonSubTypes)));
        var inclusion = mapper.serializationConfig()
                .getDefaultInclusion(owner.getRawClass(), component.getType().getRawClass());
        for (var each : List.of(inclusion.getValueInclusion(), inclusion.getContentInclusion()))
            if (!Annotations.keepsValues(each)) facts.add(WRITTEN + "only if " + each);
        return facts;
    }

    /** Returns the names of the members that the writer writes. */
    Set<String> writtenBy(JavaType type) {
        var names = new TreeSet<String>();
        if (writerOf(type) instanceof BeanSerializerBase bean)
            bean.properties().forEachRemaining(property -> names.add(property.getName()));
        else
            described(type).findProperties().stream()
                    .filter(BeanPropertyDefinition::couldSerialize)
                    .forEach(property -> names.add(property.getName()));
        return names;
    }

    private @Nullable Object writerOf(JavaType type) {
        try {
            return context.findValueSerializer(type);
        } catch (JacksonException e) {
            return null; // a subscriber needs no writer
        }
    }

    /** Returns the facts about a component without a schema. */
    Set<String> inside(SettableBeanProperty component) {
        var facts = Annotations.all(component.getMember().annotations());
        var seen = new HashSet<JavaType>();
        facts.add(nameOf(component.getType()));
        addInside(component.getType(), facts, seen);
        addSubtypes(component.getMember().getAnnotation(JsonSubTypes.class), facts, seen);
        return facts;
    }

    /** Returns the declarations of all classes that a value without a schema consists of. */
    Set<String> inside(JavaType type) {
        var facts = new TreeSet<String>();
        facts.add(nameOf(type));
        addInside(type, facts, new HashSet<>());
        return facts;
    }

    private void addInside(JavaType type, Set<String> facts, Set<JavaType> seen) {
        if (!seen.add(type)) return;
        facts.addAll(settings.of(type));
        for (var argument : type.getBindings().getTypeParameters()) addInside(argument, facts, seen);
        if (isOfJdk(type)) return;
        var raw = type.getRawClass();
        var annotated = annotated(type);
        for (var each : Annotations.all(annotated.annotations())) facts.add(raw.getSimpleName() + " " + each);
        try {
            if (raw.isEnum()) addConstants(raw, facts);
            else addMembers(type, facts, seen);
        } catch (JacksonException | IllegalArgumentException e) {
            facts.add(raw.getSimpleName() + " has no members for Jackson"); // custom code reads and writes it
        }
        if (raw.isRecord()) addComponents(raw, facts);
        if (raw.isSealed() && !raw.isEnum())
            for (var permitted : raw.getPermittedSubclasses()) addSubtype(permitted, facts, seen);
        addSubtypes(annotated.getAnnotation(JsonSubTypes.class), facts, seen);
    }

    private void addConstants(Class<?> type, Set<String> facts) {
        for (var constant : type.getEnumConstants())
            facts.add(type.getSimpleName() + " " + mapper.valueToTree(constant));
    }

    private void addMembers(JavaType type, Set<String> facts, Set<JavaType> seen) {
        var description = described(type);
        var owner = type.getRawClass().getSimpleName();
        for (var property : description.findProperties())
            addMember(
                    owner + "." + property.getName(),
                    property.getPrimaryMember(),
                    property.getPrimaryType(),
                    facts,
                    seen);
        for (var member : new AnnotatedMember[] {description.findJsonValueAccessor(), description.findAnyGetter()})
            if (member != null) addMember(owner + "." + member.getName(), member, member.getType(), facts, seen);
    }

    private void addMember(
            String name, @Nullable AnnotatedMember member, JavaType type, Set<String> facts, Set<JavaType> seen) {
        facts.add(name + " is " + nameOf(type));
        addInside(type, facts, seen);
        if (member == null) return;
        for (var each : Annotations.all(member.annotations())) facts.add(name + " " + each);
        addSubtypes(member.getAnnotation(JsonSubTypes.class), facts, seen);
    }

    /** Adds what Jackson does not know: the order of components, and Tidings' own annotations. */
    private static void addComponents(Class<?> record, Set<String> facts) {
        facts.add(Arrays.stream(record.getRecordComponents())
                .map(component -> component.getName()
                        + nullsOf(Nullness.of(component))
                        + (Marks.has(component, Personal.class) ? " personal" : ""))
                .collect(Collectors.joining(", ", record.getSimpleName() + "(", ")")));
    }

    /** Returns, for example, {@code <?>} for a required list of nullable elements. */
    private static String nullsOf(Nullness type) {
        var within = type.arguments().stream().map(Unmodelled::nullsOf).collect(Collectors.joining(","));
        return (within.contains("?") ? "<" + within + ">" : "") + (type.allowsNull() ? "?" : "");
    }

    private void addSubtypes(@Nullable JsonSubTypes subtypes, Set<String> facts, Set<JavaType> seen) {
        if (subtypes != null) for (var subtype : subtypes.value()) addSubtype(subtype.value(), facts, seen);
    }

    private void addSubtype(Class<?> subtype, Set<String> facts, Set<JavaType> seen) {
        facts.add("subtype " + subtype.getSimpleName());
        addInside(mapper.constructType(subtype), facts, seen);
    }

    private static String nameOf(JavaType type) {
        var arguments = type.getBindings().getTypeParameters();
        return type.getRawClass().getSimpleName()
                + (arguments.isEmpty()
                        ? ""
                        : arguments.stream().map(Unmodelled::nameOf).collect(Collectors.joining(", ", "<", ">")));
    }

    private static boolean isOfJdk(JavaType type) {
        return type.isPrimitive() || type.getRawClass().getName().startsWith("java.");
    }

    private AnnotatedClass annotated(JavaType type) {
        return context.introspectClassAnnotations(type);
    }

    private BeanDescription described(JavaType type) {
        return context.introspectBeanDescription(type, annotated(type));
    }
}
