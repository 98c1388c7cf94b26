package dev.tidings.internal.store;

import dev.tidings.internal.text.OrderKey;
import org.jspecify.annotations.Nullable;

/**
 * One of the parts of an outbox that instances divide among themselves. Messages with the same subject are in the same
 * lane, and a lane has one relay at a time.
 */
public final class Lane {

    /** The number of lanes, the same for all instances and in the database. */
    public static final int COUNT = 64;

    private Lane() {}

    /**
     * Returns the lane of a message.
     *
     * @param id chooses the lane if there is no subject
     */
    public static int of(@Nullable String subject, String id) {
        var key = OrderKey.in(subject);
        if (key == null) key = subject == null ? id : subject;
        int hash = key.hashCode(); // the same in every JVM, by its specification
        hash ^= hash >>> 16; // numbers in a row differ in the lowest bits only
        return Math.floorMod((hash * 0x9E3779B9) >>> 16, COUNT);
    }
}
