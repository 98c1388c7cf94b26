package dev.tidings.console.web;

import dev.tidings.operations.services.Outage;
import java.util.List;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The parts that all answers of the API share. */
public final class Json {

    static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private Json() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** Returns the value of the field {@code outages}, which each answer about several services has. */
    public static ArrayNode outages(List<Outage> outages) {
        var array = MAPPER.createArrayNode();
        for (var outage : outages)
            array.addObject()
                    .put("about", outage.about())
                    .put("reason", outage.reason())
                    .put("remedy", outage.remedy());
        return array;
    }
}
