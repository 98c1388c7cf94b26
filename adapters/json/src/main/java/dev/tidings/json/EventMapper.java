package dev.tidings.json;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/**
 * Converts the objects of each {@link dev.tidings.EventClass} to JSON in UTF-8, and back. Any library fits:
 * {@code new EventMapper(mapper::writeValueAsBytes, mapper::readValue)} with Jackson 2 or 3. Both functions must be
 * thread-safe. To find lost values, Tidings also calls them with parts and variations of the first events, and ignores
 * their exceptions.
 *
 * @see CloudEventsJson#withEventMapper
 */
public record EventMapper(Writer writer, Reader reader) {

    public EventMapper {
        requireNonNull(writer, "writer");
        requireNonNull(reader, "reader");
    }

    /** Writes an event. An exception fails the publish. */
    @FunctionalInterface
    public interface Writer {
        byte[] write(Object event) throws Exception;
    }

    /** Reads an event. An exception makes the message a dead letter. */
    @FunctionalInterface
    public interface Reader {
        @Nullable
        Object read(byte[] json, Class<?> type) throws Exception;
    }
}
