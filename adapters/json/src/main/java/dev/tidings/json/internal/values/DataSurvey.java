package dev.tidings.json.internal.values;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeInfo.As;
import dev.tidings.internal.records.KotlinMetadata;
import dev.tidings.internal.records.Nullness;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.json.JsonMapper;

/**
 * One walk through the declaration of a record, which decides how much its values must be checked. The lists name only
 * what is known to be safe; anything else is doubtful. Not thread-safe.
 */
public final class DataSurvey {

    /** Each value of these types is read back equal, or its serializer refuses it. */
    private static final Set<Class<?>> SAFE = Set.of(
            String.class,
            boolean.class,
            Boolean.class,
            byte.class,
            Byte.class,
            short.class,
            Short.class,
            int.class,
            Integer.class,
            long.class,
            Long.class,
            float.class,
            Float.class,
            double.class,
            Double.class,
            BigDecimal.class,
            BigInteger.class,
            UUID.class,
            Currency.class,
            Instant.class,
            OffsetDateTime.class,
            LocalDate.class,
            LocalDateTime.class,
            LocalTime.class,
            Duration.class);

    private static final Set<Class<?>> SAFE_KEYS =
            Set.of(String.class, int.class, Integer.class, long.class, Long.class, UUID.class);
    private static final Set<Class<?>> CONTAINERS = Set.of(Collection.class, List.class, Set.class, Map.class);
    private static final Set<Class<?>> OPTIONALS = Set.of(Optional.class, OptionalInt.class, OptionalLong.class);
    private static final Set<Class<?>> HARMLESS = Set.of(
            JsonAlias.class,
            JsonClassDescription.class,
            JsonIgnoreProperties.class,
            JsonNaming.class,
            JsonProperty.class,
            JsonPropertyDescription.class,
            JsonPropertyOrder.class);
    private static final Set<Include> ALL = Set.of(Include.ALWAYS, Include.USE_DEFAULTS);
    private static final Set<Include> ALL_PRESENT = Set.of(Include.NON_NULL, Include.NON_ABSENT);

    /** A generic record can contain ever larger forms of itself. */
    private static final int MOST_TYPES = 500;

    private final JsonMapper mapper;
    private final OwnForms ownForms;
    private final MapKeys keys;
    private final Set<JavaType> seen = new HashSet<>();
    private boolean isDoubtful;
    private boolean hasOwnForm;
    private boolean mayHaveZones;
    private @Nullable String keyWithoutText;

    /**
     * @param isDoubtful some values may not be read back equal
     * @param hasOwnForm the application has chosen the JSON of a part
     * @param isWrapped the data may have zones, and is inside an object or array that names its type
     * @param keyWithoutText describes a map whose keys cannot be written; null if there is none
     */
    public record Findings(
            boolean isDoubtful,
            boolean hasOwnForm,
            boolean mayHaveZones,
            boolean isWrapped,
            @Nullable String keyWithoutText) {}

    private DataSurvey(JsonMapper mapper, OwnForms ownForms, MapKeys keys) {
        this.mapper = mapper;
        this.ownForms = ownForms;
        this.keys = keys;
    }

    public static Findings of(Class<?> dataClass, JsonMapper mapper, OwnForms ownForms, MapKeys keys) {
        var survey = new DataSurvey(mapper, ownForms, keys);
        survey.visit(mapper.constructType(dataClass), "$");
        var mayHaveZones = survey.mayHaveZones || collectsUnknownMembers(dataClass);
        var isWrapped = mayHaveZones && isWrapped(dataClass, mapper);
        return new Findings(survey.isDoubtful, survey.hasOwnForm, mayHaveZones, isWrapped, survey.keyWithoutText);
    }

    /** Such a record must not collect the zones of a publisher with another record. */
    private static boolean collectsUnknownMembers(Class<?> record) {
        return Stream.<AnnotatedElement>concat(
                        Stream.of(record.getDeclaredMethods()), Stream.of(record.getDeclaredFields()))
                .anyMatch(member -> member.isAnnotationPresent(JsonAnySetter.class));
    }

    private static boolean isWrapped(Class<?> record, JsonMapper mapper) {
        var typing = mapper._serializationContext().findTypeSerializer(mapper.constructType(record));
        return typing != null
                && (typing.getTypeInclusion() == As.WRAPPER_OBJECT || typing.getTypeInclusion() == As.WRAPPER_ARRAY);
    }

    private void visit(JavaType type, String path) {
        if (seen.size() > MOST_TYPES) isDoubtful = true;
        else if (ownForms.includes(type.getRawClass())) inOwnForm(() -> visitParts(type, path));
        else visitParts(type, path);
    }

    /** Looks only for zones, because the application answers for the rest. */
    private void inOwnForm(Runnable visit) {
        var wasDoubtful = isDoubtful;
        var key = keyWithoutText;
        var before = Set.copyOf(seen);
        visit.run();
        seen.retainAll(before);
        isDoubtful = wasDoubtful;
        keyWithoutText = key;
        hasOwnForm = true;
    }

