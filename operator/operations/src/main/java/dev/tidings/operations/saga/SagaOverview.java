package dev.tidings.operations.saga;

import dev.tidings.operations.AgeRange;
import dev.tidings.operations.Service;
import dev.tidings.operations.saga.SagaCounts.OfName;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sagas of one service at a glance.
 *
 * @param troubled the oldest stuck sagas, then the oldest failing ones
 * @param overdue sagas that still wait although their time is up, without the troubled ones
 * @param slowest the oldest sagas that are running or compensating
 */
public record SagaOverview(
        SagaCounts counts, List<SagaSummary> troubled, List<SagaSummary> overdue, List<SagaSummary> slowest) {

    /** The length of each list. */
    public static final int FIRST = 10;

    /** @param name null for any name */
    public static SagaOverview of(Service service, @Nullable String name) throws SQLException {
        var all = SagaCounts.of(service);
        var names = all.names().stream()
                .filter(each -> name == null || each.name().equals(name))
                .toList();
        var reading = new Reading(service, name, names);
        var stuck = reading.first(SagaGroup.STUCK, each -> each.stuck() > 0);
        var failing = reading.first(SagaGroup.FAILING, each -> each.failing() > 0 && stuck.size() < FIRST);
        var troubled =
                Stream.concat(stuck.stream(), failing.stream()).distinct().toList();
        return new SagaOverview(
                new SagaCounts(names, all.hasOlder()),
                troubled,
                OverdueWaits.first(service, name, FIRST).stream()
                        .filter(saga -> !troubled.contains(saga))
                        .toList(),
                reading.first(SagaGroup.ACTIVE, each -> each.running() + each.compensating() > 0));
    }

    private record Reading(Service service, @Nullable String name, List<OfName> counts) {

        /** Spares the query if the counts say that it would find nothing. */
        List<SagaSummary> first(SagaGroup group, Predicate<OfName> hasSome) throws SQLException {
            if (counts.stream().noneMatch(hasSome)) return List.of();
            return SagaList.of(service, new SagaList.Query(name, group, null, FIRST, AgeRange.ANY))
                    .sagas();
        }
    }
}
