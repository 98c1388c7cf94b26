package dev.tidings.eventstore;

/** The version that a stream must have for an append. The version of a stream is the number of its events. */
public sealed interface ExpectedVersion {

    record Any() implements ExpectedVersion {}

    record Exists() implements ExpectedVersion {}

    /** @param version 0 or more */
    record Exactly(long version) implements ExpectedVersion {

        public Exactly {
            if (version < 0) throw new IllegalArgumentException("A version is 0 or more: " + version);
        }
    }

    /** Accepts any version. */
    static ExpectedVersion any() {
        return new Any();
    }

    /** Requires a stream with events. */
    static ExpectedVersion exists() {
        return new Exists();
    }

    /** Requires a stream without events. */
    static ExpectedVersion noStream() {
        return new Exactly(0);
    }

    /** Requires this version, so that the append fails if somebody has appended since you read the stream. */
    static ExpectedVersion exactly(long version) {
        return new Exactly(version);
    }

    /** Returns whether a stream with this version accepts the append. */
    default boolean allows(long version) {
        return switch (this) {
            case Any any -> true;
            case Exists exists -> version > 0;
            case Exactly(var wanted) -> version == wanted;
        };
    }
}
