package dev.tidings.testkit.internal.memory;

import dev.tidings.Trouble;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.trouble.TroubleKind;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The cursors of queues in memory. There is only one server. Thread-safe. */
public final class MemoryCursors implements CursorRecords {

    private static final String SERVER = "memory";

    private final InstantSource time;
    private final Map<String, Stored> queues = new TreeMap<>();
    private final Map<String, Report> reports = new TreeMap<>();

    public MemoryCursors(InstantSource time) {
        this.time = time;
    }

    @Override
    public synchronized Snapshot report(String instance, List<Progress> progress) {
        var now = time.instant();
        reports.put(instance, new Report(instance, now, progress));
        reports.values().removeIf(each -> each.at().plus(REPORTS_LAST).isBefore(now));
        return read();
    }

    @Override
    public synchronized Snapshot read() {
        return new Snapshot(time.instant(), SERVER, List.copyOf(queues.values()), List.copyOf(reports.values()));
    }

    @Override
    public synchronized boolean write(Stored next, long revision, String server) {
        var last = queues.get(next.state().queue());
        if (revision != (last == null ? 0 : last.revision()) || !server.equals(SERVER)) return false;
        queues.put(next.state().queue(), next);
        return true;
    }

    /** Returns the queues whose messages wait for a person. */
    public synchronized List<Trouble> troubles() {
        return queues.values().stream()
                .map(Stored::state)
                .filter(each -> each.missing() > 0)
                .map(each -> TroubleKind.MESSAGES_MISSING.at(each.queue(), each.missing(), ""))
                .toList();
    }

    /** Returns whether the timers of a saga must wait for one of its queues. */
    public synchronized boolean holdsTimers(String saga, Predicate<String> isHeld) {
        return queues.values().stream()
                .filter(each -> saga.equals(each.state().role().saga()))
                .anyMatch(each -> each.holdsTimersUntil().isAfter(time.instant())
                        || isHeld.test(each.state().queue()));
    }
}
