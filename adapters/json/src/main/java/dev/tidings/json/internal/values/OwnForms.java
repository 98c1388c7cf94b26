package dev.tidings.json.internal.values;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.JsonView;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;

/**
 * The types and components whose JSON the application has chosen, by an annotation or in its mapper. Such a form may
 * lose something on purpose, such as the seconds of a time. Thread-safe.
 */
public final class OwnForms {

    private static final Set<Class<?>> CHOICES = Set.of(
            JacksonInject.class,
            JsonBackReference.class,
            JsonDeserialize.class,
            JsonFilter.class,
            JsonFormat.class,
            JsonIgnore.class,
            JsonIgnoreType.class,
            JsonIncludeProperties.class,
            JsonRawValue.class,
            JsonSerialize.class,
            JsonView.class);

    private static final OffsetDateTime TIME = OffsetDateTime.parse("2026-01-02T03:04:05.123456789+01:23");

    /** Values that a setting of the mapper can change, such as its time zone. */
    private static final List<Object> SAMPLES = List.of(
            TIME,
            TIME.toInstant(),
            TIME.toZonedDateTime(),
            TIME.toLocalDateTime(),
            TIME.toLocalTime(),
            TIME.toOffsetTime(),
            Duration.ofNanos(1),
            new BigDecimal("1E+3"));

    private final JsonMapper application;
    private final JsonMapper strict;
    private final Map<Class<?>, Boolean> types = new ConcurrentHashMap<>();

    public OwnForms(JsonMapper application, JsonMapper strict) {
        this.application = application;
        this.strict = strict;
    }

    boolean includes(Class<?> type) {
        return types.computeIfAbsent(type, each -> isAnnotated(each) || isConfigured(each) || hasOwnBinding(each));
    }

    static boolean includes(RecordComponent component) {
        return annotationsOf(component).stream().anyMatch(OwnForms::isChoice);
    }

    /** Returns the annotations for Jackson. The compiler puts those of a component on its field and its accessor. */
    static List<Annotation> annotationsOf(RecordComponent component) {
        var all = annotationsOf(component.getAccessor());
        for (var field : component.getDeclaringRecord().getDeclaredFields())
            if (field.getName().equals(component.getName())) all.addAll(annotationsOf(field));
        return all;
    }

    /** Returns the annotations for Jackson, also those that an annotation of the application bundles. */
    static List<Annotation> annotationsOf(AnnotatedElement element) {
        var all = new ArrayList<Annotation>();
        for (var each : element.getAnnotations()) {
            var kind = each.annotationType();
            if (kind.isAnnotationPresent(JacksonAnnotation.class)) all.add(each);
            else if (kind.isAnnotationPresent(JacksonAnnotationsInside.class)) all.addAll(annotationsOf(kind));
        }
        return all;
    }

    private static boolean isChoice(Annotation annotation) {
        return switch (annotation) {
            case JsonProperty property ->
                property.access() == JsonProperty.Access.READ_ONLY
                        || property.access() == JsonProperty.Access.WRITE_ONLY;
            case JsonIgnoreProperties ignored -> ignored.value().length > 0;
            default -> CHOICES.contains(annotation.annotationType());
        };
    }

    private static boolean isAnnotated(Class<?> type) {
        if (type.getName().startsWith("java.")) return false;
        return annotationsOf(type).stream().anyMatch(OwnForms::isChoice)
                || Stream.<AnnotatedElement>concat(
                                Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredFields()))
                        .anyMatch(member -> member.isAnnotationPresent(JsonValue.class));
    }

    private boolean isConfigured(Class<?> type) {
        var config = application.serializationConfig();
        var override = config.findConfigOverride(type);
        return config.findMixInClassFor(type) != null
                || (override != null && (override.getFormat() != null || override.getIgnorals() != null))
                || SAMPLES.stream().anyMatch(sample -> sample.getClass() == type && changes(sample));
    }

    private boolean changes(Object sample) {
        try {
            return !sample.equals(strict.readValue(strict.writeValueAsString(sample), sample.getClass()));
        } catch (RuntimeException e) { // a deserializer of the application may throw anything
            return true;
        }
    }

    private boolean hasOwnBinding(Class<?> type) {
        if (application.registeredModules().isEmpty()) return false;
        return differs(mapper -> mapper._serializationContext().findValueSerializer(type))
                || differs(mapper -> mapper._deserializationContext()
                        .findNonContextualValueDeserializer(mapper.constructType(type)));
    }

    private boolean differs(Function<JsonMapper, Object> binding) {
        return !classOf(binding, application).equals(classOf(binding, JsonMapper.shared()));
    }

    private static Class<?> classOf(Function<JsonMapper, Object> binding, JsonMapper mapper) {
        try {
            return binding.apply(mapper).getClass();
        } catch (JacksonException e) {
            return Void.class;
        }
    }
}
