package dev.tidings.console.sagas;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Refusal;
import dev.tidings.operations.AgeRange;
import dev.tidings.operations.text.Ages;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The values {@code youngerThan} and {@code olderThan} of a request. */
public final class AgeFilter {

    private AgeFilter() {}

    public static AgeRange of(Call call) {
        try {
            return new AgeRange(age(call.optional("youngerThan")), age(call.optional("olderThan")));
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest(String.valueOf(e.getMessage()), "Choose other ages.");
        }
    }

    private static @Nullable Duration age(@Nullable String text) {
        return text == null ? null : Ages.parse(text);
    }
}
