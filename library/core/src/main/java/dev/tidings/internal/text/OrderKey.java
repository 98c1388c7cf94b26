package dev.tidings.internal.text;

import org.jspecify.annotations.Nullable;

/** The key that orders a message within its transaction, as it stands in place of a subject in the outbox (ADR 40). */
public final class OrderKey {
    private static final String PREFIX = "tidings:after:";

    private OrderKey() {}

    public static String asSubject(String key) {
        return PREFIX + key;
    }

    /** Returns the subject that the application has given a message of the outbox, or null. */
    public static @Nullable String realSubject(@Nullable String stored) {
        return in(stored) == null ? stored : null;
    }

    /** Returns null for a real subject, and for none. */
    public static @Nullable String in(@Nullable String subject) {
        return subject != null && subject.startsWith(PREFIX) ? subject.substring(PREFIX.length()) : null;
    }
}
