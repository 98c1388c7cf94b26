package dev.tidings.json;

import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.databind.util.TokenBuffer;

/** Debezium wraps the data of a CloudEvent as Kafka Connect does: {@code {"schema": {"type": …}, "payload": …}}. */
final class ConnectEnvelope {

    private static final String PAYLOAD = "payload";

    private static final ClassValue<Boolean> READS_ENVELOPE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Map.class.isAssignableFrom(type)
                    || Stream.of(type.getDeclaredFields())
                            .anyMatch(field -> field.getName().equals(PAYLOAD) || namesPayload(field))
                    || Stream.of(type.getDeclaredMethods()).anyMatch(ConnectEnvelope::namesPayload)
                    || (type.getSuperclass() != null && get(type.getSuperclass()));
        }
    };

    private ConnectEnvelope() {}

    /** The annotation may belong to any mapper. */
    private static boolean namesPayload(AnnotatedElement member) {
        return Arrays.toString(member.getAnnotations()).contains("\"" + PAYLOAD + "\"");
    }

    /** Returns the payload. Other data stays as it is, and so does the envelope for a class with a payload. */
    static TokenBuffer opened(TokenBuffer data, Class<?> type) {
        try (var parser = data.asParserOnFirstToken(ObjectReadContext.empty())) {
            if (!"schema".equals(parser.nextName())
                    || parser.nextToken() != JsonToken.START_OBJECT
                    || !"type".equals(parser.nextName())
                    || READS_ENVELOPE.get(type)) return data;
            while (parser.nextToken() != JsonToken.END_OBJECT) parser.skipChildren();
            if (!PAYLOAD.equals(parser.nextName())) return data;
            parser.nextToken();
            var payload = TokenBuffer.forBuffering(parser, ObjectReadContext.empty());
            payload.copyCurrentStructure(parser);
            return parser.nextToken() == JsonToken.END_OBJECT ? payload : data;
        }
    }
}
