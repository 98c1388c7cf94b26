package dev.tidings;

import static java.util.Objects.requireNonNull;

import java.io.Serializable;
import java.net.URI;
import java.time.Instant;
import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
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
        T data)
        implements Message<T> {

    CloudEvent {
        requireNonNull(id, "id");
        requireNonNull(source, "source");
        requireNonNull(type, "type");
        requireNonNull(time, "time");
        requireNonNull(correlationId, "correlationId");
        requireNonNull(data, "data");
        if (!(extensions instanceof WithHeaders)) extensions = Map.copyOf(extensions);
        AttributeRules.require(type, id, source, time, subject, correlationId, causationId, extensions);
    }

    @Override
    public Map<String, Object> headers() {
        return extensions instanceof WithHeaders delivered ? delivered.headers : Map.of();
    }

    /**
     * The extensions of a delivered message. The headers are no component, because applications compare messages and write
     * them as JSON, and a header may hold a secret.
     */
    static final class WithHeaders extends AbstractMap<String, String> implements Serializable {

        private static final long serialVersionUID = 1;

        private final transient Map<String, String> extensions;
        private final transient Map<String, Object> headers;

        WithHeaders(Map<String, String> extensions, Map<String, ?> headers) {
            this.extensions = extensions instanceof WithHeaders other ? other.extensions : extensions;
            this.headers = Map.copyOf(headers);
        }

        @Override
        public @Nullable String get(Object name) {
            return extensions.get(name);
        }

        @Override
        public Set<Entry<String, String>> entrySet() {
            return extensions.entrySet();
        }

        /** Programs serialize the extensions of a message, which is an ordinary map to them. */
        private Object writeReplace() {
            return Map.copyOf(extensions);
        }
    }

    /** Omits the data: personal data must not reach a log. */
    @Override
    public String toString() {
        return type + " id=" + id + " correlation=" + correlationId;
    }
}
