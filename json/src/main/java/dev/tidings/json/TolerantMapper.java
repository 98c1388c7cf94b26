package dev.tidings.json;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.records.ClassGraph;
import dev.tidings.internal.records.KotlinMetadata;
import dev.tidings.spi.MessageTypes;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.json.JsonMapper;

/** The mapper for event classes if the application names none. It accepts what Spring AMQP's converters write. */
final class TolerantMapper {

    private static final String JACKSON_2 = "com.fasterxml.jackson.databind.annotation.";
    private static final String JACKSON_3 = "tools.jackson.databind.annotation.";

    private TolerantMapper() {}

    /** @throws ConfigurationException if Jackson 3 would leave values of a class out, without an error */
    static EventMapper of(JsonMapper application, MessageTypes eventClasses) {
        var mapper = application
                .rebuild()
                .addModules(modulesMissingIn(application))
                .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
                .disable(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .build();
        boolean knowsKotlin = mapper.registeredModules().stream()
                .anyMatch(each -> each.getClass().getName().endsWith(".KotlinModule"));
        for (var type : eventClasses.all())
            for (var part : ClassGraph.of(type.javaClass())) {
                if (!knowsKotlin && KotlinMetadata.isOn(part) && !part.isRecord() && !part.isEnum())
                    throw new ConfigurationException(part.getName()
                            + " is a Kotlin class. Add the dependency tools.jackson.module:jackson-module-kotlin.");
                refuseJackson2(part);
            }
        return new EventMapper(mapper::writeValueAsBytes, mapper::readValue);
    }

    /** A module from the class path would replace one that the application has configured. */
    private static List<JacksonModule> modulesMissingIn(JsonMapper application) {
        var registered = application.registeredModules().stream()
                .map(JacksonModule::getRegistrationId)
                .toList();
        return MapperBuilder.findModules().stream()
                .filter(each -> !registered.contains(each.getRegistrationId()))
                .toList();
    }

    private static void refuseJackson2(Class<?> type) {
        var elements = new ArrayList<AnnotatedElement>(List.of(type));
        elements.addAll(List.of(type.getDeclaredFields()));
        elements.addAll(List.of(type.getDeclaredMethods()));
        for (var constructor : type.getDeclaredConstructors()) elements.addAll(List.of(constructor.getParameters()));
        for (var element : elements) {
            var names = Stream.of(element.getAnnotations())
                    .map(each -> each.annotationType().getName())
                    .toList();
            for (var name : names)
                if (name.startsWith(JACKSON_2) && !names.contains(name.replace(JACKSON_2, JACKSON_3)))
                    throw new ConfigurationException(
                            type.getName() + " has @" + name + ", which Jackson 3 ignores."
                                    + " Pass your mapper to CloudEventsJson.withEventMapper; in Spring, define an EventMapper bean.");
        }
    }
}
