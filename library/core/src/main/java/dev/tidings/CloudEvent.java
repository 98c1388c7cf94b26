package dev.tidings;

import static java.util.Objects.requireNonNull;

import java.net.URI;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The only implementation of {@link Message}. It is not public, so it can get more components. */
record CloudEvent<T>(
        String id,
        URI source,
        String type,
        Instant time,
        @Nullable String subject,
        @Nullable URI dataschema,
        String correlationId,
        @Nullable String causationId,
        Map<String, String> extensions,
        Map<String, Object> headers,
        T data)
        implements Message<T> {

    CloudEvent {
        requireNonNull(id, "id");
        requireNonNull(source, "source");
        requireNonNull(type, "type");
        requireNonNull(time, "time");
        requireNonNull(correlationId, "correlationId");
        requireNonNull(data, "data");
        extensions = Map.copyOf(extensions);
        AttributeRules.require(type, id, source, time, subject, correlationId, causationId, extensions);
    }

    /** Ignores the headers, so that a received message equals the published one. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CloudEvent<?> that && content().equals(that.content());
    }

    @Override
    public int hashCode() {
        return content().hashCode();
    }

    private List<@Nullable Object> content() {
        return Arrays.asList(id, source, type, time, subject, dataschema, correlationId, causationId, extensions, data);
    }

    /** Omits the data: personal data must not reach a log. */
    @Override
    public String toString() {
        return type + " id=" + id + " correlation=" + correlationId;
    }
}
