package dev.tidings.postgres.internal.saga;

import dev.tidings.internal.store.KeptProgress;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** The progress of a saga as JSON, which the view {@code saga_step} shows as rows. */
public final class StoredProgress {

    /** Another version may have written more or fewer members. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    private StoredProgress() {}

    static String write(KeptProgress progress) {
        return JSON.writeValueAsString(progress);
    }

    public static KeptProgress read(String json) {
        return JSON.readValue(json, KeptProgress.class);
    }
}
