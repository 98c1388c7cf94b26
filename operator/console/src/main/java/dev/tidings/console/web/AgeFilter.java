package dev.tidings.console.web;

import dev.tidings.operations.AgeRange;
import dev.tidings.operations.text.Ages;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The values {@code youngerThan} and {@code olderThan} of a request. */
public final class AgeFilter {

    private AgeFilter() {}

    public static AgeRange of(Call call) {
        try {
            return new AgeRange(age(call, "youngerThan"), age(call, "olderThan"));
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest(String.valueOf(e.getMessage()), "Choose other ages.");
        }
    }

    private static @Nullable Duration age(Call call, String name) {
        var text = call.optional(name);
        try {
            return text == null ? null : Ages.parse(text);
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest("The value of " + name + " is not valid: " + e.getMessage() + ".", "Correct it.");
        }
    }
}