    private void visitParts(JavaType type, String path) {
        var raw = type.getRawClass();
        if (SAFE.contains(raw) || !seen.add(type)) return;
        if (raw.isEnum()) isDoubtful |= !keepsConstants(raw);
        else if (raw.isRecord()) visitRecord(type, path);
        else if (type.isContainerType() || type.isReferenceType()) visitContainer(type, path);
        else visitOther(type, path);
    }

    private void visitRecord(JavaType type, String path) {
        var raw = type.getRawClass();
        isDoubtful |= !areHarmless(OwnForms.annotationsOf(raw)) || hasCreator(raw);
        for (var component : raw.getRecordComponents()) {
            Runnable visit = () -> visitComponent(component, type, path + "." + component.getName());
            if (OwnForms.includes(component)) inOwnForm(visit);
            else visit.run();
        }
    }

    private void visitComponent(RecordComponent component, JavaType record, String path) {
        var type = resolve(component.getGenericType(), record);
        isDoubtful |= !areHarmless(OwnForms.annotationsOf(component)) || mayBeLeftOut(type, record);
        mayHaveZones |= component.getAccessor().isAnnotationPresent(JsonTypeInfo.class);
        // JSON has one null. It can stand for the empty Optional only if the component cannot be null itself.
        var isSafeOptional = OPTIONALS.contains(component.getType())
                && !Nullness.of(component).allowsNull();
        if (isSafeOptional && !type.isReferenceType()) return;
        var value = isSafeOptional ? type.getReferencedType() : type;
        // Jackson reads a set of constants as an EnumSet, which cannot hold null.
        isDoubtful |= value.hasRawClass(Set.class)
                && value.getContentType().isEnumType()
                && !DeclaredNulls.refusesNullElements(component);
        visit(value, path);
    }

    private void visitContainer(JavaType type, String path) {
        var content = type.getContentType();
        // The writer looks for null only in the outer one of nested containers.
        isDoubtful |= !CONTAINERS.contains(type.getRawClass()) || content.isContainerType();
        if (type.isMapLikeType()) visitKey(type.getKeyType(), path);
        visit(content, type.isReferenceType() ? path : path + "[*]");
    }

    private void visitKey(JavaType key, String path) {
        var component = keys.componentOf(key);
        var written = component == null ? key.getRawClass() : component.getType();
        isDoubtful |= !(SAFE_KEYS.contains(written) || (written.isEnum() && keepsConstants(written)));
        if (keyWithoutText == null && keys.hasNoText(key))
            keyWithoutText = path + " has keys of the type " + key.getRawClass().getSimpleName();
    }

    private void visitOther(JavaType type, String path) {
        isDoubtful = true;
        var raw = type.getRawClass();
        if (raw.getName().startsWith("java.")) {
            mayHaveZones |= raw == ZonedDateTime.class;
            for (var argument : type.getBindings().getTypeParameters()) visit(argument, path + "[*]");
        } else if (raw.isSealed()) {
            for (var permitted : raw.getPermittedSubclasses()) visit(mapper.constructType(permitted), path);
        } else if (Modifier.isFinal(raw.getModifiers()) && raw.getSuperclass() == Object.class) {
            // The getters and the creator of a class are the application's choice, whatever its fields are.
            for (var field : raw.getDeclaredFields())
                if (!Modifier.isStatic(field.getModifiers()))
                    inOwnForm(() -> visit(resolve(field.getGenericType(), type), path + "." + field.getName()));
        } else {
            mayHaveZones = true;
        }
    }

    private JavaType resolve(Type member, JavaType owner) {
        return mapper.getTypeFactory().resolveMemberType(member, owner.getBindings());
    }

    private static boolean areHarmless(List<Annotation> annotations) {
        return annotations.stream().allMatch(each -> HARMLESS.contains(each.annotationType()));
    }

    private static boolean hasCreator(Class<?> record) {
        return Stream.<AnnotatedElement>concat(
                        Stream.of(record.getDeclaredConstructors()), Stream.of(record.getDeclaredMethods()))
                .anyMatch(member -> member.isAnnotationPresent(JsonCreator.class));
    }

    private boolean mayBeLeftOut(JavaType component, JavaType record) {
        var config = mapper.serializationConfig();
        var inclusion = config.getDefaultInclusion(
                record.getRawClass(), component.getRawClass(), config.getDefaultPropertyInclusion());
        var value = inclusion.getValueInclusion();
        // Jackson's module for Kotlin reads a missing member as its default value.
        var isMissingNull = ALL_PRESENT.contains(value) && !KotlinMetadata.isOn(record.getRawClass());
        return !(ALL.contains(value) || isMissingNull)
                || (component.isMapLikeType() && !ALL.contains(inclusion.getContentInclusion()));
    }

    /** Tries all constants, as keys and as values. */
    private boolean keepsConstants(Class<?> type) {
        var constants = new HashMap<Object, Object>();
        for (var each : type.getEnumConstants()) constants.put(each, each);
        var map = mapper.getTypeFactory().constructMapType(Map.class, type, type);
        try {
            return constants.equals(mapper.readValue(mapper.writerFor(map).writeValueAsString(constants), map));
        } catch (JacksonException e) {
            return false;
        }
    }
}
