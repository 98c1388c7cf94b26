package dev.tidings.torture.change;

import dev.tidings.Tidings;
import dev.tidings.operations.Service;
import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.ledger.Violation.Check;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Events that are scheduled before a change, and become due after it. Each must take effect once, unless an operator was
 * told of it before its binding went. Not thread-safe.
 */
final class Reminders {

    /** Above all numbers of the load, and of the type 0. */
    static final int FIRST = 100_000 * Event.TYPES.size();

    private final Tidings publisher;
    private final Service store;
    private final Set<Integer> owed = new TreeSet<>();
    private int next = FIRST;

    Reminders(Tidings publisher, Service store) {
        this.publisher = publisher;
        this.store = store;
    }

    void scheduleFor(Version version) {
        for (int type = 0; type < Event.PLAIN_TYPES; type++) {
            if (!version.handles(type)) continue;
            var event = Event.of(next + type);
            publisher.inTransaction(tx -> tx.schedule(Duration.ofDays(14), event));
            owed.add(next + type);
        }
        next += Event.TYPES.size();
    }

    void giveUp(List<Integer> types) {
        owed.removeIf(number -> types.contains(Event.typeOf(number)));
    }

    void makeDue() throws SQLException {
        store.update("update {schema}.scheduled set due_at = now()");
    }

    boolean areSent() throws SQLException {
        return store.query("select from {schema}.scheduled union all select from {schema}.outbox", row -> true)
                .isEmpty();
    }

    List<Violation> judge(List<Integer> effects) {
        var lost = owed.stream().filter(number -> !effects.contains(number)).toList();
        if (effects.stream().anyMatch(number -> Collections.frequency(effects, number) > 1))
            return List.of(new Violation(Check.TWICE, "a scheduled event among " + effects));
        return lost.isEmpty() ? List.of() : List.of(new Violation(Check.LOST, "scheduled events " + lost));
    }
}
