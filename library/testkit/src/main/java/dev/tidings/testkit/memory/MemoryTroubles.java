package dev.tidings.testkit.memory;

import static java.util.Comparator.comparing;
import static java.util.Comparator.reverseOrder;

import dev.tidings.Trouble;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas;
import dev.tidings.saga.Sagas.SagaFilter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/** The stored work that waits for a person: sagas, dead letters and rows of the outbox. */
record MemoryTroubles(Sagas sagas, DeadLetters deadLetters, MemoryOutbox outbox) implements TroubleRecords {

    @Override
    public List<Trouble> find() {
        var all = new ArrayList<>(outbox.troubles());
        for (var saga : sagas.list(SagaFilter.ALL, Integer.MAX_VALUE)) {
            var failing = saga.failing();
            if (saga.status() == SagaStatus.STUCK) all.add(TroubleKind.SAGAS_STUCK.at(saga.name(), 1, ""));
            if (failing != null && failing.times() >= FAILURES)
                all.add(TroubleKind.SAGAS_FAILING.at(saga.name(), 1, ""));
        }
        for (var group : deadLetters.groups(UnhandledFilter.ALL))
            all.add(TroubleKind.DEAD_LETTERS.at(group.queue(), group.count(), group.reason()));
        return summed(all);
    }

    private static List<Trouble> summed(List<Trouble> troubles) {
        var sums = new HashMap<List<String>, Trouble>();
        for (var each : troubles)
            sums.merge(
                    List.of(each.code(), each.name(), each.reason()),
                    each,
                    (sum, more) -> new Trouble(sum.code(), sum.name(), sum.count() + more.count(), null, sum.reason()));
        return sums.values().stream()
                .sorted(comparing(Trouble::code)
                        .thenComparing(Trouble::count, reverseOrder())
                        .thenComparing(Trouble::name)
                        .thenComparing(Trouble::reason))
                .toList();
    }

    /** Keeps nothing, because only the operator's tools read notes, and they read PostgreSQL. */
    @Override
    public void note(String instance, List<Trouble> troubles, Duration validity) {}
}
