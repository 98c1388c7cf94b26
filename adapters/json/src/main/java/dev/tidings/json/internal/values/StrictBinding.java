package dev.tidings.json.internal.values;

import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Rules for data that override the application's mapper: nothing is converted, guessed or filled in. */
public final class StrictBinding {

    private StrictBinding() {}

    /**
     * @param personal finds the personal components
     * @param allowsNulls whether a component may be null without declaring it
     */
    public static JsonMapper of(JsonMapper mapper, AnnotationIntrospector personal, boolean allowsNulls) {
        var builder = mapper.rebuild();
        refuseConversions(builder);
        keepTimesAndNames(builder);
        builder.addModule(new SimpleModule("tidings-marked-texts")
                .setSerializerModifier(new MarkedTexts())
                .setValueInstantiators(MarkedTexts.forCreators()));
        return builder.deactivateDefaultTyping()
                .annotationIntrospector(AnnotationIntrospector.pair(
                        new DeclaredNulls(allowsNulls),
                        AnnotationIntrospector.pair(personal, builder.annotationIntrospector())))
                .addModule(FiniteNumbers.addTo(new SimpleModule("tidings"))
                        .addDeserializer(String.class, new TextOnly())
                        .setDeserializerModifier(new TimesAsText())
                        .setSerializerModifier(new ElementNulls(allowsNulls)))
                .addModule(new SimpleModule("tidings-long-numbers").setSerializerModifier(new LongNumbers()))
                .addModule(new SimpleModule("tidings-whole-numbers").setDeserializerModifier(new WholeNumbers()))
                .addModule(new MapKeys(mapper))
                .addModule(Zones.module(mapper))
                .enable(
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_INVALID_SUBTYPE,
                        DeserializationFeature.WRAP_EXCEPTIONS)
                // The rest of the envelope follows the data.
                .disable(
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.UNWRAP_ROOT_VALUE)
                .disable(SerializationFeature.WRAP_ROOT_VALUE)
                .build();
    }

    private static void refuseConversions(JsonMapper.Builder builder) {
        builder.disable(
                        MapperFeature.ALLOW_COERCION_OF_SCALARS,
                        MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES,
                        MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
                .disable(
                        DeserializationFeature.ACCEPT_FLOAT_AS_INT,
                        DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY,
                        DeserializationFeature.UNWRAP_SINGLE_VALUE_ARRAYS,
                        DeserializationFeature.ACCEPT_EMPTY_STRING_AS_NULL_OBJECT,
                        DeserializationFeature.ACCEPT_EMPTY_ARRAY_AS_NULL_OBJECT)
                .withCoercionConfigDefaults(
                        all -> all.setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail));
    }

    private static void keepTimesAndNames(JsonMapper.Builder builder) {
        builder.disable(
                        DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS,
                        DateTimeFeature.WRITE_DURATIONS_AS_TIMESTAMPS,
                        DateTimeFeature.WRITE_DATE_KEYS_AS_TIMESTAMPS,
                        DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE,
                        DateTimeFeature.ALWAYS_ALLOW_STRINGIFIED_DATE_TIMESTAMPS)
                // An enum accepts unknown constants if it declares one with @JsonEnumDefaultValue.
                .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS, EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
                .disable(
                        EnumFeature.READ_ENUMS_USING_TO_STRING,
                        EnumFeature.WRITE_ENUMS_USING_TO_STRING,
                        EnumFeature.WRITE_ENUMS_USING_INDEX,
                        EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL);
    }
}
