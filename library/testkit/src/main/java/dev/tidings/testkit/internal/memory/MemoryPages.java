package dev.tidings.testkit.internal.memory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.EventRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Pages that end where those of PostgreSQL end: at their limit, or with the row that brings them to their size. */
public final class MemoryPages {

    private MemoryPages() {}

    public static List<EventRecord> ofEvents(Stream<EventRecord> events, int limit) {
        return of(events, limit, event -> event.content().data().getBytes(UTF_8).length);
    }

    public static <T> List<T> of(Stream<T> rows, int limit, ToIntFunction<T> bytesOf) {
        var page = new ArrayList<T>();
        long bytes = 0;
        for (var each = rows.limit(limit).iterator(); bytes < EventLog.PAGE_BYTES && each.hasNext(); ) {
            page.add(each.next());
            bytes += bytesOf.applyAsInt(page.getLast());
        }
        return page;
    }
}
