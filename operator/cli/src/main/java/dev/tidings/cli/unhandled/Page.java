package dev.tidings.cli.unhandled;

import dev.tidings.cli.access.Store;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for one page of a list. */
final class Page {

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "50",
            description = "Maximum number of messages, 1 to 10000. Default: ${DEFAULT-VALUE}.")
    private int limit;

    @Option(
            names = "--after",
            paramLabel = "ID",
            defaultValue = "0",
            description = "Continue after this number, the last one of the previous page.")
    private long after;

    /** Checks the options before the database is asked. */
    void requireSense(Store store) {
        if (limit < 1 || limit > 10_000) throw store.wrong("--limit must be 1 to 10000.");
        if (after < 0) throw store.wrong("--after must be a number that list printed, or 0.");
    }

    int limit() {
        return limit;
    }

    /** Returns the position of the page. Each schema has its own numbers, so it needs one schema. */
    long after(Store store) {
        if (after > 0) store.requireOneSchema("--after");
        return after;
    }

    /** Returns the value of {@code --after} for the next page, or null if this one is not full. */
    <T> @Nullable Long next(List<T> page, ToLongFunction<T> id) {
        return page.size() < limit ? null : id.applyAsLong(page.getLast());
    }
}
