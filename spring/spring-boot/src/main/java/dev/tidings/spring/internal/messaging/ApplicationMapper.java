package dev.tidings.spring.internal.messaging;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.records.ClassGraph;
import dev.tidings.internal.records.RecordAdvice;
import dev.tidings.json.EventMapper;
import dev.tidings.spring.internal.properties.BootVersion;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds the Jackson mapper that has converted the application's messages so far: that of its converter for Spring AMQP,
 * or else Spring Boot's, which Spring Cloud Stream uses. All these libraries are optional, in either major version.
 */
final class ApplicationMapper {

    private static final Logger log = LoggerFactory.getLogger(ApplicationMapper.class);

    private static final String CONVERTER = "org.springframework.amqp.support.converter.MessageConverter";
    private static final List<String> USERS = List.of(
            "org.springframework.amqp.rabbit.core.RabbitTemplate",
            "org.springframework.amqp.rabbit.config.AbstractRabbitListenerContainerFactory");
    private static final String JACKSON_2 = "com.fasterxml.jackson.databind.ObjectMapper";
    private static final String JACKSON_3 = "tools.jackson.databind.json.JsonMapper";

    private final ApplicationContext context;

    ApplicationMapper(ApplicationContext context) {
        this.context = context;
    }

    /** Returns null if the application has none. */
    @Nullable
    EventMapper find() {
        var own = context.getBeanProvider(EventMapper.class).getIfAvailable();
        if (own != null) return own;
        var mappers = converters().stream()
                .map(ApplicationMapper::mapperIn)
                .distinct()
                .toList();
        if (mappers.size() > 1) throw unclear("the converters of Spring AMQP have " + mappers.size() + " mappers");
        if (mappers.size() == 1) return adapted(mappers.getFirst(), "Spring AMQP's converter");
        return ofBoot();
    }

    /** Returns null if the application has no mapper bean. */
    @Nullable
    EventMapper ofBoot() {
        for (var type : BootVersion.IN_USE.major() < 4 ? List.of(JACKSON_2) : List.of(JACKSON_3, JACKSON_2)) {
            var mapper = beanOf(type);
            if (mapper != null) return adapted(mapper, "the application");
        }
        return null;
    }

    /** Returns the {@code __TypeId__} that a converter writes instead of the name of a class, or null. */
    @Nullable
    String typeIdOf(Class<?> type) {
        for (var converter : converters())
            for (var mapper : List.of("classMapper", "javaTypeMapper"))
                if (field(field(converter, mapper), "idClassMapping") instanceof Map<?, ?> ids)
                    for (var id : ids.entrySet()) if (id.getValue() == type) return String.valueOf(id.getKey());
        return null;
    }

    /** An application may set a converter on its templates and listeners, without a bean. */
    private List<Object> converters() {
        var all = new LinkedHashSet<Object>();
        for (var type : USERS)
            for (var user : allOf(type)) {
                var converter = field(user, "messageConverter");
                if (converter != null && !converter.getClass().getSimpleName().equals("SimpleMessageConverter"))
                    all.add(converter);
            }
        if (all.isEmpty()) all.addAll(allOf(CONVERTER));
        return List.copyOf(all);
    }

    private List<?> allOf(String type) {
        var beans = beansOf(type);
        return beans == null ? List.of() : beans.stream().toList();
    }

    private static @Nullable Object field(@Nullable Object owner, String name) {
        var fields = owner == null ? null : new DirectFieldAccessor(owner);
        return fields != null && fields.isReadableProperty(name) ? fields.getPropertyValue(name) : null;
    }

    private static Object mapperIn(Object converter) {
        var mapper = field(converter, "objectMapper");
        if (mapper == null) throw unclear(converter.getClass().getName() + " has none");
        return mapper;
    }

    private @Nullable Object beanOf(String type) {
        var beans = beansOf(type);
        try {
            return beans == null ? null : beans.getIfAvailable();
        } catch (NoUniqueBeanDefinitionException e) {
            throw unclear("there are the beans " + e.getBeanNamesFound());
        }
    }

