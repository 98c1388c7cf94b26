package dev.tidings.operations;

import dev.tidings.operations.text.Ages;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A filter by age, by the database's clock. Null is no limit. */
public record AgeRange(
        @Nullable Duration youngerThan, @Nullable Duration olderThan) {

    public static final AgeRange ANY = new AgeRange(null, null);

    /** @throws IllegalArgumentException if no age is in the range */
    public AgeRange {
        if (youngerThan != null && olderThan != null && youngerThan.compareTo(olderThan) <= 0)
            throw new IllegalArgumentException("Nothing is both younger than " + Ages.text(youngerThan)
                    + " and older than " + Ages.text(olderThan) + ".");
    }

    public boolean isAny() {
        return equals(ANY);
    }

    /** Returns the condition for a column with a time. */
    public String sql(String column) {
        return "(" + limit(column + " >", youngerThan) + " and " + limit(column + " <", olderThan) + ")";
    }

    private static String limit(String comparison, @Nullable Duration age) {
        return age == null ? "true" : comparison + " now() - " + age.toMillis() + " * interval '1 ms'";
    }
}
