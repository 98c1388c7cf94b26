package dev.tidings.eventstore;

import dev.tidings.TidingsException;

/**
 * Thrown if a stream has another version than an append expected, because somebody else has appended. Nothing was
 * appended, and the transaction can continue. Read the stream again, and decide again.
 */
public final class StreamConflictException extends TidingsException {

    private static final long serialVersionUID = 1;

    private final transient StreamId stream;
    private final long version;

    public StreamConflictException(StreamId stream, ExpectedVersion expected, long version) {
        super(stream + " has version " + version + ", and the append expected " + text(expected), null);
        this.stream = stream;
        this.version = version;
    }

    private static String text(ExpectedVersion expected) {
        return switch (expected) {
            case ExpectedVersion.Any any -> "any";
            case ExpectedVersion.Exists exists -> "an event at least";
            case ExpectedVersion.Exactly(var version) -> String.valueOf(version);
        };
    }

    /** Returns the stream. */
    public StreamId stream() {
        return stream;
    }

    /** Returns the actual version of the stream. */
    public long version() {
        return version;
    }
}