    private @Nullable ObjectProvider<?> beansOf(String type) {
        var classes = context.getClassLoader();
        return ClassUtils.isPresent(type, classes)
                ? context.getBeanProvider(ClassUtils.resolveClassName(type, classes))
                : null;
    }

    private static EventMapper adapted(Object mapper, String owner) {
        var write = ClassUtils.getMethodIfAvailable(mapper.getClass(), "writeValueAsBytes", Object.class);
        var read = ClassUtils.getMethodIfAvailable(mapper.getClass(), "readValue", byte[].class, Class.class);
        if (write == null || read == null) throw unclear(owner + " has none of Jackson");
        log.info(
                "event classes use the mapper of {}: {}",
                owner,
                mapper.getClass().getName());
        if (mapper.getClass() == JsonMapper.class) return settingFinalFields((JsonMapper) mapper);
        return new EventMapper(
                event -> (byte[]) call(write, mapper, event), (json, type) -> call(read, mapper, json, type));
    }

    /** Jackson 2 sets a final field that has a getter. Jackson 3 skips its value by default, without an error. */
    private static EventMapper settingFinalFields(JsonMapper mapper) {
        var setting = mapper.rebuild()
                .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
                .build();
        var hasFinal = new ConcurrentHashMap<Class<?>, Boolean>();
        return new EventMapper(mapper::writeValueAsBytes, (json, type) -> {
            try {
                var set = setting.readValue(json, type);
                return hasFinal.computeIfAbsent(type, ApplicationMapper::hasFinalFields)
                        ? onlyIfNeeded(set, mapper, json, type)
                        : set;
            } catch (JacksonException e) { // a constructor may compute a final field that Jackson cannot read
                return mapper.readValue(json, type);
            }
        });
    }

    private static boolean hasFinalFields(Class<?> type) {
        return ClassGraph.of(type).stream()
                .filter(part -> !part.isRecord() && !part.isEnum())
                .flatMap(part -> RecordAdvice.fieldsOf(part).stream())
                .anyMatch(field -> Modifier.isFinal(field.getModifiers()));
    }

    /**
     * Prefers the object of the unchanged mapper, unless it lacks a value. A class may compute its final fields, with
     * types that JSON does not keep.
     *
     * @param set the object whose final fields are set from the JSON
     * @throws JacksonException if setting them has broken a getter, such as a lazy one of Lombok
     */
    private static Object onlyIfNeeded(Object set, JsonMapper mapper, byte[] json, Class<?> type) {
        Object plain;
        JsonNode shown;
        try {
            plain = mapper.readValue(json, type);
            shown = mapper.readTree(mapper.writeValueAsBytes(plain));
        } catch (JacksonException e) {
            return set;
        }
        var given = mapper.readTree(json);
        if (shown.equals(given)) return plain;
        return adds(mapper.readTree(mapper.writeValueAsBytes(set)), shown, given) ? set : plain;
    }

    private static boolean adds(JsonNode set, JsonNode plain, JsonNode given) {
        if (set.isNull() || set.equals(plain) || (!given.isMissingNode() && plain.equals(given))) return false;
        if (!set.isObject() || !plain.isObject() || set.size() != plain.size()) return true;
        return set.propertyNames().stream().anyMatch(name -> adds(set.path(name), plain.path(name), given.path(name)));
    }

    private static Object call(Method method, Object mapper, Object... arguments) throws Exception {
        try {
            return method.invoke(mapper, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Exception cause) throw cause;
            if (e.getCause() instanceof Error cause) throw cause;
            throw e;
        }
    }

    private static ConfigurationException unclear(String why) {
        return new ConfigurationException("Tidings cannot choose the JSON mapper for event classes: " + why
                + ". Define a bean: new EventMapper(mapper::writeValueAsBytes, mapper::readValue).");
    }
}
