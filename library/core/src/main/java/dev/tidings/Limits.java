package dev.tidings;

/** The largest size of a message, for publishing and for reading. Immutable: each setter returns new limits. */
public final class Limits {

    /** A body of 1 MiB, and 64 levels of objects and arrays. */
    public static final Limits DEFAULT = new Limits(1 << 20, 64);

    private final int maxBytes;
    private final int maxDepth;

    private Limits(int maxBytes, int maxDepth) {
        if (maxBytes < 1) throw new IllegalArgumentException("maxBytes must be positive: " + maxBytes);
        if (maxDepth < 1) throw new IllegalArgumentException("maxDepth must be positive: " + maxDepth);
        this.maxBytes = maxBytes;
        this.maxDepth = maxDepth;
    }

    /** Returns the longest body in bytes. */
    public int maxBytes() {
        return maxBytes;
    }

    /** Returns how deep objects and arrays may nest. */
    public int maxDepth() {
        return maxDepth;
    }

    /** Sets the longest body in bytes. Default 1 MiB. Tidings never parses a longer one. */
    public Limits maxBytes(int maxBytes) {
        return new Limits(maxBytes, maxDepth);
    }

    /** Sets how deep objects and arrays may nest. Default 64. Parsing stops there. */
    public Limits maxDepth(int maxDepth) {
        return new Limits(maxBytes, maxDepth);
    }
}
