package dev.tidings.json;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.records.ClassGraph;
import dev.tidings.internal.records.KotlinMetadata;
import dev.tidings.spi.MessageTypes;
import java.util.List;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.json.JsonMapper;

/** The mapper for event classes if the application names none. It accepts what Spring AMQP's converters write. */
final class TolerantMapper {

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
        var ignored = IgnoredAnnotations.BY_JACKSON_3.firstIn(type);
        if (ignored != null)
            throw new ConfigurationException(ignored
                    + ". Pass your mapper to CloudEventsJson.withEventMapper; in Spring, define an EventMapper bean.");
    }
}
